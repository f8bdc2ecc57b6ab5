/** A page in Chromium restores the backup of a long history, and makes one. Needs Linux. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { backUpPage, submitBackup } from '../../e2e/app/backup-steps.ts';
import { AppLauncher } from '../../e2e/app/electron-app.ts';
import { Phone } from '../../e2e/app/phone.ts';
import { withDescendants } from '../../e2e/usage.ts';
import { listGroup, WORDS } from '../../main/backup/testing/roots.ts';
import { writeBackupFile } from '../../main/backup/write-backup.ts';
import { LogDatabase } from '../../main/peer/storage/database.ts';
import { buildIfStale } from '../../scripts/build.mjs';
import { root as checkout } from '../../scripts/lib/paths.mjs';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { assert } from '../../shared/util/assert.ts';
import { prepareHistory } from '../local-peer.ts';

const STEP_MAX_MS = 600_000;
const SAMPLE_MS = 50;

/** The anonymous and shared memory of all the browser's processes: blobs are held outside the page's. */
function memoryMb({ app }: Phone): number {
  const statuses = withDescendants(app.pid).map((pid) =>
    readFileSync(`/proc/${pid}/status`, 'utf8'),
  );
  const sizes = [...statuses.join('').matchAll(/^Rss(?:Anon|Shmem):\s+(\d+)/gm)];
  return sizes.reduce((sum, [, kibibytes]) => sum + Number(kibibytes) * 1024, 0) / 1e6;
}

async function printRise(name: string, phone: Phone, work: () => Promise<unknown>): Promise<void> {
  const samples = [memoryMb(phone)];
  const timer = setInterval(() => samples.push(memoryMb(phone)), SAMPLE_MS);
  await work().finally(() => clearInterval(timer));
  console.log(
    `page, ${name}: ${(Math.max(...samples) - (samples[0] ?? 0)).toFixed(0)} MB more memory`,
  );
}

async function writeLongBackup(root: string, file: string, messages: number): Promise<void> {
  const folder = join(root, 'groups', 'choir');
  await prepareHistory(folder, messages);
  const log = LogDatabase.open(folder);
  assert(log.ok, 'the history opens');
  const origin = log.value.handle.prepare('SELECT lower(hex(group_id)) FROM state').pluck().get();
  log.value.close();
  listGroup(root, 'choir', origin as string);
  assert((await writeBackupFile({ root, file, words: WORDS })).ok, 'the backup is written');
}

export async function measurePageBackup(messages: number): Promise<void> {
  await buildIfStale();
  const launcher = new AppLauncher();
  const site = await serveFolder(join(checkout, 'dist', 'web'), 0);
  try {
    const file = join(launcher.folder, 'backup');
    await writeLongBackup(join(launcher.folder, 'app'), file, messages);
    const phone = await Phone.open(launcher, `${site.url}/`);
    const { conversation, page } = phone.app;
    page.setDefaultTimeout(STEP_MAX_MS);
    await page.getByRole('button', { name: t.backup.restore.title }).click();
    const restart = page.getByRole('button', { name: t.backup.restore.restart });
    await printRise('restore', phone, async () => {
      await submitBackup(phone, { file, words: WORDS });
      await restart.waitFor();
    });
    await restart.click();
    await conversation.locator('[data-seq]').last().waitFor();
    await printRise('back up', phone, () => backUpPage(phone, `${file} 2`));
    console.log(
      `${messages} messages: a file of ${(statSync(`${file} 2`).size / 1e6).toFixed(0)} MB`,
    );
  } finally {
    await launcher.close();
    site.close();
  }
}
