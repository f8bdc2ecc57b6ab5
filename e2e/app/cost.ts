/**
 * What each further group costs an app: memory, and processor time while nobody writes. It measures the main
 * process of one and the same app with one group and with many, by what Linux counts, and prints the difference:
 * `npx node e2e/app/cost.ts [--groups 10] [--seconds 30] [--company]` (after `npm run build`). With `--company` a
 * headless peer is up in each group; else the app is alone in all of them.
 */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { readOptions, wholeNumber } from '../../scripts/lib/options.mjs';
import { Cluster } from '../processes/cluster.ts';
import { processorMsOf } from '../usage.ts';
import { type App, Desk } from './electron-app.ts';

/** What a process has used. */
interface Use {
  /** Memory that is its own, and its share of the rest, MB. */
  readonly megabytes: number;
  /** Share of one core, percent. */
  readonly percent: number;
}

/**
 * After the last group has opened, memory is still being tidied. So the measurement begins this much later,
 * milliseconds.
 */
const settleMs = 60_000;
const limitMs = 120_000;

const { values } = readOptions({
  options: {
    groups: { type: 'string', default: '10' },
    seconds: { type: 'string', default: '30' },
    company: { type: 'boolean', default: false },
  },
});
const further = wholeNumber('groups', values.groups);
const seconds = wholeNumber('seconds', values.seconds);

const desk = new Desk();
const clusters: Cluster[] = [];
try {
  const begun = await desk.open();
  await begun.page.getByRole('button', { name: 'Start a group' }).waitFor();
  await enterGroups(begun, 1);
  await begun.closeWindow();
  const one = await measure(begun.data, 1);
  const again = await desk.open({ data: begun.data });
  await again.untilOpen();
  await enterGroups(again, further);
  await again.closeWindow();
  const many = await measure(begun.data, 1 + further);
  report('1 group', one);
  report(`${1 + further} groups`, many);
  report('each further one', {
    megabytes: (many.megabytes - one.megabytes) / further,
    percent: (many.percent - one.percent) / further,
  });
} finally {
  await desk.close();
  for (const cluster of clusters) await cluster.close();
}

/** By the bridge of the page, as the first card does it. */
async function enterGroups(app: App, count: number): Promise<void> {
  for (let at = 0; at < count; at += 1) {
    const self = { id: null, name: 'Ada', host: '127.0.0.1', port: 0 };
    const invite = values.company ? await inviteOfAnother() : null;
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
}

async function inviteOfAnother(): Promise<string> {
  const cluster = new Cluster();
  clusters.push(cluster);
  const peer = await cluster.startPeer(1);
  return peer.invite();
}

async function measure(data: string, groups: number): Promise<Use> {
  const opened = (): number =>
    readFileSync(join(data, 'logs', 'lockstep.log'), 'utf8').split('"group-open"').length;
  const before = opened();
  const app = await desk.openBare(data);
  for (const end = Date.now() + limitMs; opened() < before + groups; await wait(200)) {
    if (Date.now() > end) throw new Error(`${opened() - before} of ${groups} groups are open`);
  }
  await wait(settleMs);
  const used = (): number => processorMsOf(app.pid ?? 0);
  const [from, begin] = [used(), performance.now()];
  await wait(seconds * 1_000);
  const percent = ((used() - from) / (performance.now() - begin)) * 100;
  const memory = readFileSync(`/proc/${app.pid}/smaps_rollup`, 'utf8');
  const megabytes = Number(/^Pss:\s+(\d+)/m.exec(memory)?.[1]) / 1024;
  app.kill('SIGTERM');
  await once(app, 'exit');
  return { megabytes, percent };
}

function report(what: string, { megabytes, percent }: Use): void {
  const cells = [
    what.padEnd(20),
    `${megabytes.toFixed(1)} MB`,
    `${percent.toFixed(3)} % of a core`,
  ];
  console.log(cells.join('  '));
}
