/**
 * `npx node bench/features/run.ts`: what tables, formulas, threads and the like cost the renderer's main thread, at a small and a large size,
 * in the app and in a phone's page that is throttled four times. The tasks' times are CPU times from a trace.
 *
 * Options: --only app or page, --match TEXT takes the features with this in their name, --checkout ../other measures another built checkout.
 */
import '../set-up.ts';
import type { CDPSession } from '@playwright/test';
import { join, resolve } from 'node:path';
import { type AppDriver, AppLauncher } from '../../e2e/app/electron-app.ts';
import { Phone } from '../../e2e/app/phone.ts';
import { joinAsAda } from '../../e2e/app/window-peers.ts';
import { freePort } from '../../e2e/free-port.ts';
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { SILENT } from '../../main/peer/testing/peers.ts';
import { PageHost } from '../../main/platform/pages/page-host.ts';
import { root } from '../../scripts/lib/paths.mjs';
import { FEATURES } from './cases.ts';
import { inviteLinkOf, startPeer } from '../local-peer.ts';
import { readBenchOptions } from '../options.ts';

const WAIT_MAX_MS = 120_000;

const {
  match = '',
  selected,
  ...values
} = readBenchOptions({
  texts: ['checkout', 'match'],
  parts: ['app', 'page'],
});
const checkout = resolve(values.checkout ?? root);
const launcher = new AppLauncher();

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** CPU time, microseconds. */
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/** The CPU milliseconds of each task on the renderer's main thread, until the frame after `work`. */
async function tasksDuring(
  { page }: AppDriver,
  session: CDPSession,
  work: () => Promise<unknown>,
): Promise<readonly number[]> {
  const parts: TraceEvent[][] = [];
  const collect = ({ value }: { value: unknown }): void => void parts.push(value as TraceEvent[]);
  session.on('Tracing.dataCollected', collect);
  await session.send('Tracing.start', { traceConfig: { includedCategories: ['toplevel'] } });
  await work();
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
  const ended = new Promise((done) => session.once('Tracing.tracingComplete', done));
  await session.send('Tracing.end');
  await ended;
  session.off('Tracing.dataCollected', collect);
  const events = parts.flat();
  const threads = events.filter(({ args }) => args?.name === 'CrRendererMain');
  return events
    .filter(({ name }) => name === 'ThreadControllerImpl::RunTask')
    .filter(({ pid, tid }) => threads.some((main) => main.pid === pid && main.tid === tid))
    .map(({ tdur = 0 }) => tdur / 1_000);
}

/** Runs in the renderer. It ends in the task after the first frame that has the result. */
async function msUntilShown([button = '', result = '']: readonly string[]): Promise<number> {
  const begin = performance.now();
  document.querySelector<HTMLElement>(button)?.click();
  do await new Promise(requestAnimationFrame);
  while (document.querySelector(result) === null);
  await new Promise((done) => setTimeout(done));
  return performance.now() - begin;
}

async function openApp(link: string): Promise<AppDriver> {
  const app = await launcher.open({ checkout });
  await joinAsAda(app, link);
  await app.untilOpen();
  return app;
}

async function openPage(url: string): Promise<AppDriver> {
  const phone = await Phone.open(launcher, url);
  await phone.join('Ada');
  return phone.app;
}

function printRow(what: string, cells: readonly string[]): void {
  console.log(what.padEnd(60) + cells.map((cell) => cell.padStart(14)).join(''));
}

async function measure(host: 'app' | 'page'): Promise<void> {
  const port = await freePort();
  const origin = `http://localhost:${port}`;
  const folder = join(checkout, 'dist', 'web');
  const pages = new PageHost({ folder, publicOrigin: origin, logger: SILENT });
  await pages.start({ host: '127.0.0.1', port });
  const data = join(launcher.folder, `ben-${host}`);
  const peers: Peer[] = [];
  const startGroup = async (groupName: string, at: string): Promise<Peer> => {
    const peer = await startPeer({ id: 2, name: 'Ben', groupName, data: at, pages: pages.attach });
    peers.push(peer);
    return peer;
  };
  try {
    const ben = await startGroup('Lab', data);
    const link = await inviteLinkOf(ben, 1);
    const app = await (host === 'app' ? openApp(link) : openPage(`${origin}/#${link}`));
    app.page.setDefaultTimeout(WAIT_MAX_MS);
    const session = await app.page.context().newCDPSession(app.page);
    const throttle = (rate: number) => session.send('Emulation.setCPUThrottlingRate', { rate });
    const joinGroup = async (groupName: string): Promise<Peer> => {
      const peer = await startGroup(groupName, `${data}-${peers.length}`);
      const profile = { id: null, name: 'Ada', host: '127.0.0.1', port: 0 };
      const form = { ...profile, seed: '', code: '', inviteLink: await inviteLinkOf(peer, 1) };
      await app.page.evaluate(`lockstep.joinGroup(${JSON.stringify(form)})`);
      await app.page.locator('.header-title', { hasText: groupName }).waitFor();
      await app.untilOpen();
      return peer;
    };
    printRow(`${host}, ms`, ['longest task', 'all tasks', 'until shown']);
    for (const { name, run, sizes } of FEATURES.filter((one) => one.name.includes(match))) {
      for (const size of sizes) {
        const time = async (step: string, work: () => Promise<unknown>): Promise<void> => {
          await throttle(host === 'page' ? 4 : 1);
          const tasks = await tasksDuring(app, session, work);
          await throttle(1);
          const figures = [Math.max(...tasks), tasks.reduce((a, b) => a + b)];
          printRow(
            `${size} ${name}: ${step}`,
            figures.map((ms) => ms.toFixed(0)),
          );
        };
        const timeUntilShown = async (step: string, ...selectors: string[]): Promise<void> => {
          await throttle(host === 'page' ? 4 : 1);
          const ms = await app.page.evaluate(msUntilShown, selectors);
          await throttle(1);
          printRow(`${size} ${name}: ${step}`, ['', '', ms.toFixed(0)]);
        };
        await run({ app, ben, folder: data, joinGroup, time, timeUntilShown }, size);
        await session.send('HeapProfiler.collectGarbage');
        const { usedSize } = await session.send('Runtime.getHeapUsage');
        console.log(`${size} ${name}: the heap has ${(usedSize / 1e6).toFixed(1)} MB afterwards`);
      }
    }
    await app.kill();
  } finally {
    for (const peer of peers) await peer.close();
    await pages.close();
  }
}

try {
  for (const host of ['app', 'page'] as const) if (selected(host)) await measure(host);
} finally {
  await launcher.close();
}
