/** Phones ring each other through the forwarder. The mock push service decrypts with code of its own. */
import { expect, onTestFinished, test } from 'vitest';
import { linkOf } from '../../main/peer/testing/peers.ts';
import { ringsAt, subscriptionAt } from '../../main/peer/push/testing/phones.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { t } from '../../shared/i18n/texts.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { startForwarder } from '../../web/forwarder/testing/start-forwarder.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { Cluster } from '../processes/cluster.ts';
import { mailboxOf, reads, twoRelays } from '../processes/fixtures/mailbox.ts';
import { released } from '../processes/releases.ts';
import { groupOnSite, serveSite, shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { mockPushManager } from './mock-push-manager.ts';
import { Phone } from './phone.ts';
import { SENT_TICK } from './mailbox-steps.ts';

const PATIENT = { timeout: 240_000 };

/** Asks to join, and taps *Notify me*: at once, or when the group `isOpen`. */
async function subscriber(service, url, name, isOpen = true) {
  const phone = await Phone.open(launcher, 'about:blank');
  const { page } = phone.app;
  const endpoints = [];
  await mockPushManager(page, service, endpoints);
  await page.goto(url);
  await phone.accept(name);
  if (isOpen) await phone.app.untilOpen();
  await phone.tap(page.getByRole('button', { name: english.notifications.accept }));
  await page.getByText(english.notifications.offer).waitFor({ state: 'detached' });
  return {
    phone,
    rings: () => endpoints.flatMap((endpoint) => ringsAt(service, { endpoint })),
    close: () => page.goto('about:blank'),
    tapNewest: async () => {
      const { text } = service.received.findLast(({ endpoint }) => endpoints.includes(endpoint));
      await page.goto(JSON.parse(text).notification.navigate);
    },
  };
}

test('three phones ring each other once, with no computer on', PATIENT, async () => {
  const [service, forwarder] = [await MockPushService.start(), await startForwarder()];
  const { ada, data, restart, site } = await groupOnSite(launcher, { forwarder: forwarder.url });
  const invite = async () => invitationPageUrl(site.url, await linkOf(ada));
  const ben = await subscriber(service, await invite(), 'Ben');
  const cleo = await subscriber(service, await invite(), 'Cleo');
  await cleo.phone.app.saveScreenshots('phone-rings-always');
  await expect
    .poll(() => ada.status().members.filter(({ key }) => subscriptionAt(data, key)))
    .toHaveLength(2);
  expect(ada.status().mailbox.phonesNeedComputer).toBeUndefined();
  const url = await invite();
  // Ben can admit only with the invite's record, which the rate limit may still hold back.
  const reached = ({ deliveredTo, leftFor }) => deliveredTo.length + leftFor.length;
  await expect.poll(() => reached(ada.mailbox.deliveries().at(-1))).toBe(2);
  // Mia can ring only with the invite's preview, which is posted last.
  await ada.mailbox.flush();
  const home = ben.phone.app.page.url();
  await Promise.all([ada.stop(), ben.close(), cleo.close()]);

  // Mia asks while nobody is on, and never opens her page again. Ben's phone lets her in.
  const mia = await subscriber(service, url, 'Mia', false);
  await mia.phone.say('Hello');
  await mia.phone.app.page.locator(SENT_TICK).last().waitFor();
  const { waiting } = t.notifications;
  await expect.poll(() => [ben.rings(), cleo.rings()]).toEqual([[waiting], [waiting]]);
  await mia.close();
  await ben.phone.app.page.goto(home);
  await expect.poll(mia.rings).toEqual([t.joining.isIn]);
  await expect.poll(cleo.rings).toEqual([waiting, 'Mia: Hello']);
  await ben.phone.say('Who brings bread, @Cleo?');
  const question = 'Ben: Who brings bread, @Cleo?';
  await expect.poll(() => [cleo.rings().at(-1), mia.rings().at(-1)]).toEqual([question, question]);
  await ben.close();

  await cleo.tapNewest();
  await expect.poll(() => shownTexts(cleo.phone)).toContain('Who brings bread, @Cleo?');
  await cleo.phone.app.saveScreenshots('phone-ring-tapped');
  await cleo.phone.say('I do, @Mia.');
  await cleo.phone.hide(true);
  const answer = 'Cleo: I do, @Mia.';
  await expect.poll(() => [ben.rings().at(-1), mia.rings().at(-1)]).toEqual([answer, answer]);
  await cleo.close();

  // The laptop numbers all this, and rings only for its own text, without the forwarder.
  const { requests } = forwarder;
  const back = await restart();
  await expect.poll(() => back.status().members).toHaveLength(4);
  await back.messages.sendText({ text: '@all cancelled' });
  const last = 'Ada: @all cancelled';
  await expect
    .poll(() => [ben, cleo, mia].map(({ rings }) => rings().at(-1)))
    .toEqual([last, last, last]);
  await back.stop();
  expect([ben.rings(), cleo.rings(), mia.rings(), forwarder.requests]).toEqual([
    [waiting, answer, last],
    [waiting, 'Mia: Hello', question, last],
    [t.joining.isIn, question, answer, last],
    requests,
  ]);
});

test('beside a computer of 74bf3fa6 no ring is missing', PATIENT, async () => {
  const [service, forwarder] = [await MockPushService.start(), await startForwarder()];
  const [site, cluster] = [await serveSite(launcher, null, forwarder.url), new Cluster()];
  onTestFinished(() => cluster.close());
  const args = (await twoRelays()).flatMap(({ url }) => ['--mailbox', url]);
  const start = () => cluster.startPeer(1, args, released('74bf3fa6'));
  let laptop = await start();
  await laptop.statusWhere('the mailbox is on', (status) => mailboxOf(status)?.state === 'on');
  const url = invitationPageUrl(site.url, await laptop.invite({ uses: 2 }));
  const phones = [];
  for (const name of ['Ben', 'Cleo']) {
    const one = await subscriber(service, url, name);
    // It follows the subscription's record.
    await one.phone.say(`I am ${name}`);
    await reads(laptop, `I am ${name}`);
    phones.push(one);
    // A new run has a new burst of that release's slow rate limit.
    await laptop.quit();
    laptop = await start();
  }
  const [ben, cleo] = phones;
  await laptop.quit();
  await expect.poll(() => shownTexts(ben.phone)).toContain('I am Cleo');
  await cleo.close();
  await ben.phone.say('Still there, @Cleo?');
  await expect.poll(() => cleo.rings().join()).toContain('Ben: Still there, @Cleo?');
  await ben.close();

  await cleo.tapNewest();
  await expect.poll(() => shownTexts(cleo.phone)).toContain('Still there, @Cleo?');
  await cleo.phone.say('Yes, @Ben.');
  await expect.poll(() => ben.rings().join()).toContain('Cleo: Yes, @Ben.');
  await cleo.close();

  laptop = await start();
  await reads(laptop, 'Yes, @Ben.');
  await laptop.say({ cmd: 'send', text: 'From the laptop' });
  for (const { rings } of phones)
    await expect.poll(() => rings().join()).toContain('From the laptop');
});
