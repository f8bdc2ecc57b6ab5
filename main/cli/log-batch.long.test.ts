import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../../shared/util/assert.ts';
import { writeDetached } from '../peer/data-folder/detached-file.ts';
import { GroupState } from '../peer/group/group-state.ts';
import {
  finalAt,
  joinPeer,
  linkPeer,
  SILENT,
  startPeer,
  temporaryFolder,
  until,
  valueOf,
} from '../peer/testing/peers.ts';
import { unzipped } from '../export/testing/unzipped.ts';
import { exportAs } from './commands/export.ts';
import { controlHandlersOf } from './control-handlers.ts';
import { serveControlSocket } from '../platform/control-socket.ts';
import { logBatchOf, decodePendingMessages } from './log-batch.ts';

/** A lossless WebP picture of one pixel. */
const THUMBNAIL = Buffer.from('UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==', 'base64');

test('a running peer exports its pending messages as a closed one does', async () => {
  const other = await startPeer(2);
  const { data, peer } = await joinPeer(1, other.peer);
  await finalAt(peer, peer.messages.sendText({ text: 'numbered' }));
  await other.peer.close();
  const message = valueOf(await peer.messages.sendText({ text: 'at nine' }));
  valueOf(await peer.messages.editMessage({ message, text: 'at ten' }));
  // This hiding is void, since its author is no admin.
  const isAdmin = vi.spyOn(GroupState.prototype, 'isAdmin', 'get').mockReturnValue(true);
  const hiding = peer.messages.hideMessage({ message, isHidden: true });
  isAdmin.mockRestore();
  valueOf(await hiding);
  const options = [{ label: 'Noon', seats: 0 }];
  valueOf(await peer.messages.sendList({ text: 'When?', style: 'poll', isSingle: true, options }));
  const intake = await peer.files.startImport();
  await intake?.add(Buffer.from('photo'));
  const digest = (await intake?.end()) ?? '';
  const picture = { media: 'picture', width: 1, height: 1, thumbnail: THUMBNAIL } as const;
  const file = { ...picture, digest, size: 5, name: 'lake.webp' };
  valueOf(await peer.messages.sendFile(file, { text: 'the lake' }));
  const batch = must(await logBatchOf(peer, 1), 'it has a group');
  const sent = decodePendingMessages(batch);
  expect(sent.at(-2)?.payload).toMatchObject({ list: { style: 'poll' } });
  expect(sent.at(-1)?.payload).toMatchObject({ file: { name: 'lake.webp' } });

  const exported = async (): Promise<string> => {
    const path = join(temporaryFolder(), 'chat.txt');
    expect(await exportAs([path, '--data', data])).toMatchObject({ code: 0 });
    const text = readFileSync(path, 'utf8');
    return text.slice(text.indexOf('numbered'));
  };
  const server = serveControlSocket(data, { log: (from) => logBatchOf(peer, from) }, SILENT);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const whileRunning = await exported();
  expect(whileRunning).toMatch(/numbered.*at ten.*the lake/s);
  server.close();
  await peer.close();
  expect(whileRunning).toBe(await exported());
});

test('a ZIP export has the running peer fetch what it lacks', async () => {
  const other = await startPeer(2);
  const { data, peer } = await joinPeer(1, other.peer);
  // More than fit into one request.
  const names = Array.from({ length: 30 }, (_, n) => `note ${n}.txt`);
  const messages: string[] = [];
  for (const name of names) {
    const intake = await other.peer.files.startImport();
    await intake.add(Buffer.from(name));
    const file = { media: 'file', width: 0, height: 0, thumbnail: new Uint8Array(0), name };
    const sent = { ...file, size: name.length, digest: await intake.end() };
    messages.push(await finalAt(peer, other.peer.messages.sendFile(sent, { text: '' })));
  }
  for (const message of messages) {
    await until(() => expect(peer.files.stateOf(message).localBytes).toBeGreaterThan(0));
    await peer.files.evict(message, true);
  }
  const server = serveControlSocket(
    data,
    controlHandlersOf(peer, null, null, { handlers: {} }),
    SILENT,
  );
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const path = join(temporaryFolder(), 'chat.zip');
  expect(await exportAs([path, '--data', data])).toMatchObject({ code: 0, note: null });
  const packed = await unzipped(readFileSync(path));
  expect(names.map((name) => String(packed[`files/${name}`]))).toEqual(names);
});

test('the export of a closed folder ignores the pending deletion of a retired device', async () => {
  const laptop = await startPeer(2);
  const phone = await linkPeer(1, laptop.peer);
  const message = await finalAt(phone.peer, laptop.peer.messages.sendText({ text: 'at nine' }));
  await laptop.peer.close();
  const deletion = valueOf(await phone.peer.messages.deleteMessage({ message }));
  const record = await phone.peer.history.find(deletion);
  await phone.peer.close();
  const { data, peer } = await startPeer(2, { data: laptop.data });
  await finalAt(peer, peer.devices.retire({ device: record.author, force: true }));
  await peer.stop();
  await writeDetached(data, [record]);
  const path = join(temporaryFolder(), 'chat.txt');
  expect(await exportAs([path, '--data', data])).toMatchObject({ code: 0 });
  expect(readFileSync(path, 'utf8')).toContain('at nine');
});
