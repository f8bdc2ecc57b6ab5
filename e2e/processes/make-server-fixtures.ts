/** The part of make-fixtures.ts that freezes the folder of a club server. It runs under Vitest. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { pack } from '../../main/platform/testing/tarballs.ts';
import { blobOf, dial, letterOf, upload } from '../../main/server/testing/store-clients.ts';
import { must } from '../../shared/util/assert.ts';
import { startClubServer } from './fixtures/club-server.ts';

const release = must(process.env['LOCKSTEP_FROZEN'], 'make-fixtures.ts names the release');

test('the folder of a club server with mail and a blob, before its first admin has joined', async () => {
  const folder = temporaryFolder();
  const server = await startClubServer(folder);
  const { origin, pass, peer } = server;
  onTestFinished(async () => void (await peer.kill()));
  const { link } = await peer.event('admin-invite');
  await peer.say({ cmd: 'send', text: 'Welcome to the club.' });
  const entry = await peer.until('the text', () => peer.final.find(({ text }) => text !== null));

  const letters = [letterOf(), letterOf(2_048, Date.now(), 'ab'.repeat(32))];
  const { ask } = await dial(server);
  for (const letter of letters) expect((await ask('EVENT', letter))[2]).toBe(true);
  const blob = blobOf();
  expect(await upload(server, blob)).toBe(200);
  await peer.quit();

  const told = { origin, pass, link, entry, letters, blob: blob.hash };
  writeFileSync(join(folder, 'told.json'), `${JSON.stringify(told, null, 2)}\n`);
  writeFileSync(join(folder, 'frozen-at.txt'), new Date().toISOString());
  pack(folder, new URL(`testdata/${release}-server.tar.gz`, import.meta.url));
});
