/**
 * Notifications on a phone, and opening its page: by a tap on one, and by its icon. Electron shows no notifications of a service worker
 * (see web/peer/service-worker.test.ts), so the tests do what the browser would.
 */
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { createRelayPool } from '../../main/peer/mailbox/nostr/pool.ts';
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { finalAt, linkOf, SILENT, startPeer } from '../../main/peer/testing/peers.ts';
import { PageHost } from '../../main/platform/pages/page-host.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { t } from '../../shared/i18n/texts.ts';
import { PUSH } from '../../shared/record/record-types.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { LAST_SCREEN_FILE } from '../../web/peer/last-screen.ts';
import { groupFragment } from '../../web/peer/push-messages.ts';
import { freePort } from '../free-port.ts';
import { finalTexts, groupOnSite } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { openPhone } from './visiting-phone.ts';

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
  const phone = await openPhone(launcher, { push: service });
  const { page, serverKeys } = phone;
  // A page that a member serves offers only to paste an invitation.
  await phone.visit(origin);
  await page.getByLabel(t.invitation.label).waitFor();
  expect(await page.getByRole('button', { name: t.start.start.door }).count()).toBe(0);
  await phone.visit(url);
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

  await phone.close();
  await ada.messages.sendText({ text: 'Who brings bread?' });
  const isBread = ({ text }: { text: string }) => text.includes('Who brings bread?');
  await expect.poll(() => service.received.some(isBread)).toBe(true);
  const { endpoint, text } = service.received.find(isBread) ?? { text: '' };
  expect(endpoint).toBe(`${service.origin}/fcm/send/1`);

  const { navigate, title } = JSON.parse(text).notification;
  expect(title).toBe('Lake weekend');
  await page.goto(navigate);
  await phone.hasMessage('Who brings bread?');
  expect([page.url(), serverKeys.length, await pushRecords(ada)]).toEqual([`${origin}/`, 2, 2]);
  expect(navigate).toContain('&message=');
  expect(ada.status().mailbox?.phonesNeedComputer).toBe(true);
});

test('a phone that has only the mailbox gets a long history, opens at a tapped message, and starts from its last screen', async () => {
  const servers = await Promise.all([startTestFileServer(), startTestFileServer()]);
  for (const { close } of servers) onTestFinished(close);
  const fileServers = servers.map(({ url }) => url);
  const { ada, site, url } = await groupOnSite(launcher, { fileServers });
  await expect.poll(() => ada.status().mailbox.fileServers).toEqual(fileServers);
  // No welcome holds this much.
  for (let n = 0; n < 60; n++) void ada.messages.sendText({ text: `${n} ${'la '.repeat(800)}` });
  await finalAt(ada, ada.messages.sendText({ text: 'The end' }));
  const phone = await openPhone(launcher);
  await phone.visit(url);
  await phone.accept('Ben');
  // An entry gets its number only once the log holds all entries before it.
  await phone.app.conversation.locator('[data-seq]').getByText('The end').waitFor();
  expect(servers.flatMap(({ requests }) => requests)).toContainEqual(
    expect.objectContaining({ method: 'GET', status: 200 }),
  );
  await openAtMessages(phone, ada, `${site.url}/app/`);
  await startFromLastScreen(phone, ada);
});

/** The highlight fades, so the page records its row. */
const RECORD_HIGHLIGHT = `new MutationObserver(() => {
  window.sought = document.querySelector('[data-sought] [data-message]')?.dataset.message ?? window.sought;
}).observe(document, { attributes: true, childList: true, subtree: true })`;

/** A tap shows the message in its topic, on a closed page and on an open one. */
async function openAtMessages(phone, ada: Peer, home: string): Promise<void> {
  const { app, page } = phone;
  const topic = (await ada.topics.getOrCreateTopic({ name: 'Food' })).value;
  const group = await page.evaluate<string>('lockstep.getApp({}).then((app) => app.selected)');
  const send = async (text: string, context = {}): Promise<string> =>
    (await ada.messages.sendText({ text, ...context })).value;
  const addressOf = (message: string): string => home + groupFragment(group, message);
  const expectShown = async (message: string): Promise<void> => {
    await expect.poll(() => page.evaluate('window.sought')).toBe(message);
    const isOnTop = (row: Element): boolean => {
      const { height, width, x, y } = row.getBoundingClientRect();
      return row.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    };
    await expect
      .poll(() => page.locator(`[data-message="${message}"]`).evaluate(isOnTop))
      .toBe(true);
    expect(page.url()).toBe(home);
  };
  await page.addInitScript(RECORD_HIGHLIGHT);
  await phone.close();
  const ids: string[] = [];
  for (let i = 0; i < 30; i += 1) ids.push(await send(`Dish ${i}\nwith\nbread`, { topic }));

  await page.goto(addressOf(ids[15]));
  await expectShown(ids[15]);
  await app.saveScreenshots('tap-in-topic');

  const outside = await send('Rained off');
  await page.goto(addressOf(outside));
  await expectShown(outside);

  await page.evaluate(
    (data) => navigator.serviceWorker.dispatchEvent(new MessageEvent('message', { data })),
    groupFragment(group, ids[29]),
  );
  await expectShown(ids[29]);
  expect(await app.conversation.getByText('Rained off').count()).toBe(0);
  await page.goto(addressOf(outside));
  await expectShown(outside);
}

/** The worker gets no message until `releaseWorker()`. */
const HOLD_WORKER = `{
  const { postMessage } = Worker.prototype;
  const held = [];
  Worker.prototype.postMessage = function (...args) { held.push([this, args]); };
  window.releaseWorker = () => {
    Worker.prototype.postMessage = postMessage;
    for (const [worker, args] of held) worker.postMessage(...args);
  };
}`;

/** The last screen shows and takes text before the worker runs, without a deleted text. */
async function startFromLastScreen(phone, ada: Peer): Promise<void> {
  await ada.messages.sendText({ text: 'stays' });
  const message = (await ada.messages.sendText({ text: 'regretted' })).value;
  const { composer, conversation, page } = phone.app;
  const cached = (): Promise<string> =>
    page.evaluate(async (name) => {
      const entry = await (await navigator.storage.getDirectory()).getFileHandle(name);
      // A read fails if the worker writes meanwhile.
      return (await entry.getFile()).text().catch(() => '');
    }, LAST_SCREEN_FILE);
  await expect.poll(cached).toContain('regretted');
  await ada.messages.deleteMessage({ message });
  await expect.poll(() => conversation.innerText()).not.toContain('regretted');
  expect(await cached()).not.toContain('regretted');

  await page.addInitScript(HOLD_WORKER);
  // Any event empties the file for a moment, also one just before the reload. The held worker then can't rewrite it.
  const reloadWith = async (content: RegExp): Promise<void> => {
    await expect.poll(cached).toMatch(content);
    await page.reload();
    if (content.test(await cached())) return;
    await page.evaluate('releaseWorker()');
    return reloadWith(content);
  };
  await reloadWith(/stays/);
  await phone.hasMessage('stays');
  await phone.say('the worker never got this');
  await page.reload();
  await page.evaluate('releaseWorker()');
  await conversation.locator('[data-seq]').filter({ hasText: 'never got this' }).waitFor();
  expect(await composer.inputValue()).toBe('');

  await reloadWith(/never got this/);
  await phone.say('written early');
  await composer.fill('still typing');
  await phone.app.saveScreenshots('last-screen');
  const list = await conversation.elementHandle();
  await page.evaluate('releaseWorker()');
  await expect
    .poll(async () => (await finalTexts(ada)).slice(-3))
    .toEqual(['stays', 'the worker never got this', 'written early']);
  await conversation.locator('[data-seq]').filter({ hasText: 'written early' }).waitFor();
  expect(await list?.evaluate(({ isConnected }) => isConnected)).toBe(true);
  expect(await composer.inputValue()).toBe('still typing');
}
