/** A member moves by backup files: between pages, with and without OPFS, and to and from the app. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { completeRestore } from '../../main/backup/complete-restore.ts';
import { restoreBackupFile } from '../../main/backup/restore-backup.ts';
import { writeBackupFile } from '../../main/backup/write-backup.ts';
import { storedSettings } from '../../main/groups/settings/testing/stored.ts';
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { BLOB_FOLDER } from '../../main/peer/files/file-sharing.ts';
import { SILENT, startPeer, valueOf } from '../../main/peer/testing/peers.ts';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { backUpPage, restorePage, submitBackup } from './backup-steps.ts';
import { finalTexts, groupAtPageServer, groupOnSite, shownTexts } from './browser-peer.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-file.ts';
import { openPhone, type VisitingPhone } from './visiting-phone.ts';

/** Each test has origins of its own, and so empty storage on both. */
let old: VisitingPhone;
let phone: VisitingPhone;

beforeAll(async () => {
  [old, phone] = [await openPhone(launcher), await openPhone(launcher)];
});

afterEach(async ({ task }) => {
  // A failed test's screenshots are taken afterwards.
  if (task.result?.state !== 'fail') await Promise.all([old.close(), phone.close()]);
});

async function expectHeard(ben: VisitingPhone, ada: Peer, text: string): Promise<void> {
  await ben.say(text);
  await expect.poll(() => finalTexts(ada)).toContain(text);
  expect(
    ada
      .status()
      .members.map(({ name }) => name)
      .sort(),
  ).toEqual(['Ada', 'Ben']);
}

/** Runs in the worker: the disk is full once a database is unpacked. */
function failAtDatabase(): void {
  const { prototype } = Reflect.get(globalThis, 'FileSystemSyncAccessHandle');
  const { write } = prototype;
  prototype.write = function (this: object, bytes: Uint8Array, ...args: unknown[]) {
    if (!/^SQLite format.*identity_seed/s.test(new TextDecoder().decode(bytes)))
      return write.call(this, bytes, ...args);
    prototype.write = write;
    throw new DOMException('No space', 'QuotaExceededError');
  };
}

test('a page whose site is gone backs up, and its file restores on another site after three failures', async () => {
  const { ada, site, url } = await groupOnSite(launcher);
  await old.visit(url);
  await old.accept('Ben');
  await old.app.untilOpen();
  await expectHeard(old, ada, 'before');
  await pastePicture(old.app, { type: 'image/png' });
  await old.say('');
  await expect.poll(() => pictureSizes(old.app)).toEqual(['1200 × 800']);
  await old.app.page.reload();
  await expect
    .poll(() =>
      old.app.page.evaluate(async () => {
        const script = await (await fetch('service-worker.js')).text();
        const { onDemand } = JSON.parse(/{.*}/.exec(script)[0]);
        return (await caches.match(onDemand.at(-1))) !== undefined;
      }),
    )
    .toBe(true);
  const other = await serveFolder(site.folder, 0);
  onTestFinished(other.close);
  site.close();
  await old.app.untilOpen();
  const small = await backUpPage(old, join(launcher.folder, 'small'), { omitsFiles: true });
  const backup = await backUpPage(old, join(launcher.folder, 'whole'));
  await old.close();
  const root = join(launcher.folder, 'unpacked');
  valueOf(await restoreBackupFile({ ...small, root }));
  expect(readdirSync(root, { recursive: true }).join()).not.toContain(BLOB_FOLDER);

  await phone.visit(url.replace(site.url, other.url));
  const { page } = phone.app;
  await phone.app.saveScreenshots('site-has-backup');
  await page.getByRole('link', { name: siteEnglish.invitation.hasBackup }).click();
  await page.getByRole('button', { name: t.backup.restore.title }).click();
  await submitBackup(phone, { ...backup, words: small.words });
  await page.getByText(t.recovery.problems['wrong-words']).waitFor();
  await phone.app.saveScreenshots('phone-restore');
  // The damage shows only when everything is unpacked.
  writeFileSync(small.file, Buffer.concat([readFileSync(backup.file), Buffer.of(0)]));
  await submitBackup(phone, { ...backup, file: small.file });
  await page.getByText(t.backup.problems.damaged).waitFor();
  await page.workers()[0].evaluate(failAtDatabase);
  await submitBackup(phone, backup);
  await page.getByText(t.backup.problems['disk-full']).waitFor();
  const blobCount = async (): Promise<number> => {
    const blobs = await (await navigator.storage.getDirectory()).getDirectoryHandle('blobs');
    return (await Array.fromAsync(blobs.keys())).length;
  };
  expect(await page.evaluate(blobCount)).toBe(0);
  await page.keyboard.press('Escape');
  await phone.app.saveScreenshots('phone-invited-backup');

  await restorePage(phone, backup);
  await expect.poll(() => shownTexts(phone)).toEqual(['before']);
  await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);
  expect(page.url()).not.toContain('#');
  await expectHeard(phone, ada, 'after');
});

test('without OPFS a restored membership outlasts a reload', async () => {
  const { ada, url } = await groupAtPageServer('plain.test');
  await old.visit(url);
  await old.join('Ben');
  await expectHeard(old, ada, 'before');
  const backup = await backUpPage(old, join(launcher.folder, 'backup'));
  await old.close();
  await phone.visit(url);
  await restorePage(phone, backup);
  await phone.app.page.reload();
  await expect.poll(() => shownTexts(phone)).toEqual(['before']);
  await expectHeard(phone, ada, 'after');
});

test('a page’s copy gets a vote on a computer, and gives it back in a page, which needs OPFS for that', async () => {
  const { ada, url } = await groupAtPageServer('localhost');
  await old.visit(url);
  await old.join('Ben');
  await expectHeard(old, ada, 'before');
  const backup = await backUpPage(old, join(launcher.folder, 'voter'));
  await old.close();

  const root = join(launcher.folder, 'app');
  valueOf(await restoreBackupFile({ ...backup, root }));
  completeRestore(root, SILENT);
  const [{ id, ref }] = storedSettings(root).groups;
  const { peer: ben } = await startPeer(id, { data: join(root, 'groups', ref) });
  await expect.poll(() => ada.status().voters).toHaveLength(2);
  await ben.messages.sendText({ text: 'on a computer' });
  await expect.poll(() => finalTexts(ben)).toEqual(['before', 'on a computer']);
  await ben.close();
  valueOf(await writeBackupFile({ ...backup, root }));

  const plain = await groupAtPageServer('plain.test');
  await phone.visit(plain.origin);
  await expect(restorePage(phone, backup)).rejects.toThrow(t.backup.problems['needs-storage']);
  await phone.visit(url);
  await restorePage(phone, backup);
  await expectHeard(phone, ada, 'after');
  await expect.poll(() => ada.status().voters).toEqual([1]);
});
