/**
 * `npm run bench -- --room NAME,NAME` or `--room all`: the rooms of room.ts, each as a table of medians in Markdown. Needs Linux,
 * `unshare`, `ip` and `tc`.
 *
 * --sides LIST   who takes turns; `this` by default. A side is `this`, the dist/main/cli.js of another build, or `etcd`.
 *                Options of the peers may follow: `--sides "this,this --heartbeat-ms 2000,etcd"`
 * --turns N      measurements of each side
 * --limit N, --rest N   seconds: the time limit of a phase, and the pause before it
 * --peers N, --mbit N, --texts N, --bytes N   replace the room's own
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { oneOf, wholeNumber } from '../../scripts/lib/options.mjs';
import { say } from '../../scripts/lib/terminal.mjs';
import { findInstalled } from '../beside/series.ts';
import { markdownTable } from '../beside/markdown-table.ts';
import { percentilesOf } from '../measure.ts';
import { type PhaseResult, type Room, ROOMS, type Side, type Visit } from './room.ts';

export const ROOM_OPTIONS = [
  'room',
  'sides',
  'turns',
  'limit',
  'rest',
  'peers',
  'mbit',
  'texts',
  'bytes',
] as const;

type Options = Partial<Record<(typeof ROOM_OPTIONS)[number] | 'beside', string>>;

interface Column {
  readonly title: string;
  /** Of all turns. */
  readonly results: PhaseResult[];
}

const NAMES = Object.keys(ROOMS) as readonly (keyof typeof ROOMS)[];

export async function measureRooms(options: Options): Promise<void> {
  const { beside, room: chosen = 'all', sides: list = 'this' } = options;
  const numberOf = (name: keyof Options, usual: number, min: number): number =>
    wholeNumber(name, options[name] ?? String(usual), { min });
  const names =
    chosen === 'all' ? NAMES : chosen.split(',').map((name) => oneOf('room', name, NAMES));
  const titles = [
    ...list.split(','),
    ...(beside === undefined ? [] : [oneOf('beside', beside, ['etcd'])]),
  ];
  const sides = titles.map((title) => ({ title, side: parseSide(title) }));
  const turns = numberOf('turns', 1, 1);
  const times = {
    limitMs: numberOf('limit', 150, 1) * 1_000,
    restMs: numberOf('rest', 2, 0) * 1_000,
  };
  for (const name of names) {
    const { bytes, mbit, peers, texts, upTo } = ROOMS[name];
    const room = {
      upTo,
      peers: numberOf('peers', peers, 3),
      mbit: numberOf('mbit', mbit, 0),
      texts: numberOf('texts', texts, 0),
      bytes: numberOf('bytes', bytes, 1),
    };
    const columns = sides
      .filter(({ side }) => side.kind !== 'etcd' || upTo !== 'catch-up')
      .map(({ side, title }) => ({ side, title, results: [] as PhaseResult[] }));
    for (let turn = 1; turn <= turns; turn++) {
      for (const { results, side, title } of turn % 2 === 1 ? columns : columns.toReversed()) {
        say(`${name}, turn ${turn} of ${turns}: ${title}`);
        results.push(...(await runVisit({ room, side, ...times })));
      }
    }
    console.log(`\n${tableOf(room, columns)}`);
  }
}

function parseSide(title: string): Side {
  if (title === 'etcd') return { kind: 'etcd', program: findInstalled('etcd').path };
  const [name = '', ...args] = title.trim().split(/\s+/);
  if (name === 'this') return { kind: 'lockstep', build: {}, args };
  if (!existsSync(name)) {
    console.error('--sides takes this, etcd, or the dist/main/cli.js of another build.');
    process.exit(2);
  }
  return { kind: 'lockstep', build: { program: resolve(name) }, args };
}

/** After a failure, such as two orders, the series goes on, and ends with exit code 1. */
async function runVisit(visit: Visit): Promise<readonly PhaseResult[]> {
  const program = fileURLToPath(new URL('visit.ts', import.meta.url));
  const asRoot = process.getuid?.() === 0 ? [] : ['--map-root-user'];
  const child = spawn(
    'unshare',
    ['--net', ...asRoot, process.execPath, program, JSON.stringify(visit)],
    {
      // Debian keeps `tc` in /usr/sbin, which only root has in its PATH.
      env: { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin` },
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  const results: PhaseResult[] = [];
  createInterface(child.stdout).on('line', (line) => {
    const result = JSON.parse(line) as PhaseResult;
    const figures = Object.entries(result.figures).map(([name, n]) => `${formatted(n)} ${name}`);
    say(
      `  ${result.phase.padEnd(9)}${result.hasEnded ? '' : 'NOT DONE after '}${figures.join(', ')}`,
    );
    results.push(result);
  });
  await once(child, 'close');
  if (child.exitCode !== 0) process.exitCode = 1;
  return results;
}

function tableOf({ bytes, mbit, peers, texts }: Room, columns: readonly Column[]): string {
  const rows = new Map<string, readonly string[]>();
  for (const { figures, phase } of columns.flatMap(({ results }) => results)) {
    for (const name of Object.keys(figures))
      rows.set(
        `${phase}, ${name}`,
        columns.map((column) => cellOf(column, phase, name)),
      );
  }
  const rate = mbit === 0 ? 'unlimited' : `${mbit} Mbit/s`;
  const load = texts === 0 ? '' : `, ${formatted(texts)} texts of ${formatted(bytes)} bytes`;
  return markdownTable(
    [`${peers} peers, ${rate}${load}`, ...columns.map(({ title }) => title)],
    [...rows].map(([row, cells]) => [row, ...cells]),
  );
}

function cellOf({ results }: Column, phase: string, name: string): string {
  const turns = results.filter((result) => result.phase === phase);
  const sample = turns.flatMap(({ figures }) => figures[name] ?? []);
  if (sample.length === 0) return '';
  const unfinished = turns.filter(({ hasEnded }) => !hasEnded).length;
  const note = unfinished === 0 ? '' : ` (${unfinished} of ${turns.length} not done)`;
  return formatted(percentilesOf(sample).p50) + note;
}

function formatted(value: number): string {
  return value.toLocaleString('en', { maximumFractionDigits: value < 100 ? 2 : 0 });
}
