/**
 * `npx node bench/browser.ts` (after `npm run build`): the limits of the browser peer, in Chromium with a phone's size and the
 * page's processor throttled four times. It measures the first load, *Join* until the newest message is on screen at 160 ms
 * round trip, a reload, and the storage of a message. Chromium cannot throttle a worker, so the peer runs at full speed.
 *
 * Options: --messages N.
 */
import './set-up.ts';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { fileURLToPath } from 'node:url';
import { AppLauncher } from '../e2e/app/electron-app.ts';
import { Phone } from '../e2e/app/phone.ts';
import { freePort } from '../e2e/free-port.ts';
import { lastOf, openHistory, PEOPLE } from '../e2e/long-history.ts';
import { openPeer } from '../main/peer/assembly/peer.ts';
import { createLogger } from '../main/platform/logger.ts';
import { PageHost } from '../main/platform/pages/page-host.ts';
import { readOptions, wholeNumber } from '../scripts/lib/options.mjs';
import { must } from '../shared/assert.ts';
import { t } from '../shared/i18n/texts.ts';
import { payloadOf } from '../shared/record/payload.ts';
import { english } from '../web/peer/i18n/en.ts';

const ROUND_TRIP_MS = 160;
const LOAD_MAX_MS = 600_000;

const { values } = readOptions({ options: { messages: { type: 'string', default: '100000' } } });
const messages = wholeNumber('messages', values.messages);

const launcher = new AppLauncher();
const log = createLogger({ level: 'silent' });
const port = await freePort();
let downloaded = 0;

function delay(from: Socket, to: Socket): void {
  from.on('data', (bytes) => setTimeout(() => to.write(bytes), ROUND_TRIP_MS / 2));
  from.on('close', () => setTimeout(() => to.destroy(), ROUND_TRIP_MS / 2));
  from.on('error', () => from.destroy());
}

const proxy = createServer((browser) => {
  const server = connect(port, '127.0.0.1').on('data', ({ length }) => (downloaded += length));
  delay(browser, server);
  delay(server, browser);
});
await once(proxy.listen(0, '127.0.0.1'), 'listening');
const origin = `http://localhost:${(proxy.address() as AddressInfo).port}`;

const folder = fileURLToPath(new URL('../dist/web', import.meta.url));
const pages = new PageHost({ folder, publicOrigin: origin, log });
await pages.start({ host: '127.0.0.1', port });
const data = join(launcher.folder, 'ada');
const store = await openHistory(data, messages);
const last = lastOf(messages);
const tail = await store.readEntries({ from: last - 1, to: last, bytesMax: 1024 * 1024 });
await store.close();
// The history's other voters don't exist: no new message would become final, and they are dialled at an unused port.
const newest = payloadOf(
  must(
    tail.findLast(({ kind }) => kind === 'message'),
    'a message',
  ).body,
);
const newestText = must(newest?.kind === 'text' ? newest.text : null, 'a text');
const unused = `127.0.0.1:${await freePort()}`;
const dial = new Map(PEOPLE.slice(1).map((_, i) => [i + 2, unused]));
const inviteStore = {
  put: () => Promise.resolve({ ok: true, value: null } as const),
  newest: () => Promise.resolve([]),
};
const place = { id: 1, data, host: '127.0.0.1', port: 0, seeds: [], invite: null, code: null };
const opened = await openPeer(
  { ...place, name: null, dial, log, inviteStore, pages: pages.attach },
  () => undefined,
);
if (!opened.ok) throw new Error(opened.error.message);
const ada = opened.value;

function report(what: string, value: number, unit: string, limit = ''): void {
  console.log(`${what.padEnd(48)} ${value.toFixed(2).padStart(8)} ${unit}  ${limit}`);
}

/** Runs in the page: the time from the next touch to the first frame with this text. A locator would add its polling interval. */
function watchFor(text: string): { readonly ms: Promise<number> } {
  let touchedAt = NaN;
  addEventListener('touchstart', ({ timeStamp }) => (touchedAt = timeStamp), { once: true });
  const ms = new Promise<number>((resolve) => {
    const observer = new MutationObserver(() => {
      if (document.querySelector('[role=log]')?.textContent.includes(text) !== true) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - touchedAt)));
    });
    observer.observe(document.body, { childList: true, subtree: true });
  });
  return { ms };
}

try {
  const invite = await ada.membership.makeInvite({ until: 0, uses: 1 });
  if (!invite.ok) throw new Error(invite.error.message);
  const phone = await Phone.open(launcher, 'about:blank');
  const { conversation, page } = phone.app;
  page.setDefaultTimeout(LOAD_MAX_MS);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  await page.goto(`${origin}/#${invite.value.link}`);
  await page.getByLabel(t.start.name).fill('Ben');
  report('first load', downloaded / 1e6, 'MB', 'at most 1.5');

  const shownAfterMs = await page.evaluateHandle(watchFor, newestText);
  await phone.tap(page.locator('form').getByRole('button', { name: t.start.invite.button }));
  const shownMs = await shownAfterMs.evaluate(({ ms }) => ms);
  report('Join until the newest message is shown', shownMs / 1_000, 's', 'at most 5');
  await phone.app.saveScreenshots('browser-newest-first');

  if (ada.status().commit > 100_000)
    await page.getByRole('button', { name: english.longHistory.load }).click();
  let begun = performance.now();
  const seconds = (): number => (performance.now() - begun) / 1_000;
  const final = conversation.locator('[data-seq]').filter({ hasText: newestText });
  await final.waitFor();
  report(`then until all ${messages} messages are loaded`, seconds(), 's');

  begun = performance.now();
  await page.reload();
  await final.waitFor();
  report('reload', seconds(), 's', 'at most 5');
  const { usage = 0 } = await page.evaluate(() => navigator.storage.estimate());
  report('storage for each message', usage / messages / 1_000, 'kB', 'at most 2');
} finally {
  await launcher.close();
  await ada.close();
  await pages.close();
  proxy.close();
}
