/**
 * Writes and restores backups of 100 MB and 1 GB, in files of 2 MB. Each task runs in a new process, as in the app, and with the cipher in
 * JavaScript, as in Electron. Prints its processor time, and how far its memory rose.
 * Then a page does both with a long history.
 *
 * Options: --only app or page, --messages N.
 */
import { crypto } from '#platform/crypto';
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { restoreBackupFile } from '../main/backup/restore-backup.ts';
import { addGroup, WORDS } from '../main/backup/testing/roots.ts';
import { writeBackupFile } from '../main/backup/write-backup.ts';
import { readBenchOptions } from './options.ts';
import { scratchFolder } from './scratch.ts';

const { folder, messages, selected, task } = readBenchOptions({
  counts: { messages: 100_000 },
  parts: ['app', 'page'],
  texts: ['folder', 'task'],
});

if (folder === undefined) {
  const blob = randomBytes(2_000_000);
  for (const megabytes of selected('app') ? [100, 1_000] : []) {
    const scratch = scratchFolder();
    const blobs = Array.from({ length: megabytes / 2 }, () => blob);
    addGroup(join(scratch, 'write'), 'choir', 'aa', blobs);
    for (const name of ['write', 'restore']) {
      const args = [import.meta.filename, '--folder', scratch, '--task', name];
      console.log(
        `${name} ${megabytes} MB: ${String(execFileSync(process.execPath, args)).trim()}`,
      );
    }
  }
  if (selected('page')) await (await import('./page/backup.ts')).measurePageBackup(messages);
} else {
  Object.assign(crypto, { chacha20poly1305: null });
  const work = task === 'write' ? writeBackupFile : restoreBackupFile;
  const [cpuBefore, bytesBefore] = [process.cpuUsage(), process.memoryUsage.rss()];
  const done = await work({
    root: join(folder, `${task}`),
    file: join(folder, 'backup'),
    words: WORDS,
  });
  if (!done.ok) throw new Error(JSON.stringify(done.error));
  const { system, user } = process.cpuUsage(cpuBefore);
  const extraMb = (process.resourceUsage().maxRSS * 1024 - bytesBefore) / 1e6;
  console.log(
    `${((system + user) / 1e6).toFixed(1)} s of CPU, ${extraMb.toFixed(0)} MB more memory`,
  );
}
