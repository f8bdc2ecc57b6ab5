/** The part of make-fixtures.ts that runs under Vitest: the folders of apps, a recovery file, a backup, an archive, and browsers' storage. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeBackupFile } from '../../main/backup/write-backup.ts';
import { linkedApp, TestApp } from '../../main/user/devices/testing/apps.ts';
import {
  answer,
  invitersAt,
  meet,
  untilChatting,
  writeTo,
} from '../../main/user/direct/testing/chats.ts';
import { createRecoveryWords } from '../../main/user/recovery/recovery-file.ts';
import { openInviteStore } from '../../main/peer/keys/invite-store.ts';
import { sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { temporaryFolder, until, valueOf } from '../../main/peer/testing/peers.ts';
import { pack } from '../../main/platform/testing/tarballs.ts';
import { archiveLines } from '../../shared/archive/archive.ts';
import { importOf } from '../../shared/archive/testing/exports.ts';
import { must } from '../../shared/util/assert.ts';
import { finalTexts, groupAtPageServer, shownTexts } from '../app/browser-peer.ts';
import { dumpStorage, STORAGE_KINDS } from '../app/browser-storage.ts';
import { pastePicture, pictureSizes } from '../app/file-steps.ts';
import { launcher } from '../app/launcher-per-test.ts';
import { Phone } from '../app/phone.ts';

const release = must(process.env['LOCKSTEP_FROZEN'], 'make-fixtures.ts names the release');

test('the apps of Ada, her tablet and Ben, and her recovery file', async () => {
  const folder = temporaryFolder();
  const inviteStore = openInviteStore(join(folder, 'home', 'invites'));
  const [ada, ben] = [await TestApp.open('Ada', { inviteStore }), await TestApp.open('Ben')];
  await meet('Choir', ben, ada);
  await ben.say('Choir', 'We sing on Friday.');
  await ada.startGroup('Diary');
  await ada.say('Diary', 'Learn the alto part.');
  valueOf(await writeTo(ada, 'Choir', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  valueOf(await answer(ben, 'accept'));
  await ada.say('Ben', 'Can you give me a lift?');
  await untilChatting(ada, ben, ['Can you give me a lift?']);
  // An app stores no invite to the short-lived group in which two devices pair.
  ada.given = {};
  const tablet = await linkedApp('Tablet', ada);
  await tablet.say('Choir', 'I will be there.');

  const { text, words } = valueOf(await ada.recovery.makeRecoveryFile());
  await ada.recovery.finishRecoveryFile({ wasSaved: true });
  writeFileSync(join(folder, 'recovery.txt'), text);
  writeFileSync(join(folder, 'words.txt'), words.join(' '));

  const choir = ada.group('Choir');
  ada.store.saveSettings({ ...ada.store.settings(), theme: 'dark', readReceipts: false });
  ada.session.drafts.saveDraft({ group: choir.ref, text: 'Shall I bring' });
  choir.groupListPreferences.pinGroup({ isOn: true });
  for (const app of [ada, tablet, ben]) await app.untilSettled(...app.groupNames);
  await until(() => {
    const commits = [ada, tablet, ben].map((app) => app.status('Choir').commit);
    expect(new Set(commits).size).toBe(1);
  });
  for (const [name, app] of Object.entries({ tablet, ada, ben })) {
    await app.quit();
    cpSync(app.root, join(folder, name), { recursive: true });
  }
  pack(folder, new URL(`testdata/${release}-apps.tar.gz`, import.meta.url));
});

test('the backup file of Ada’s app, and the app of Ben, who has written since', async () => {
  const folder = temporaryFolder();
  const [ada, ben] = [await TestApp.open('Ada'), await TestApp.open('Ben')];
  await meet('Choir', ben, ada);
  await ben.say('Choir', 'We sing on Friday.');
  await ada.startGroup('Diary');
  await ada.say('Diary', 'Learn the alto part.');
  const diary = must(ada.group('Diary').peerHandle, 'a peer').newestInstance;
  const message = await sendFile(diary, Buffer.from('North along the shore.\n'));
  ada.store.saveSettings({ ...ada.store.settings(), theme: 'dark' });
  ada.session.drafts.saveDraft({ group: ada.group('Choir').ref, text: 'Shall I bring' });
  await until(() => expect(ada.texts('Choir')).toEqual(['We sing on Friday.']));
  await ada.untilSettled('Choir', 'Diary');
  await ada.quit();

  const words = createRecoveryWords().join(' ');
  valueOf(await writeBackupFile({ root: ada.root, file: join(folder, 'backup'), words }));
  writeFileSync(join(folder, 'words.txt'), words);
  writeFileSync(join(folder, 'message.txt'), message);
  await ben.say('Choir', 'At seven.');
  await ben.quit();
  cpSync(ben.root, join(folder, 'ben'), { recursive: true });
  pack(folder, new URL(`testdata/${release}-backup.tar.gz`, import.meta.url));
});

test('the archive of a WhatsApp chat', async () => {
  const exported = [
    '15/03/2024, 14:07 - Ada: Packing list:\n\n\ttent and stove 🏕️',
    '15/03/2024, 14:09 - Ben: <Media omitted>',
    '16/03/2024, 09:30 - ليلى: إلى اللقاء',
    '16/03/2024, 23:59 - Cy left',
  ].join('\n');
  const read = await importOf(exported, 'WhatsApp Chat with Lake weekend.txt');
  const chat = read.ok && read.value.kind === 'readings' ? read.value.readings[0] : undefined;
  const file = new URL(
    `../../shared/archive/testdata/${release}.chat-archive.txt`,
    import.meta.url,
  );
  writeFileSync(file, [...archiveLines(must(chat, 'a chat').archive)].join(''), { flag: 'wx' });
});

test.each(STORAGE_KINDS)('the storage of a browser on $kind', async ({ host, kind }) => {
  const { ada, data, origin, url } = await groupAtPageServer(host);
  await ada.messages.sendText({ text: 'Who brings bread?' });
  const phone = await Phone.open(launcher, url);
  await phone.join('Ben');
  await phone.say('I do.');
  await expect.poll(() => finalTexts(ada)).toEqual(['Who brings bread?', 'I do.']);
  await expect.poll(() => phone.app.messages('final')).toEqual(['Who brings bread?', 'I do.']);
  await ada.close();
  await phone.say('And cheese.');
  await expect.poll(() => shownTexts(phone)).toContain('And cheese.');
  await pastePicture(phone.app, { type: 'image/jpeg' });
  await phone.say('');
  await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);
  await phone.app.page.evaluate(async () => {
    const { groups, settings } = await lockstep.getApp({});
    await lockstep.saveSettings({ ...settings, theme: 'dark' });
    await lockstep.pinGroup({ group: groups[0].ref, isOn: true });
  });
  // The page's storage is written late, and a restart shows that it has these.
  await expect
    .poll(async () => {
      await phone.app.page.reload();
      await phone.app.composer.waitFor();
      return phone.app.page.evaluate(async () => (await lockstep.getApp({})).groups[0]?.isPinned);
    })
    .toBe(true);
  await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);
  // From now on nothing reaches the worker, so the tap and the draft stay in the journal.
  await phone.app.page.evaluate(() => {
    for (const { prototype } of [Worker, MessagePort]) prototype.postMessage = () => undefined;
  });
  await phone.say('And olives.');
  await phone.app.composer.fill('And perhaps');

  const folder = temporaryFolder();
  const dump = await dumpStorage(phone.app.page, origin);
  expect(dump).toMatch(/And olives.*And perhaps/);
  writeFileSync(join(folder, 'storage.json'), dump);
  cpSync(data, join(folder, 'ada'), { recursive: true });
  pack(folder, new URL(`../app/testdata/${release}-${kind}.tar.gz`, import.meta.url));
});
