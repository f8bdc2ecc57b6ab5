/** The user whose only laptop fell into a lake. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startVoter } from '../../main/peer/node/testing/peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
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
  const { peer: ben } = await startVoter(2, { name: 'Ben', invite: await inviteLinkFrom(old) });
  await old.say('I bring the laptop.');

  // The offer comes on the second day.
  await old.page.evaluate(() => {
    const now = Date.now.bind(Date);
    Date.now = () => now() + 86_400_000;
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
        ben.devices.cameFrom(ben.status().members.find(({ admin }) => admin)?.key ?? '').invites,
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
  await fresh.page.getByText(t.recovery.lostVote.notice).waitFor();
  await fresh.saveScreenshots('recovery-lost-vote');
  await button(fresh, t.recovery.lostVote.goOn).click();
  await fresh.saveScreenshots('recovery-go-on');
  await button(fresh, t.goingOn.goOn).click();
  await fresh.page.getByText(t.recovery.lostVote.notice).waitFor({ state: 'detached' });
  await fresh.say('Dry again.');
  await fresh.conversation.locator('[data-seq]').getByText('Dry again.').waitFor();

  await button(fresh, t.settings.title).click();
  await button(fresh, t.devices.open).click();
  await fresh.page.getByText(like(t.recovery.opens(ANY, ['Lake weekend']))).waitFor();
  await fresh.saveScreenshots('recovery-devices');
  expect(fresh.complaints).toEqual([]);
});
