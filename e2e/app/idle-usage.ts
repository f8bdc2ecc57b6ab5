/**
 * Measures the memory and processor time of all processes of an app at rest. It reads both from Linux, a minute after the
 * app's start. `npx node e2e/app/idle-usage.ts [--groups 10] [--seconds 120] [--alone]` (after `npm run build`). A headless peer is up in
 * each group, unless the app is `--alone`.
 */
import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { readOptions, wholeNumber } from '../../scripts/lib/options.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { Cluster } from '../processes/cluster.ts';
import { processorMsOf, withDescendants } from '../usage.ts';
import { type AppDriver, AppLauncher } from './electron-app.ts';

/** Resource usage of one process. */
interface Use {
  readonly name: string;
  /** Private memory plus a proportional share of shared memory, MB. */
  readonly megabytes: number;
  /** Share of one core, percent. */
  readonly percent: number;
}

const SETTLE_MS = 60_000;

const { values } = readOptions({
  options: {
    groups: { type: 'string', default: '10' },
    seconds: { type: 'string', default: '120' },
    alone: { type: 'boolean', default: false },
  },
});
const groups = wholeNumber('groups', values.groups);
const seconds = wholeNumber('seconds', values.seconds);

const desk = new AppLauncher();
const clusters: Cluster[] = [];
try {
  const first = await desk.open();
  await first.page.getByRole('button', { name: t.start.start.door }).waitFor();
  for (let at = 0; at < groups; at += 1) await enterGroup(first);
  await first.closeWindow();
  const uses = await measure(await startAgain(first.data));
  for (const use of uses) report(use);
  const sum = (pick: (use: Use) => number): number => uses.reduce((all, use) => all + pick(use), 0);
  report({
    name: 'all',
    megabytes: sum((use) => use.megabytes),
    percent: sum((use) => use.percent),
  });
} finally {
  await desk.close();
  for (const cluster of clusters) await cluster.close();
}

/** Uses the preload bridge, as the start card does. */
async function enterGroup(app: AppDriver): Promise<void> {
  const self = { id: null, name: 'Ada', host: '127.0.0.1', port: 0 };
  const invite = values.alone ? null : await inviteOfAnother();
  await app.page.evaluate(
    async ([form, link]) => {
      const { lockstep } = window as unknown as {
        lockstep: Record<'startGroup' | 'joinGroup', (form: object) => Promise<unknown>>;
      };
      if (link === null) await lockstep.startGroup({ ...form, groupName: 'A group' });
      else await lockstep.joinGroup({ ...form, seed: '', invite: link, code: '' });
    },
    [self, invite] as const,
  );
  await app.untilOpen();
}

async function inviteOfAnother(): Promise<string> {
  const cluster = new Cluster();
  clusters.push(cluster);
  const peer = await cluster.startPeer(1);
  return peer.invite();
}

/** Starts the app without a debugger, and returns the pid of its main process a minute later. */
async function startAgain(data: string): Promise<number> {
  const settled = wait(SETTLE_MS);
  const app = await desk.openDetached(await freePort(), [], {}, data);
  // Electron 33 cannot stop the caret from blinking (renderer/resting-caret.ts), so blur the field.
  const leaveField = (): Promise<boolean> =>
    app.onPage(false, async (page) => {
      await page.locator('textarea:focus').blur();
      return true;
    });
  const end = performance.now() + SETTLE_MS / 2;
  while (!(await leaveField())) {
    if (performance.now() > end) throw new Error('The app shows no conversation.');
    await wait(200);
  }
  await settled;
  return app.pid;
}

async function measure(main: number): Promise<readonly Use[]> {
  const pids = withDescendants(main);
  const [before, begun] = [pids.map(processorMsOf), performance.now()];
  await wait(seconds * 1_000);
  const ms = performance.now() - begun;
  return pids.map((pid, at) => ({
    name: /--type=([\w-]+)/.exec(factOf(pid, 'cmdline'))?.[1] ?? 'main',
    megabytes: Number(/^Pss:\s+(\d+)/m.exec(factOf(pid, 'smaps_rollup'))?.[1]) / 1024,
    percent: ((processorMsOf(pid) - (before[at] ?? 0)) / ms) * 100,
  }));
}

function factOf(pid: number, name: string): string {
  return readFileSync(`/proc/${pid}/${name}`, 'utf8');
}

function report({ megabytes, name, percent }: Use): void {
  const memory = `${megabytes.toFixed(0)} MB`.padStart(8);
  console.log(`${name.padEnd(12)} ${memory}  ${percent.toFixed(2)} % of a core`);
}
