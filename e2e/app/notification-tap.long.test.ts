/**
 * Opening a phone that has only the mailbox: by its icon, and by a tap on a notification. Electron shows none, so the test does
 * what the browser would.
 */
import { expect, test } from 'vitest';
import { LAST_SCREEN_FILE } from '../../web/peer/last-screen.ts';
import { groupFragment } from '../../web/peer/push-messages.ts';
import { finalTexts, groupOnSite, joinOnSite, shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';

/** The highlight fades, so the page records its row. */
const RECORD_HIGHLIGHT = `new MutationObserver(() => {
  window.sought = document.querySelector('[data-sought] [data-message]')?.dataset.message ?? window.sought;
}).observe(document, { attributes: true, childList: true, subtree: true })`;

test('a tap shows the message in its topic, on a closed page and on an open one', async () => {
  const { ada, site, url } = await groupOnSite(launcher);
  const topic = (await ada.topics.getOrCreateTopic({ name: 'Food' })).value;
  const { app } = await joinOnSite(launcher, url);
  const { page } = app;
  const group = await page.evaluate<string>('lockstep.getApp({}).then((app) => app.selected)');
  const send = async (text: string, context = {}): Promise<string> =>
    (await ada.messages.sendText({ text, ...context })).value;
  const addressOf = (message: string): string => `${site.url}/app/${groupFragment(group, message)}`;
  const expectShown = async (message: string): Promise<void> => {
    await expect.poll(() => page.evaluate('window.sought')).toBe(message);
    const isOnTop = (row: Element): boolean => {
      const { height, width, x, y } = row.getBoundingClientRect();
      return row.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    };
    await expect
      .poll(() => page.locator(`[data-message="${message}"]`).evaluate(isOnTop))
      .toBe(true);
    expect(page.url()).toBe(`${site.url}/app/`);
  };
  await page.addInitScript(RECORD_HIGHLIGHT);
  await page.goto('about:blank');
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
});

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

test('the last screen shows and takes text before the worker runs, without a deleted text', async () => {
  const { ada, url } = await groupOnSite(launcher);
  await ada.messages.sendText({ text: 'stays' });
  const message = (await ada.messages.sendText({ text: 'regretted' })).value;
  const phone = await joinOnSite(launcher, url);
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
  await expect.poll(() => shownTexts(phone)).toContain('stays');
  await phone.say('the page ends before this is accepted');
  await page.reload();
  await page.evaluate('releaseWorker()');
  await expect.poll(() => composer.inputValue()).toBe('the page ends before this is accepted');

  await composer.fill('');
  await reloadWith(/"draft":""/);
  await phone.say('written early');
  await composer.fill('still typing');
  await phone.app.saveScreenshots('last-screen');
  const list = await conversation.elementHandle();
  await page.evaluate('releaseWorker()');
  await expect.poll(() => finalTexts(ada)).toEqual(['stays', 'written early']);
  await conversation.locator('[data-seq]').filter({ hasText: 'written early' }).waitFor();
  expect(await list?.evaluate(({ isConnected }) => isConnected)).toBe(true);
  expect(await composer.inputValue()).toBe('still typing');
});
