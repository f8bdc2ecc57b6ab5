/**
 * Measures the memory and processor time of all processes of an app at rest, and its traffic with mailbox relays. It reads
 * them from Linux and `ss`, a minute after the app's start. `npx node e2e/app/idle-usage.ts [--groups 10] [--settle 60]
 * [--seconds 120] [--alone] [--no-mailbox]` (after `npm run build`). A headless peer is up in each group, and has switched
 * its mailbox on with three test relays. An app that is `--alone` has neither.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { readOptions, wholeNumber } from '../../scripts/lib/options.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { Cluster } from '../processes/cluster.ts';
import { processorMsOf, withDescendants } from '../usage.ts';
import { type AppDriver, AppLauncher, WINDOW_TIMEOUT_MS } from './electron-app.ts';

/** Resource usage of one process. */
interface Use {
  readonly name: string;
  /** Private memory plus a proportional share of shared memory, MB. */
  readonly megabytes: number;
  /** Share of one core, percent. */
  readonly percent: number;
}

const RELAYS = 3;
/** The headers of IPv6 and TCP, and those of a TLS record, which the test relay lacks. */
const SEGMENT_BYTES = 72 + 22;
const DAY_MS = 86_400_000;

const { values } = readOptions({
  options: {
    groups: { type: 'string', default: '10' },
    seconds: { type: 'string', default: '120' },
    settle: { type: 'string', default: '60' },
    'no-mailbox': { type: 'boolean', default: false },
    alone: { type: 'boolean', default: false },
  },
});
const groups = wholeNumber('groups', values.groups);
const seconds = wholeNumber('seconds', values.seconds);
const settleMs = wholeNumber('settle', values.settle) * 1_000;

const relayCount = values.alone || values['no-mailbox'] ? 0 : RELAYS;
const relays = await Promise.all(Array.from({ length: relayCount }, () => startTestRelay()));
const mailbox = relays.flatMap(({ url }) => ['--mailbox', url]);
const desk = new AppLauncher();
const clusters: Cluster[] = [];
try {
  const first = await desk.open({ args: mailbox });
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
  for (const relay of relays) await relay.close();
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
      else await lockstep.joinGroup({ ...form, seed: '', inviteLink: link, code: '' });
    },
    [self, invite] as const,
  );
  await app.untilOpen();
}

async function inviteOfAnother(): Promise<string> {
  const cluster = new Cluster(mailbox);
  clusters.push(cluster);
  const peer = await cluster.startPeer(1);
  return peer.invite();
}

/** Starts the app without a debugger, and returns the pid of its main process once it has settled. */
async function startAgain(data: string): Promise<number> {
  const settled = wait(settleMs);
  const app = await desk.openDetached(await freePort(), mailbox, {}, data);
  // Electron 33 cannot stop the caret from blinking (renderer/idle-caret.ts), so blur the field.
  const leaveField = (): Promise<boolean> =>
    app.onPage(false, async (page) => {
      await page.locator('textarea:focus').blur();
      return true;
    });
  const end = performance.now() + WINDOW_TIMEOUT_MS;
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
  const [sockets, connections] = [relaySocketsOf(main), connectionsSoFar()];
  await wait(seconds * 1_000);
  const ms = performance.now() - begun;
  if (relays.length > 0) {
    if (sockets.count === 0) throw new Error('The app is connected to no relay.');
    const perDay = ((relaySocketsOf(main).bytes - sockets.bytes) / ms) * DAY_MS;
    console.log(
      `relays       ${sockets.count} connections, ${connectionsSoFar() - connections} new ones`,
    );
    console.log(
      `             ${(sockets.bytes / 1e3).toFixed(0)} kB at the start, then ${(perDay / 1e6).toFixed(2)} MB a day`,
    );
  }
  return pids.map((pid, at) => ({
    name: /--type=([\w-]+)/.exec(factOf(pid, 'cmdline'))?.[1] ?? 'main',
    megabytes: Number(/^Pss:\s+(\d+)/m.exec(factOf(pid, 'smaps_rollup'))?.[1]) / 1024,
    percent: ((processorMsOf(pid) - (before[at] ?? 0)) / ms) * 100,
  }));
}

function connectionsSoFar(): number {
  return relays.reduce((sum, { counters }) => sum + counters.connections, 0);
}

/** The open connections of a process to the relays, and their traffic in both directions. */
function relaySocketsOf(pid: number): { readonly count: number; readonly bytes: number } {
  const sockets = relays
    .flatMap(({ url }) =>
      execFileSync('ss', ['-HOtinp', 'dst', new URL(url).host], { encoding: 'utf8' }).split('\n'),
    )
    .filter((line) => line.includes(`pid=${pid},`));
  const total = (name: string): number =>
    sockets.reduce(
      (sum, line) => sum + Number(new RegExp(` ${name}:(\\d+)`).exec(line)?.[1] ?? 0),
      0,
    );
  const segments = total('segs_in') + total('segs_out');
  return {
    count: sockets.length,
    bytes: total('bytes_sent') + total('bytes_received') + segments * SEGMENT_BYTES,
  };
}

function factOf(pid: number, name: string): string {
  return readFileSync(`/proc/${pid}/${name}`, 'utf8');
}

function report({ megabytes, name, percent }: Use): void {
  const memory = `${megabytes.toFixed(0)} MB`.padStart(8);
  console.log(`${name.padEnd(12)} ${memory}  ${percent.toFixed(2)} % of a core`);
}
