/** Rounds of Send and close, in a page whose worker is busy. The long suite makes a few, and send-and-close-trial.ts many. */
import type { Page } from '@playwright/test';
import { expect } from 'vitest';
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import { finalTexts } from './browser-peer.ts';
import type { AppLauncher } from './electron-app.ts';
import type { WebKit } from './webkit.ts';

declare const lockstep: LockstepBridge;

const DELAYS_MS = [0, 200, 50, 0, 100, 20, 150];
/** The worker's other work at the tap, in turns. Without any, the page may close between the write and its answer. */
const BUSY_MS = [500, 100, 0];

interface Tab {
  /** Closes the page, and opens this one. */
  readonly open: (url: string) => Promise<void>;
  readonly type: (text: string) => Promise<void>;
  readonly evaluate: <Arg, Value>(work: (arg: Arg) => Value, arg: Arg) => Promise<Awaited<Value>>;
}

export function chromiumTab(openTab: (url: string) => Promise<Page>): Tab {
  let page: Page;
  return {
    async open(url) {
      await page?.close();
      page = await openTab(url);
      await page.waitForLoadState();
    },
    type: (text) => page.getByRole('textbox', { name: t.composer.field }).pressSequentially(text),
    evaluate: (work, arg) => page.evaluate(work, arg),
  };
}

export function webKitTab(webKit: WebKit): Tab {
  return {
    open: (url) => webKit.go(url),
    type: (text) => webKit.type('//textarea', text),
    evaluate: (work, arg) => webKit.evaluate(work, arg),
  };
}

/** Runs in the page. After the delay its worker ends as if the page had closed, since the driver takes its time to close it. */
async function tapSend({ busyMs, delayMs }): Promise<void> {
  const { selected: group } = await lockstep.getApp({});
  const ask = () => lockstep.getSnapshot({ group });
  const begun = performance.now();
  await Promise.all(Array.from({ length: 50 }, ask));
  const count = Math.min(10_000, (50 * busyMs) / (performance.now() - begun));
  for (let asked = 0; asked < count; asked++) void ask();
  document.querySelector<HTMLElement>('.composer [type=submit]').click();
  await (delayMs === 0 || new Promise((resolve) => setTimeout(resolve, delayMs)));
  dispatchEvent(new PageTransitionEvent('pagehide', { persisted: true }));
}

/** Ada is another member of the page's group. Returns in how many rounds the page has left its tap unanswered. */
export async function sendAndClose(
  launcher: AppLauncher,
  tab: Tab,
  { ada: member, origin }: { readonly ada: Peer; readonly origin: string },
  rounds: number,
): Promise<number> {
  // The browser's own styles for a picture break the policy, and a page may close while it connects.
  launcher.console.provokes(/icon-256\.png|style-src|WebSocket is closed before/);
  const before = await finalTexts(member);
  const texts: string[] = [];
  const journal = () =>
    tab.evaluate(() => Object.keys(localStorage).filter((key) => key.includes(' taps ')), null);
  const draft = (where: 'field' | 'worker') =>
    tab.evaluate(async (of) => {
      const { selected: group } = await lockstep.getApp({});
      if (of === 'field') return document.querySelector('textarea')?.value;
      return (await lockstep.getSnapshot({ group })).draft;
    }, where);
  let unanswered = 0;
  await tab.open(origin);
  for (let round = 0; round < rounds; round++) {
    const text = `Meet me at gate ${round + 1} at noon`;
    texts.push(text);
    await expect.poll(() => draft('field')).toBe('');
    // The stored draft is a prefix of the text.
    await tab.type(text.slice(0, 10));
    await expect.poll(() => draft('worker')).toBe(text.slice(0, 10));
    await tab.type(text.slice(10));
    const [busyMs, delayMs] = [BUSY_MS, DELAYS_MS].map((list) => list[round % list.length]);
    await tab.evaluate(tapSend, { busyMs, delayMs });
    await tab.open(`${origin}/icon-256.png`);
    unanswered += (await journal()).length;
    await tab.open(origin);
    await expect.poll(() => finalTexts(member)).toEqual([...before, ...texts]);
    await expect.poll(journal).toEqual([]);
    await expect.poll(() => draft('worker')).toBe('');
  }
  // A repetition of the last text would precede this one.
  await tab.type('The end');
  await tab.evaluate(
    () => document.querySelector<HTMLElement>('.composer [type=submit]').click(),
    null,
  );
  await expect.poll(() => finalTexts(member)).toEqual([...before, ...texts, 'The end']);
  return unanswered;
}
