/** The user whose only laptop fell into a lake. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startVoter } from '../../main/peer/testing/peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { isFormerMember } from '../../shared/model.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { axeViolations } from './axe.ts';
import { finalTexts, groupOnSite, joinOnSite, shownTexts } from './browser-peer.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';
import { ANY, like } from './text-patterns.ts';
import { inviteLinkFrom } from './two-people.ts';

const button = ({ page }: AppDriver, name: string) =>
  page.getByRole('button', { name, exact: true });

test('a recovery file brings the founder back on a new laptop, which goes on without the drowned one', async () => {
  const path = join(launcher.folder, 'stick.txt');
  const [old, fresh] = await Promise.all([launcher.open(), launcher.open()]);
  await old.enterNewGroup('Lake weekend');
  const { peer: ben } = await startVoter(2, { name: 'Ben', inviteLink: await inviteLinkFrom(old) });
  await old.say('I bring the laptop.');

  // The offer comes in the second week.
  await old.page.evaluate(() => {
    const now = Date.now.bind(Date);
    Date.now = () => now() + 7 * 86_400_000;
  });
  await old.say('What could go wrong?');
  await old.page.getByText(t.recovery.offer).waitFor();
  await old.saveScreenshots('recovery-offer');
  await button(old, t.recovery.make).click();
  await old.page.getByText(t.recovery.wouldOpen(['Lake weekend'])).waitFor();
  await old.saveScreenshots('recovery-make');
  await old.page.getByRole('dialog').getByRole('button', { name: t.recovery.make }).click();
  await old.page.getByRole('checkbox', { name: t.recovery.words.noted }).check();
  const words = await old.page.getByRole('dialog').getByRole('listitem').allInnerTexts();
  await old.electron.evaluate(({ dialog }, filePath) => {
    dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath });
  }, path);
  await button(old, t.recovery.words.save).click();
  await old.page.getByText(t.recovery.words.saved).waitFor();
  expect(await axeViolations(old)).toEqual([]);
  await old.saveScreenshots('recovery-words');
  await expect
    .poll(
      () =>
        ben.devices.descendantsOfDevice(ben.status().members.find(({ admin }) => admin)?.key ?? '')
          .invites,
    )
    .toHaveLength(1);
  await old.kill();

  const { restore } = t.recovery;
  await button(fresh, t.devices.request.door).click();
  await button(fresh, restore.door).click();
  await button(fresh, restore.choose).waitFor();
  await fresh.page.getByRole('dialog').locator('input[type=file]').setInputFiles(path);
  await fresh.page
    .getByLabel(restore.words)
    .fill(words.with(0, words[0] === 'lake' ? 'fish' : 'lake').join(' '));
  await button(fresh, restore.next).click();
  await fresh.page.getByText(t.recovery.problems['wrong-words']).waitFor();
  await fresh.saveScreenshots('recovery-wrong-words');
  await fresh.page.getByLabel(restore.words).fill(words.join(' '));
  await button(fresh, restore.next).click();
  await fresh.page.getByText('Lake weekend').waitFor();
  await fresh.saveScreenshots('recovery-opens');
  await button(fresh, restore.go).click();

  await fresh.conversation.getByText('I bring the laptop.').waitFor();
  await fresh.conversation.getByText(t.rows.forked('Ada')).waitFor();
  await fresh.saveScreenshots('recovery-gone-on');
  await fresh.say('Dry again.');
  await fresh.conversation.locator('[data-seq]').getByText('Dry again.').waitFor();

  await fresh.openSettings('data');
  await button(fresh, t.devices.open).click();
  await fresh.page.getByText(like(t.recovery.opens(ANY, ['Lake weekend']))).waitFor();
  await fresh.saveScreenshots('recovery-devices');
  expect(fresh.complaints).toEqual([]);
});

test('a browser whose storage was erased comes back by its recovery file, through the mailbox', async () => {
  const { ada, site, url } = await groupOnSite(launcher);
  const phone = await joinOnSite(launcher, url);
  const { app } = phone;
  const dialog = app.page.getByRole('dialog');
  await phone.say('Before');
  await expect.poll(() => finalTexts(ada)).toEqual(['Before']);

  const path = join(launcher.folder, 'saved.txt');
  await app.electron.evaluate(({ session }, to) => {
    session.defaultSession.on('will-download', (_, item) => item.setSavePath(to));
  }, path);
  await app.page.setViewportSize({ width: 1_000, height: 740 });
  await app.openSettings('data');
  await button(app, t.devices.open).click();
  await dialog.getByRole('button', { name: t.recovery.make }).click();
  await app.page.getByText(t.recovery.wouldOpen(['Lake weekend'])).waitFor();
  await dialog.getByRole('button', { name: t.recovery.make }).click();
  await dialog.getByText(t.recovery.words.noted).click();
  const words = await dialog.getByRole('listitem').allInnerTexts();
  await button(app, t.recovery.words.save).click();
  await expect.poll(() => existsSync(path)).toBe(true);
  await button(app, english.saving.check.yes).click();
  // Members look for a newcomer's mail only once they know of the invite.
  const { key } = ada.status().members.find(({ name }) => name === 'Ben');
  await expect.poll(() => ada.devices.descendantsOfDevice(key).invites).toHaveLength(1);

  await app.page.goto('about:blank');
  await app.electron.evaluate(({ session }) => session.defaultSession.clearStorageData());
  await app.page.goto(new URL('app/', site.url).href);
  const { restore } = t.recovery;
  await button(app, restore.door).click();
  await button(app, restore.choose).waitFor();
  await dialog.locator('input[type=file]').setInputFiles(path);
  await app.page.getByLabel(restore.words).fill(words.join(' '));
  await button(app, restore.next).click();
  await button(app, restore.go).click();
  await expect.poll(() => shownTexts(phone)).toEqual(['Before']);
  const current = () => ada.status().members.filter((member) => !isFormerMember(member));
  await expect
    .poll(() =>
      current()
        .map(({ name }) => name)
        .sort(),
    )
    .toEqual(['Ada', 'Ben']);
});
