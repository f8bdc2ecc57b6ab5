/**
 * Compares the apps of two built checkouts: `npx node bench/compare-window.ts --with ../other`. Each gets a long history
 * from its own generator, and the measurements alternate. Processor time is that of all processes, on Linux.
 *
 * Options: --pairs N, --messages N, --changes N, --only disk, start, scroll or changes, --data FOLDER keeps the histories.
 */
import './set-up.ts';
import { existsSync, mkdirSync, mkdtempSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type AppDriver, AppLauncher } from '../e2e/app/electron-app.ts';
import { freePort } from '../e2e/free-port.ts';
import { lastOf, type makeAppData } from '../e2e/long-history.ts';
import { PeerProcess } from '../e2e/processes/peer-process.ts';
import { processorMsOfAll, untilIdle } from '../e2e/usage.ts';
import { DATABASE_FILE } from '../main/peer/storage/file-names.ts';
import { removeView, VIEW_FILE } from '../main/view/view-file.ts';
import { root } from '../scripts/lib/paths.mjs';
import { type Figures, inTurns, printHeading } from './in-turns.ts';
import { countFinals, timeOf } from './measure.ts';
import { FLING_PIXELS, lateShareOf, scrollUp } from './scrolling.ts';
import { readBenchOptions } from './options.ts';

const { changes, messages, pairs, selected, ...values } = readBenchOptions({
  counts: { pairs: 9, messages: 100_000, changes: 20_000 },
  texts: ['with', 'data'],
  parts: ['disk', 'start', 'scroll', 'changes'],
});
if (values.with === undefined || !existsSync(join(values.with, 'dist', 'main', 'index.js'))) {
  console.error('--with takes the folder of another checkout that is built.');
  process.exit(2);
}

interface Side {
  readonly checkout: string;
  /** The app's data root, and the folder of its one group. */
  readonly data: string;
  readonly group: string;
}

const launcher = new AppLauncher();

/** Generates the history, and lets the app build its view. */
async function prepare(name: string, checkout: string): Promise<Side> {
  const data = join(values.data ?? launcher.folder, `${name}-${messages}`);
  const side = { checkout, data, group: join(data, 'groups', 'long') };
  if (!existsSync(data)) {
    mkdirSync(data, { recursive: true });
    const generator = pathToFileURL(join(checkout, 'e2e', 'long-history.ts')).href;
    const theirs = (await import(generator)) as { makeAppData: typeof makeAppData };
    await (await theirs.makeAppData(data, messages, await freePort())).close();
  }
  await withApp(side, (app) => untilIdle(app.pid));
  return side;
}

/** Starts the app, waits until it shows the newest message, runs `work`, and ends the app. */
async function withApp<T>(
  { checkout, data }: Side,
  work: (app: AppDriver) => Promise<T>,
): Promise<T> {
  const app = await launcher.open({ checkout, data });
  // Such a history ends with the election of a leader. A locator would poll, in steps of up to 500 ms.
  const newest = `[role="log"] [data-seq="${lastOf(messages) - 1}"]`;
  await app.page.waitForFunction((row) => document.querySelector(row) !== null, newest);
  const result = await work(app);
  await app.terminate();
  return result;
}

async function disk({ group }: Side): Promise<Figures> {
  const [log = 0, view = 0] = [DATABASE_FILE, VIEW_FILE].map(
    (name) => statSync(join(group, name)).size / messages,
  );
  return { 'bytes for each message: log': log, view, together: log + view };
}

async function start(side: Side): Promise<Figures> {
  const begun = performance.now();
  return withApp(side, async (app) => ({
    'start → newest on screen, ms': performance.now() - begun,
    'processor ms until then': processorMsOfAll(app.pid),
  }));
}

/** Scrolls as soon as the newest message is on screen. */
async function scroll(side: Side, when: string): Promise<Figures> {
  return withApp(side, async (app) => {
    const before = processorMsOfAll(app.pid);
    const gaps = await scrollUp(app, FLING_PIXELS);
    const usedMs = processorMsOfAll(app.pid) - before;
    const passed = lastOf(messages) - (await app.conversation.evaluate(firstSeqInView));
    return {
      [`${when}: late frames, %`]: lateShareOf(gaps),
      [`${when}: processor ms for each frame`]: usedMs / gaps.length,
      [`${when}: for each entry passed`]: usedMs / passed,
    };
  });
}

/** Runs in the renderer. */
function firstSeqInView(list: HTMLElement): number {
  const { top } = list.getBoundingClientRect();
  const rows = [...list.querySelectorAll<HTMLElement>('[data-seq]')];
  return Number(rows.find((row) => row.getBoundingClientRect().bottom > top)?.dataset['seq']);
}

/** A program edits one message and reacts to it, alternately, while the app leads their group and shows the message. */
async function changeOneMessage(checkout: string): Promise<Figures> {
  const [home, port] = [mkdtempSync(join(launcher.folder, 'program-')), await freePort()];
  const peer = new PeerProcess({
    home,
    env: await launcher.environment(),
    program: join(checkout, 'dist', 'main', 'cli.js'),
    args: ['--json', '--data', join(home, 'data'), '--id', '1', '--port', String(port)],
  });
  launcher.onClose(async () => void (await peer.kill()));
  const message = await peer.say({ cmd: 'send', text: 'first' });
  const joining = ['--id', '2', '--host', '127.0.0.1', '--seed', `1:127.0.0.1:${port}`];
  const app = await launcher.open({
    checkout,
    args: [...joining, '--port', String(await freePort())],
  });
  await peer.statusWhere('the app leads', ({ established, leader }) => established && leader === 2);
  await untilIdle(app.pid);
  const [appBefore, peerBefore] = [processorMsOfAll(app.pid), peer.processorMs];
  const final = Promise.withResolvers<void>();
  let left = changes;
  countFinals(peer, (count) => (left -= count) <= 0 && final.resolve());
  const finalMs = await timeOf(() => {
    for (let n = 0; n < changes; n += 2) {
      const reaction = { cmd: 'react', message, emoji: '👍', on: n % 4 === 0 };
      peer.send({ cmd: 'edit', message, text: `version ${n}` }, reaction);
    }
    return final.promise;
  });
  const figures = {
    'changes of one message: all final, ms': finalMs,
    'processor ms until then: the app': processorMsOfAll(app.pid) - appBefore,
    'the program': peer.processorMs - peerBefore,
  };
  await Promise.all([app.kill(), peer.kill()]);
  return figures;
}

async function compareHistories(other: string): Promise<void> {
  const sides = [await prepare('other', other), await prepare('this', root)] as const;
  if (selected('disk')) await inTurns(sides, 1, disk);
  if (selected('start')) await inTurns(sides, pairs, start);
  if (selected('scroll')) {
    await inTurns(sides, pairs, (side) => scroll(side, 'after a start'));
    await inTurns(sides, pairs, (side) => {
      removeView(side.group);
      return scroll(side, 'while the view is built');
    });
  }
}

try {
  const other = resolve(values.with);
  printHeading(pairs);
  if (selected('disk') || selected('start') || selected('scroll')) await compareHistories(other);
  if (selected('changes')) await inTurns([other, root], pairs, changeOneMessage);
} finally {
  await launcher.close();
}
