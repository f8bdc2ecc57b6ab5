/** A group starts in a browser, with nothing installed. A computer joins it, and the founder changes phones and leaves. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { buildSite } from '../../scripts/lib/build-site.mjs';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { APP_FOUNDER_ID } from '../../shared/model.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { shownTexts } from './browser-peer.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-test.ts';
import { openMailWorld } from './mailbox-steps.ts';
import { scanCode } from './phone.ts';
import { openPhone, type VisitingPhone } from './visiting-phone.ts';
import { letIn } from './window-steps.ts';

const args = ['--disable-features=WebRtcHideLocalIpsWithMdns'];

test.runIf(has('a network interface'))(
  'a browser on the site starts a group, and its vote goes to the founder’s new phone, and then to an admin’s computer',
  async () => {
    const world = await openMailWorld(launcher, 5, { LOCKSTEP_STUN: 'none' });
    const folder = join(launcher.folder, 'site');
    const relays = world.relays.map(({ url }) => url);
    await buildSite(folder, { site: null, releases: null, relays }, []);
    const site = await serveFolder(folder, 0);
    onTestFinished(site.close);

    const phone = await openPhone(launcher, { args });
    const { page } = phone;
    await phone.visit(`${site.url}/`);
    await phone.app.saveScreenshots('browser-front');
    await phone.tap(page.getByRole('link', { name: siteEnglish.front.inBrowser }));
    await page.getByLabel(t.start.groupName).fill('Lake weekend');
    await page.getByLabel(t.start.name).fill('Ada');
    await phone.tap(page.locator('form').getByRole('button', { name: t.start.start.button }));
    await phone.app.untilOpen();
    await phone.tap(page.getByRole('button', { name: t.header.invite }).first());
    await phone.app.saveScreenshots('browser-founded');
    await phone.tap(page.getByRole('dialog').getByRole('button', { name: t.invite.create }));
    const invitation = await phone.scanInvitation();
    expect(invitation.split('#lockstep:')[0]).toBe(`${site.url}/join/`);
    await phone.say('Who brings bread?');

    const ben = await world.open('Ben');
    await ben.joinByLink(invitation);
    await letIn(phone.app);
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
    const fresh = await replacePhone(phone);
    await fresh.say('From my new phone');
    for (const app of [fresh.app, ben])
      await expect.poll(() => app.messages('final')).toContain('From my new phone');
    await fresh.choose(t.common.more, t.groupInfo.title);
    await fresh.press('Ben', t.person.appoint);
    const bensId = await ben.page.evaluate(
      async () =>
        (await lockstep.getSnapshot({ group: (await lockstep.getApp({})).selected })).status.id,
    );
    await expect.poll(() => ben.leader()).toBe(bensId);
    await expect.poll(() => ben.voters()).toMatch(/\b1\D+1\b/);

    await fresh.visit(`${site.url}/app/`);
    await fresh.app.untilOpen();
    await fresh.choose(t.common.more, t.group.manage, t.group.leave);
    await fresh.press(t.leaving.leave);
    await fresh.page.getByText(t.start.start.door).first().waitFor();
    await fresh.app.kill();
    await ben.say('Still here');
    await ben.conversation.locator('[data-seq]').getByText('Still here').waitFor();
  },
);

/** Links a new phone, and retires the old one. */
async function replacePhone(old: VisitingPhone): Promise<VisitingPhone> {
  const { linkPhone, move, needsGroup, offer, open, request } = t.devices;
  await old.press(t.groups.title);
  await old.app.openSettings('data');
  await old.press(open, linkPhone);
  const fresh = await openPhone(launcher, { args });
  await fresh.visit(await scanCode(old.app, offer.code));
  await fresh.page.getByLabel(t.devices.name).fill('New phone');
  await fresh.press(request.yes);
  await old.page.getByText(offer.compare('New phone')).first().waitFor();
  await old.app.saveScreenshots('browser-link-confirm');
  await old.press(offer.yes, offer.done);
  await fresh.hasMessage('I do');
  await old.press(move.button, move.confirm);
  await old.page.getByText(needsGroup).first().waitFor();
  await old.app.kill();
  return fresh;
}
