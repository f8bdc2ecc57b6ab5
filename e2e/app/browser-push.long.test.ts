/** Notifications on a phone. Electron does not show a service worker's notifications: see web/peer/service-worker.test.ts. */
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { createRelayPool } from '../../main/peer/mailbox/nostr/pool.ts';
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { finalAt, linkOf, SILENT, startPeer } from '../../main/peer/testing/peers.ts';
import { PageHost } from '../../main/platform/pages/page-host.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { PUSH } from '../../shared/record/record-types.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { freePort } from '../free-port.ts';
import { shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { mockPushManager } from './mock-push-manager.ts';
import { Phone } from './phone.ts';

/** The page is connected to Ada directly, so that no step waits for the relay's rate limit. */
async function groupWithMailbox() {
  const [relay, port] = await Promise.all([startTestRelay(), freePort()]);
  const origin = `http://localhost:${port}`;
  const folder = fileURLToPath(new URL('../../dist/web', import.meta.url));
  const host = new PageHost({ folder, publicOrigin: origin, logger: SILENT });
  await host.start({ host: '127.0.0.1', port });
  const pool = createRelayPool({ allowed: [relay.url], logger: SILENT });
  for (const one of [relay, pool, host]) onTestFinished(() => one.close());
  const mailbox = { relays: () => Promise.resolve(pool), choose: [relay.url] };
  const { peer: ada } = await startPeer(1, {
    name: 'Ada',
    groupName: 'Lake weekend',
    mailbox,
    pages: host.attach,
  });
  return { ada, origin, url: `${origin}/#${await linkOf(ada)}` };
}

async function pushRecords(peer: Peer): Promise<number> {
  const entries = await peer.history.entries(1, peer.status().commit);
  return entries.filter(({ body, kind }) => kind === 'message' && body[0] === PUSH).length;
}

test('a tap on the offer subscribes, a removal renews the key, and a closed page is notified', async () => {
  const service = await MockPushService.start();
  const { ada, origin, url } = await groupWithMailbox();
  const { peer: eve } = await startPeer(9, { inviteLink: await linkOf(ada), learner: true });
  await finalAt(ada, eve.messages.sendText({ text: 'Hello' }));
  await eve.close();
  const phone = await Phone.open(launcher, 'about:blank');
  const { page } = phone.app;
  const serverKeys = await mockPushManager(page, service);
  await page.goto(url);
  await phone.join('Ben');
  const accept = page.getByRole('button', { name: english.notifications.accept });
  await accept.waitFor();
  await phone.app.saveScreenshots('browser-notification-offer');
  expect(serverKeys).toEqual([]);
  await phone.tap(accept);
  await expect.poll(() => pushRecords(ada)).toBe(1);
  await page.getByText(english.notifications.on).waitFor();
  expect(await accept.count()).toBe(0);
  await phone.say('Hello');
  await page.getByText(english.notifications.on).waitFor({ state: 'detached' });

  await ada.membership.removeMember({ who: eve.status().key });
  await expect.poll(() => new Set(serverKeys).size).toBe(2);
  await expect.poll(() => pushRecords(ada)).toBe(2);

  await page.evaluate(() => {
    document.hasFocus = () => false;
    dispatchEvent(new Event('blur'));
  });
  await ada.messages.sendText({ text: 'Still there?' });
  await expect.poll(() => page.evaluate('String(window.shown)')).toContain('Still there?');

  await page.goto('about:blank');
  await ada.messages.sendText({ text: 'Who brings bread?' });
  const isBread = ({ text }: { text: string }) => text.includes('Who brings bread?');
  await expect.poll(() => service.received.some(isBread)).toBe(true);
  const { endpoint, text } = service.received.find(isBread) ?? { text: '' };
  expect(endpoint).toBe(`${service.origin}/fcm/send/1`);

  const { navigate, title } = JSON.parse(text).notification;
  expect(title).toBe('Lake weekend');
  await page.goto(navigate);
  await expect.poll(() => shownTexts(phone)).toContain('Who brings bread?');
  expect([page.url(), serverKeys.length, await pushRecords(ada)]).toEqual([`${origin}/`, 2, 2]);
  expect(navigate).toContain('&message=');
  expect(ada.status().mailbox?.phonesNeedComputer).toBe(true);
});
