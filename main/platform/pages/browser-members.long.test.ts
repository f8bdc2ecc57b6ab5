/** Real peers behind a page server, whose own peer does not lead. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parseInvite } from '../../peer/keys/invite.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  SILENT,
  startPeer,
  temporaryFolder,
  until,
  valueOf,
} from '../../peer/testing/peers.ts';
import { PageHost } from './page-host.ts';
import { startBrowserPeer } from './testing/browser-peers.ts';

test('two browsers share texts and a file through the host, and return with it', async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'index.html'), '');
  const pages = new PageHost({ folder, publicOrigin: null, logger: SILENT });
  const port = await pages.start({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => pages.close());
  const server = { host: '127.0.0.1', port: port.ok ? port.value : 0 };
  const host = await startPeer(1, { pages: pages.attach });
  await joinPeer(2, host.peer);
  const { peer: ann } = await startBrowserPeer(11, await linkOf(host.peer), server);
  await finalAt(ann, ann.messages.sendText({ text: 'Hello' }));

  // A browser has no address, so its invite names the computers.
  const invite = await linkOf(ann);
  expect(parseInvite(invite)).toMatchObject({ ok: true });
  const { peer: bob } = await startBrowserPeer(12, invite, server);
  await finalAt(ann, await finalAt(bob, bob.messages.sendText({ text: 'Hello, Ann' })));
  await until(() => expect(bob.status()).toMatchObject({ leader: 2, voters: [1, 2] }));

  const size = 700_000;
  const intake = await ann.files.startImport();
  await intake?.add(new Uint8Array(size).fill(7));
  const digest = (await intake?.end()) ?? '';
  const file = { media: 'file', width: 0, height: 0, thumbnail: new Uint8Array(0) } as const;
  const sending = ann.messages.sendFile({ ...file, digest, size, name: 'notes' }, { text: '' });
  const message = await finalAt(bob, valueOf(await sending));
  await until(() => expect(bob.files.stateOf(message)).toMatchObject({ localBytes: size }));

  await host.peer.close();
  const meanwhile = valueOf(await ann.messages.sendText({ text: 'Anybody there?' }));
  await startPeer(1, { data: host.data, pages: pages.attach });
  await finalAt(bob, meanwhile);
});
