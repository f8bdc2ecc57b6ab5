/** Writing to one person, between the app and a phone's browser on the site. */
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { axeViolations } from './axe.ts';
import { joinOnSite, serveSite, shownTexts } from './browser-peer.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';
import { foundWithMailbox, openMailWorld } from './mailbox-steps.ts';

const button = ({ page }: AppDriver, name: string) =>
  page.getByRole('button', { name, exact: true });

test('a browser writes to one member, who blocks it, thinks again, and answers', async () => {
  const world = await openMailWorld(launcher);
  const [{ ada, link }, site] = await Promise.all([
    foundWithMailbox(world),
    serveSite(launcher, null),
  ]);
  await ada.page.keyboard.press('Escape');
  const phone = await joinOnSite(launcher, invitationPageUrl(site.url, link));
  const ben = phone.app;

  await phone.tap(button(ben, t.common.more));
  await phone.tap(ben.page.getByRole('menuitem', { name: t.groupInfo.title, exact: true }));
  await phone.tap(button(ben, 'Ada'));
  await ben.page.getByRole('button', { name: t.direct.write('Ada'), disabled: false }).waitFor();
  await ben.saveScreenshots('direct-card');
  await phone.tap(button(ben, t.direct.write('Ada')));
  await ben.page.getByRole('heading', { name: t.direct.empty.title('Ada') }).waitFor();
  await ben.saveScreenshots('direct-begun');
  await phone.say('Is it a surprise for Cleo?');

  await ada.page.getByText(t.direct.wantsToWrite('Ben')).waitFor();
  await button(ada, t.direct.show).click();
  await ada.conversation.getByText('Is it a surprise').waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await ada.saveScreenshots('direct-invitation');
  await button(ada, t.direct.block).click();
  await button(ada, 'Ben').click();
  await ada.page.getByText(t.direct.isBlocked('Ben')).waitFor();
  await ada.saveScreenshots('direct-blocked');
  await button(ada, t.direct.unblock('Ben')).click();
  await button(ada, t.direct.write('Ben')).click();

  await ada.conversation.getByText('Is it a surprise').waitFor();
  await ada.say('It is. Not a word!');
  for (const app of [ada, ben]) {
    await expect
      .poll(() => shownTexts({ app }))
      .toEqual(['Is it a surprise for Cleo?', 'It is. Not a word!']);
  }
  await ada.page.getByRole('heading', { name: 'Ben', level: 1 }).waitFor();
  // Ada has just written, by mail.
  await ben.page.getByRole('banner').getByText(t.people.lastSeen.justNow).waitFor();
  expect(await button(ada, t.header.invite).count()).toBe(0);
  await ada.saveScreenshots('direct-chat');
  await ben.saveScreenshots('direct-chat-phone');
  expect([ada.complaints, ben.complaints]).toEqual([[], []]);
});
