/**
 * `npx node bench/features/commands.ts`: what each JSON command that can be repeated costs, with 200 and with 2,000 at once at a follower, until all
 * are final there. The group has two peers, topics, an announcement topic and a series, and keeps what earlier rows have written. The cost is the processor time of
 * all threads of that follower, so other load hardly changes it. Linux only.
 *
 * Options: --match PATTERN takes the rows whose name matches, --checkout ../other measures another built checkout, --many N replaces 2,000.
 */
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Cluster } from '../../e2e/processes/cluster.ts';
import type { PeerProcess } from '../../e2e/processes/peer-process.ts';
import { root } from '../../scripts/lib/paths.mjs';
import { DAY_MS } from '../../shared/util/durations.ts';
import { readBenchOptions } from '../options.ts';
import '../set-up.ts';

const FEW = 200;
const WAIT_MS = 300_000;

const options = readBenchOptions({ counts: { many: 2_000 }, texts: ['checkout', 'match'] });
const program = join(resolve(options.checkout ?? root), 'dist', 'main', 'cli.js');

/** The day of the weekly series' date `n`, from 0. */
const dayOf = (n: number): string =>
  new Date(Date.now() + (n + 1) * 7 * DAY_MS).toISOString().slice(0, 10);

const TARGETS = {
  text: { cmd: 'send', text: 'See https://example.org', topic: 'Trip' },
  poll: { cmd: 'list', text: 'When?', options: ['Now', 'Later'], topic: 'Trip' },
  event: { cmd: 'list', text: 'Regatta', start: `${dayOf(0)}T18:00Z` },
  series: {
    cmd: 'list',
    text: 'Training',
    start: `${dayOf(0)}T18:00Z`,
    every: 'week',
    zone: 'UTC',
  },
};

interface Place {
  /** Counts the commands from 0. */
  readonly n: number;
  readonly count: number;
  readonly message: string | undefined;
  readonly file: string;
  readonly member: string;
}

interface Row {
  readonly make: (place: Place) => Readonly<Record<string, unknown>> & { readonly cmd: string };
  readonly note?: string;
  /** What the commands name: all of them `one` message, or `each` another. Without `spread` both are measured. */
  readonly target?: keyof typeof TARGETS;
  readonly spread?: 'one' | 'each';
  /** The later rows use its messages as their targets. */
  readonly makes?: keyof typeof TARGETS;
  readonly isByAdmin?: true;
}

const on = (n: number): boolean => n % 2 === 0;
const row = (make: Row['make'], more: Omit<Row, 'make'> = {}): Row => ({ make, ...more });

const [text, poll, event, series] = [
  { target: 'text' },
  { target: 'poll' },
  { target: 'event' },
  { target: 'series' },
] as const;

const ROWS: readonly Row[] = [
  row(({ n }) => ({ cmd: 'send', text: `Text ${n}` })),
  row(() => ({ cmd: 'send', text: 'Hi', topic: 'Trip' }), { note: 'topic' }),
  row(({ file }) => ({ cmd: 'send', file }), { note: 'file' }),
  row(({ message }) => ({ cmd: 'send', text: 'Yes', re: message }), { ...text, note: 're' }),
  row(({ message }) => ({ cmd: 'send', text: 'Yes', re: message, threadOnly: true }), {
    ...text,
    note: 'threadOnly',
  }),
  row(() => TARGETS.poll, { makes: 'poll' }),
  row(() => TARGETS.series, { note: 'series', makes: 'series' }),
  row(({ message, n }) => ({ cmd: 'edit', message, text: `Step ${n}` }), text),
  row(({ message, n }) => ({ cmd: 'edit', message, text: `Step ${n}` }), series),
  row(({ message, n }) => ({ cmd: 'react', message, emoji: '👍', on: on(n) }), text),
  row(
    ({ message }) => ({ cmd: 'preview', message, address: 'https://example.org', title: 'A' }),
    text,
  ),
  row(({ message, n }) => ({ cmd: 'move', message, topic: on(n) ? 'Lake' : 'Trip' }), text),
  row(({ message, n }) => ({ cmd: 'hide', message, on: on(n) }), { ...text, isByAdmin: true }),
  row(({ message }) => ({ cmd: 'delete', message }), { ...text, spread: 'each' }),
  row(({ message }) => ({ cmd: 'delete', message }), { ...text, spread: 'each', isByAdmin: true }),
  row(({ message, n }) => ({ cmd: 'pin', message, on: on(n) }), { ...text, spread: 'one' }),
  row(({ message, n }) => ({ cmd: 'pick', message, option: 1 + (n % 2) }), poll),
  row(({ message, n }) => ({ cmd: 'pick', message, date: dayOf(n >> 1), on: on(n) }), series),
  row(({ message, n }) => ({ cmd: 'pick-every-time', message, on: on(n) }), series),
  row(({ message }) => ({ cmd: 'add-option', message, label: 'Never' }), {
    ...poll,
    spread: 'each',
  }),
  row(({ message }) => ({ cmd: 'close-list', message }), poll),
  row(({ message }) => ({ cmd: 'result', message }), poll),
  row(({ message, n }) => ({ cmd: 'move-event', message, start: `${dayOf(n)}T19:00Z` }), event),
  row(
    ({ message, n }) => ({
      cmd: 'move-event',
      message,
      date: dayOf(n),
      start: `${dayOf(n)}T19:00Z`,
    }),
    { ...series, spread: 'one' },
  ),
  row(({ message, n }) => ({ cmd: 'cancel-event', message, date: dayOf(n) }), series),
  row(({ count, message, n }) => ({ cmd: 'end-series', message, date: dayOf(count - n) }), series),
  row(({ n }) => ({
    cmd: 'rename-topic',
    topic: on(n) ? 'Trip' : 'Tour',
    name: on(n) ? 'Tour' : 'Trip',
  })),
  row(({ n }) => ({ cmd: 'close-topic', topic: 'Trip', on: on(n) })),
  row(() => ({ cmd: 'announce-topic', topic: 'News' }), { isByAdmin: true }),
  row(({ n }) => ({ cmd: 'name-self', name: `Ben ${n}` })),
  row(({ n }) => ({ cmd: 'name-group', name: `Club ${n}` })),
  row(({ n }) => ({ cmd: 'description', text: `Version ${n}` })),
  row(() => ({ cmd: 'picture', file: null })),
  row(() => ({ cmd: 'group-picture', file: null })),
  row(({ n }) => ({ cmd: 'restrict-info', on: on(n) }), { isByAdmin: true }),
  row(({ n }) => ({ cmd: 'restrict-invites', on: on(n) }), { isByAdmin: true }),
  row(({ n }) => ({ cmd: 'disappear', seconds: on(n) ? 604_800 : 0 }), { isByAdmin: true }),
  row(({ member, n }) => ({ cmd: 'admin', member, on: on(n) }), { isByAdmin: true }),
  row(() => ({ cmd: 'invite' }), { isByAdmin: true }),
  row(() => ({ cmd: 'link-device' }), { isByAdmin: true }),
  row(() => ({ cmd: 'history', limit: 10 })),
];

let refs = 0;

/** Writes the commands at once. Resolves with their messages once all are answered, and nothing is pending. */
async function run(peer: PeerProcess, commands: readonly object[]): Promise<readonly string[]> {
  const first = refs;
  const answers: Record<string, unknown>[] = [];
  let read = peer.events.length;
  peer.send(...commands.map((command) => ({ ...command, ref: refs++ })));
  const areAnswered = (): boolean => {
    for (const answer of peer.events.slice(read)) if ('ref' in answer) answers.push(answer);
    read = peer.events.length;
    return answers.length === commands.length;
  };
  await peer.until('the answers', areAnswered, WAIT_MS);
  const refusal = answers.find((answer) => answer['event'] === 'error');
  if (refusal !== undefined) throw new Error(JSON.stringify(refusal));
  await peer.statusWhere('all are final', ({ pending }) => pending === 0, WAIT_MS);
  return commands.map((_, n) => peer.accepted.get(first + n) ?? '');
}

/** Prints the microseconds for one command of each row. All rows run among few and then among many. */
async function measure(rows: readonly Row[], isByAdmin: boolean): Promise<void> {
  if (rows.length === 0) return;
  const cluster = new Cluster();
  try {
    // The founder is the admin, and the higher id leads.
    const admin = await cluster.startPeer(isByAdmin ? 1 : 2, [], { program });
    const member = await cluster.startPeer(isByAdmin ? 2 : 1, [], { program });
    await cluster.settled();
    await run(member, [TARGETS.text, { ...TARGETS.text, topic: 'Lake' }, TARGETS.series]);
    await run(admin, [{ cmd: 'announce-topic', topic: 'News' }]);
    const file = join(cluster.home, 'report.txt');
    writeFileSync(file, 'figures');
    const { key } = await member.event('ready');
    const peer = cluster.peer(1);
    const fewCosts = new Map<Row, number>();
    for (const count of [FEW, options.many]) {
      const shared = new Map<Row['target'], readonly string[]>();
      const targetsOf = async ({ spread, target }: Row): Promise<readonly string[]> => {
        if (target === undefined) return [];
        if (spread === 'one') return run(member, [TARGETS[target]]);
        const commands = Array.from({ length: count }, () => TARGETS[target]);
        const messages = shared.get(target) ?? (await run(member, commands));
        shared.set(target, messages);
        return messages;
      };
      for (const one of rows) {
        const messages = await targetsOf(one);
        await cluster.settled(WAIT_MS);
        const commands = Array.from({ length: count }, (_, n) =>
          one.make({ n, count, message: messages[n % messages.length], file, member: key }),
        );
        const before = peer.processorMs;
        const made = await run(peer, commands);
        const cost = (1_000 * (peer.processorMs - before)) / count;
        if (one.makes !== undefined) shared.set(one.makes, made);
        const few = fewCosts.get(one);
        if (few === undefined) fewCosts.set(one, cost);
        else print(nameOf(one), [few.toFixed(0), cost.toFixed(0), (cost / few).toFixed(1)]);
      }
    }
  } finally {
    await cluster.close();
  }
}

function nameOf({ isByAdmin, make, note, spread, target }: Row): string {
  const { cmd } = make({ n: 0, count: 1, message: '', file: '', member: '' });
  const details = [note, target && `${spread} ${target}`, isByAdmin && 'admin'];
  return [cmd, ...details.filter(Boolean)].join(', ');
}

function print(name: string, cells: readonly (number | string)[]): void {
  console.log(name.padEnd(36) + cells.map((cell) => String(cell).padStart(9)).join(''));
}

print('µs for one command, among', [FEW, options.many, 'growth']);
const selected = ROWS.flatMap((one): readonly Row[] =>
  one.target === undefined || one.spread !== undefined
    ? [one]
    : (['one', 'each'] as const).map((spread) => ({ ...one, spread })),
).filter((one) => new RegExp(options.match ?? '').test(nameOf(one)));
// Three groups at once, since a command that waits for the disk leaves the processor idle.
const laneOf = ({ isByAdmin, makes, target }: Row): number =>
  isByAdmin ? 0 : (makes ?? target) === 'series' ? 1 : 2;
await Promise.all(
  [0, 1, 2].map((lane) =>
    measure(
      selected.filter((one) => laneOf(one) === lane),
      lane === 0,
    ),
  ),
);
