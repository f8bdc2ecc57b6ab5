/** A group starts in a browser, with nothing installed, and a computer joins it. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { buildSite } from '../../scripts/lib/build-site.mjs';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { APP_FOUNDER_ID } from '../../shared/model.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { groupAtPageServer, shownTexts } from './browser-peer.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-test.ts';
import { openMailWorld } from './mailbox-steps.ts';
import { Phone, scanCode } from './phone.ts';

test.runIf(has('a network interface'))(
  'a browser on the site starts a group, lets a computer in, and hands it the vote once it is an admin’s',
  async () => {
    const world = await openMailWorld(launcher, 5, { LOCKSTEP_STUN: 'none' });
    const folder = join(launcher.folder, 'site');
    const relays = world.relays.map(({ url }) => url);
    await buildSite(folder, { site: null, releases: null, relays }, []);
    const site = await serveFolder(folder, 0);
    onTestFinished(site.close);

    const phone = await Phone.open(launcher, `${site.url}/`, [
      '--disable-features=WebRtcHideLocalIpsWithMdns',
    ]);
    const { page } = phone.app;
    await phone.app.saveScreenshots('browser-front');
    await phone.tap(page.getByRole('link', { name: siteEnglish.front.inBrowser }));
    await page.getByLabel(t.start.groupName).fill('Lake weekend');
    await page.getByLabel(t.start.name).fill('Ada');
    await phone.tap(page.locator('form').getByRole('button', { name: t.start.start.button }));
    await phone.app.untilOpen();
    await phone.tap(page.getByRole('button', { name: t.header.invite }).first());
    await phone.app.saveScreenshots('browser-founded');
    await phone.tap(page.getByRole('dialog').getByRole('button', { name: t.invite.create }));
    await phone.tap(page.getByText(t.phones.showCode));
    const invitation = await scanCode(phone.app);
    expect(invitation.split('#lockstep:')[0]).toBe(`${site.url}/join/`);
    await page.keyboard.press('Escape');
    await phone.say('Who brings bread?');

    const ben = await world.open('Ben');
    await ben.joinByLink(invitation);
    await ben.untilOpen();
    await ben.say('I do');
    for (const app of [phone.app, ben])
      await expect.poll(() => shownTexts({ app })).toEqual(['Who brings bread?', 'I do']);

    // The whole picture, not its thumbnail, and without a reload.
    await pastePicture(phone.app, { type: 'image/png' });
    await phone.say('');
    await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);

    // Among browsers, only an admin's computer gets a vote.
    await expect.poll(() => ben.leader()).toBe(APP_FOUNDER_ID);
    await phone.tap(page.getByRole('button', { name: t.common.more, exact: true }));
    await phone.tap(page.getByRole('menuitem', { name: t.groupInfo.title, exact: true }));
    for (const name of ['Ben', t.person.appoint])
      await phone.tap(page.getByRole('button', { name, exact: true }).last());
    await expect.poll(() => ben.leader()).toBeLessThan(APP_FOUNDER_ID);
    await expect.poll(() => ben.voters()).toMatch(/\b1\D+1\b/);
    await phone.app.kill();
    await ben.say('Still here');
    await ben.conversation.locator('[data-seq]').getByText('Still here').waitFor();
  },
);

test('a page that a member serves offers only to paste an invitation', async () => {
  const { origin } = await groupAtPageServer('localhost');
  const { page } = (await Phone.open(launcher, origin)).app;
  await page.getByLabel(t.invitation.label).waitFor();
  expect(await page.getByRole('button', { name: t.start.start.door }).count()).toBe(0);
});
