/**
 * `npx node bench/scale/export.ts`: the memory that a ZIP export adds to the real app, summed over its processes. The files are sparse
 * in the data folder, but the export takes their full size on disk. Linux only.
 *
 * Options: --gigabytes N, --to FILE.zip keeps the export.
 */
import { randomBytes } from 'node:crypto';
import { mkdirSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { AppLauncher } from '../../e2e/app/electron-app.ts';
import { groupFoldersIn } from '../../e2e/app/group-folders.ts';
import { residentMbOf, untilIdle, withDescendants } from '../../e2e/usage.ts';
import { COMPLETE_SUFFIX } from '../../main/peer/files/blob-store.ts';
import { BLOB_FOLDER } from '../../main/peer/files/file-sharing.ts';
import { sha256 } from '../../main/peer/keys/identity.ts';
import { hexOf } from '../../main/util/bytes.ts';
import { buildIfStale } from '../../scripts/build.mjs';
import {
  FILE_BYTES_MAX,
  FILE_CHUNK_BYTES,
  fileChunkCount,
  fileDigest,
} from '../../shared/files/chunks.ts';
import { t } from '../../shared/i18n/texts.ts';
import { must } from '../../shared/util/assert.ts';
import { inviteLinkOf, startPeer } from '../local-peer.ts';
import { readBenchOptions } from '../options.ts';

const EXPORT_MAX_MS = 1_800_000;
/** The size of all files but the first, which is as large as a file can be. */
const FILM_BYTES = 100 * FILE_CHUNK_BYTES;

const { gigabytes, to } = readBenchOptions({ counts: { gigabytes: 10 }, texts: ['to'] });
await buildIfStale();

const zerosDigest = sha256(new Uint8Array(FILE_CHUNK_BYTES));

/** One random chunk, and then zeros. */
function filmOf(size: number) {
  const head = randomBytes(FILE_CHUNK_BYTES);
  const rest = Array.from({ length: fileChunkCount(size) - 1 }, () => zerosDigest);
  const manifest = Buffer.concat([sha256(head), ...rest]);
  return { size, head, manifest, digest: hexOf(fileDigest(sha256, size, manifest)) };
}

const films = gigabytes * 1e9 > FILE_BYTES_MAX ? [filmOf(FILE_BYTES_MAX)] : [];
while (films.reduce((sum, { size }) => sum + size, 0) < gigabytes * 1e9)
  films.push(filmOf(FILM_BYTES));

const launcher = new AppLauncher();
const ben = await startPeer({
  id: 2,
  name: 'Ben',
  groupName: 'Films',
  data: join(launcher.folder, 'ben'),
});
try {
  const joining = await launcher.open();
  const inviteLink = await inviteLinkOf(ben, 1);
  const form = { id: 1, name: 'Ada', host: '127.0.0.1', port: 0, seed: '', inviteLink, code: '' };
  await joining.page.evaluate((given) => window.lockstep.joinGroup(given), form);
  await joining.untilOpen();
  for (const { digest, size } of films) {
    const shape = { media: 'file', width: 0, height: 0, thumbnail: new Uint8Array(0) } as const;
    await ben.messages.sendFile({ ...shape, digest, size, name: 'film.bin' }, { text: '' });
  }
  await ben.messages.sendText({ text: 'That is all.' });
  while (!(await joining.messages('final')).includes('That is all.'))
    await joining.page.waitForTimeout(200);
  await joining.terminate();
  await ben.close();

  const blobs = join(must(groupFoldersIn(joining.data)[0], 'the app has joined'), BLOB_FOLDER);
  mkdirSync(blobs, { recursive: true });
  for (const { digest, head, manifest, size } of films) {
    writeFileSync(join(blobs, digest), head);
    truncateSync(join(blobs, digest), size);
    writeFileSync(join(blobs, digest + COMPLETE_SUFFIX), manifest);
  }

  const app = await launcher.open({ data: joining.data });
  await app.untilOpen();
  const path = resolve(to ?? join(launcher.folder, 'films.zip'));
  await app.electron.evaluate(({ dialog }, filePath) => {
    dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath });
  }, path);
  await app.chooseInMenu(t.menu.file, t.commands.export);
  const pid = must(app.electron.process().pid, 'the app runs');
  await untilIdle(pid);
  const memoryMb = (): number =>
    withDescendants(pid).reduce((sum, one) => sum + residentMbOf(one), 0);
  const before = memoryMb();
  let peak = before;
  const sampler = setInterval(() => (peak = Math.max(peak, memoryMb())), 100).unref();
  const begun = performance.now();
  await app.page.getByRole('button', { name: t.export.save }).click();
  await app.page.getByText(t.export.savedAs(path)).waitFor({ timeout: EXPORT_MAX_MS });
  clearInterval(sampler);
  const seconds = Math.round((performance.now() - begun) / 1000);
  console.log(`${films.length} files, ${(statSync(path).size / 1e9).toFixed(2)} GB, ${seconds} s`);
  console.log(
    `memory: ${Math.round(before)} MB before, at most ${Math.round(peak - before)} MB more`,
  );
} finally {
  await ben.close();
  await launcher.close();
}
