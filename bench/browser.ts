/**
 * `npx node bench/browser.ts`: the browser peer in Chromium, with a phone's size, 160 ms round trip and the page's processor
 * throttled four times. It measures the first load at 1.6 Mbit/s, *Join* and an opening until the newest message is on screen, scrolling
 * beside static copies of the rows, and the storage of a message.
 * Chromium cannot throttle a worker, so the peer runs at full speed.
 *
 * Options: --messages N, --with ../other compares with the page of another built checkout, --pairs N, --only load, join, open or scroll.
 */
import './set-up.ts';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { AppLauncher } from '../e2e/app/electron-app.ts';
import { Phone } from '../e2e/app/phone.ts';
import { freePort } from '../e2e/free-port.ts';
import { lastOf } from '../e2e/long-history.ts';
import { untilIdle } from '../e2e/usage.ts';
import { root } from '../scripts/lib/paths.mjs';
import { t } from '../shared/i18n/texts.ts';
import { PROTOCOL } from '../shared/protocol-number.ts';
import { english } from '../web/peer/i18n/en.ts';
import { type DistantHost, openDistantHost } from './page/distant-host.ts';
import { type Figures, inTurns, printHeading } from './in-turns.ts';
import { blankShareOf, FLING_PIXELS, lateShareOf, scrollUp, withStaticRows } from './scrolling.ts';
import { readBenchOptions } from './options.ts';

const LOAD_MAX_MS = 600_000;
/** Pixels per wheel event: a finger that drags. */
const DRAG_PIXELS = 40;
const SLOW_LINE_BITS_PER_SECOND = 1_600_000;

const { messages, pairs, selected, ...values } = readBenchOptions({
  counts: { messages: 100_000, pairs: 3 },
  texts: ['with'],
  parts: ['load', 'join', 'open', 'scroll'],
});
if (values.with !== undefined && !existsSync(join(values.with, 'dist', 'web', 'index.html'))) {
  console.error('--with takes the folder of another checkout that is built.');
  process.exit(2);
}
const other = pathToFileURL(resolve(values.with ?? root, 'shared', 'protocol-number.ts'));
if (((await import(other.href)) as { PROTOCOL: number }).PROTOCOL !== PROTOCOL) {
  console.error('The other page can’t join this build, since it has another protocol number.');
  process.exit(2);
}

/** A global of the page, set by {@link watchFor}. */
declare const shownAfterMs: Promise<number>;

/**
 * Runs in each new page: the time from its navigation, or from a touch, to the first frame with this text and a field to
 * type in. A locator would add its polling interval.
 */
function watchFor(text: string): void {
  let begun = 0;
  addEventListener('touchstart', ({ timeStamp }) => (begun = timeStamp), { once: true });
  const shown = new Promise<number>((done) => {
    const observer = new MutationObserver(() => {
      if (document.querySelector('[role=log]')?.textContent.includes(text) !== true) return;
      if (document.querySelector('textarea:enabled') === null) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => done(performance.now() - begun)));
    });
    observer.observe(document, { childList: true, subtree: true });
  });
  Object.assign(globalThis, { shownAfterMs: shown });
}

const launcher = new AppLauncher();
const hosts: DistantHost[] = [];

async function hostOf(checkout: string): Promise<DistantHost> {
  const data = join(launcher.folder, `host-${hosts.length}`);
  const host = await openDistantHost({ checkout, data, messages, port: await freePort() });
  hosts.push(host);
  return host;
}

/** Chromium throttles by spinning, so only the page that is being measured may be throttled. */
async function throttled<T>({ app }: Phone, work: () => Promise<T>): Promise<T> {
  const session = await app.page.context().newCDPSession(app.page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const result = await work();
  await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  return result;
}

/** Runs in the page: submits a name in the first frame that has the form, and returns the time since the navigation. */
async function joinAtOnce(): Promise<number> {
  const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  while (document.querySelector('form .start-go:enabled') === null) await frame();
  const shownAt = performance.now();
  document.querySelector('input')?.focus();
  // oxlint-disable-next-line typescript/no-deprecated -- the only way for a script to type
  document.execCommand('insertText', false, 'Ben');
  document.querySelector<HTMLElement>('form .start-go')?.click();
  return shownAt;
}

/** Counts every byte on the line, those of the service worker and of the peer's connection too. */
async function firstLoad(host: DistantHost): Promise<Figures> {
  const phone = await Phone.open(launcher, 'about:blank');
  const { page } = phone.app;
  await page.addInitScript(watchFor, host.newestText);
  const link = await host.invite();
  const before = host.downloaded();
  const kilobytes = (): number => (host.downloaded() - before) / 1_000;
  host.limitTo(SLOW_LINE_BITS_PER_SECOND);
  const figures = await throttled(phone, async () => {
    await page.goto(link, { waitUntil: 'commit', timeout: LOAD_MAX_MS });
    return {
      'link → Join can be pressed, ms': await page.evaluate(joinAtOnce),
      'until Join can be pressed, kB': kilobytes(),
      'link → first message, ms': await page.evaluate(() => shownAfterMs),
      'until the first message, kB': kilobytes(),
    };
  });
  await phone.app.kill();
  host.limitTo(Infinity);
  return figures;
}

async function joinAt(host: DistantHost): Promise<{ phone: Phone; figures: Figures }> {
  const phone = await Phone.open(launcher, 'about:blank');
  const { page } = phone.app;
  page.setDefaultTimeout(LOAD_MAX_MS);
  await page.addInitScript(watchFor, host.newestText);
  const link = await host.invite();
  return throttled(phone, async () => {
    await page.goto(link);
    await page.getByLabel(t.start.name).fill('Ben');
    await phone.tap(page.locator('form').getByRole('button', { name: t.start.invite.button }));
    const ms = await page.evaluate(() => shownAfterMs);
    return { phone, figures: { 'Join → newest on screen, ms': ms } };
  });
}

async function loadHistory({ app }: Phone, { newestText }: DistantHost): Promise<Figures> {
  if (lastOf(messages) > 100_000)
    await app.page.getByRole('button', { name: english.longHistory.load }).click();
  const begun = performance.now();
  await app.conversation.locator('[data-seq]').filter({ hasText: newestText }).waitFor();
  const seconds = (performance.now() - begun) / 1_000;
  const { usage = 0 } = await app.page.evaluate(() => navigator.storage.estimate());
  return { 'then the whole history, s': seconds, 'bytes for each message': usage / messages };
}

/** On a busy machine, a page may never look idle. */
async function rest({ app }: Phone): Promise<void> {
  await Promise.race([untilIdle(app.pid), app.page.waitForTimeout(5_000)]);
}

async function scroll(phone: Phone): Promise<Figures> {
  await rest(phone);
  const list = {
    ...(await frameTimes(phone, DRAG_PIXELS)),
    ...(await frameTimes(phone, FLING_PIXELS)),
  };
  const floor = await withStaticRows(phone.app, async () => {
    await rest(phone);
    return frameTimes(phone, DRAG_PIXELS, 'static ');
  });
  return { ...list, ...floor };
}

async function frameTimes(phone: Phone, pixels: number, prefix = ''): Promise<Figures> {
  const [gaps, blankShare] = await throttled(phone, () =>
    Promise.all([scrollUp(phone.app, pixels), prefix === '' ? blankShareOf(phone.app) : null]),
  );
  const name = `${prefix}${pixels} px a step`;
  return {
    [`${name}: late frames, %`]: lateShareOf(gaps),
    [`${name}: ms between frames`]: gaps.reduce((a, b) => a + b) / gaps.length,
    ...(blankShare !== null && { [`${name}: frames with a blank row, %`]: blankShare }),
  };
}

async function reopen(phone: Phone): Promise<Figures> {
  const { page } = phone.app;
  await rest(phone);
  return throttled(phone, async () => {
    await page.reload({ waitUntil: 'commit' });
    return { 'opening → newest on screen, ms': await page.evaluate(() => shownAfterMs) };
  });
}

function print(figures: Figures): void {
  for (const [what, value] of Object.entries(figures))
    console.log(`${what.padEnd(48)} ${value.toFixed(1).padStart(8)}`);
}

async function measure(host: DistantHost): Promise<void> {
  if (selected('load')) print(await firstLoad(host));
  if (!selected('join') && !selected('open') && !selected('scroll')) return;
  const { phone, figures } = await joinAt(host);
  print({
    ...figures,
    ...(await loadHistory(phone, host)),
    ...(await reopen(phone)),
    ...(await scroll(phone)),
  });
}

async function compare(sides: readonly [DistantHost, DistantHost]): Promise<void> {
  printHeading(pairs);
  if (selected('load')) await inTurns(sides, pairs, firstLoad);
  if (selected('join')) {
    await inTurns(sides, pairs, async (host) => {
      const { phone, figures } = await joinAt(host);
      await phone.app.kill();
      return figures;
    });
  }
  if (!selected('open') && !selected('scroll')) return;
  const member = async (host: DistantHost): Promise<Phone> => {
    const { phone } = await joinAt(host);
    await loadHistory(phone, host);
    return phone;
  };
  const phones = await Promise.all([member(sides[0]), member(sides[1])]);
  if (selected('open')) await inTurns(phones, pairs, reopen);
  if (selected('scroll')) await inTurns(phones, pairs, scroll);
}

try {
  if (values.with === undefined) await measure(await hostOf(root));
  else await compare([await hostOf(resolve(values.with)), await hostOf(root)]);
} finally {
  await launcher.close();
  for (const host of hosts) await host.close();
}
