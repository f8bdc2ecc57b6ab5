/**
 * `npx node bench/views.ts`: latencies of the view database for a long conversation. Generates a history (once, if
 * --data names a folder), builds its view, reopens it, searches it, exports it and verifies the export.
 * Options: --messages N, --data FOLDER.
 */
import './set-up.ts';
import { rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { verifyFile } from '../main/cli/commands/verify.ts';
import { TEXT_WRITERS } from '../main/export/formats.ts';
import { writeFileAtomically } from '../main/platform/fs/atomic-write.ts';
import { createLogger } from '../main/platform/logger.ts';
import type { LogStore } from '../main/peer/storage/log-store.ts';
import type { ExportSource } from '../main/view/export-source.ts';
import { removeView, VIEW_FILE } from '../main/view/view-file.ts';
import type { ViewUpdate } from '../main/view/view-messages.ts';
import { ViewClient, type ViewHandle } from '../main/view/view-client.ts';
import { NO_RULINGS } from '../shared/view/fold.ts';
import { NO_CLOCKS } from '../shared/view/written-at.ts';
import { GROUP_ID, lastOf, openHistory } from '../e2e/long-history.ts';
import { untilIdle } from '../e2e/usage.ts';
import { timeEach } from './measure.ts';
import { readBenchOptions } from './options.ts';
import { scratchFolder } from './scratch.ts';

/** The size of a running peer's log reads. */
const READ_BYTES = 256 * 1024;

const { data, messages } = readBenchOptions({ counts: { messages: 1_000_000 }, texts: ['data'] });
const folder = data ?? scratchFolder();
const last = lastOf(messages);

function report(what: string, value: string): void {
  console.log(`${what.padEnd(60)} ${value}`);
}

function ms(value: number): string {
  return `${value.toFixed(1)} ms`;
}

/** An open view, and the milliseconds from opening until each milestone. */
interface Opened {
  readonly view: ViewHandle;
  readonly rowCount: () => number;
  readonly until: (holds: (change: ViewUpdate) => boolean) => Promise<number>;
}

function open(views: ViewClient, store: LogStore): Opened {
  const begun = performance.now();
  const changes: { readonly change: ViewUpdate; readonly at: number }[] = [];
  let check = (): void => {};
  const view = views.open({
    folder,
    origin: GROUP_ID,
    selfPerson: '00'.repeat(32),
    wasTruncated: false,
    read: async (from) => ({
      packed: await store.readPacked({ from, to: last, bytesMax: READ_BYTES }),
      rulings: NO_RULINGS,
      clocks: NO_CLOCKS,
    }),
    onUpdate: (change) => {
      changes.push({ change, at: performance.now() - begun });
      check();
    },
    onFailed: (error) => {
      throw new Error(error.message);
    },
  });
  view.commitTo(last);
  const until = (holds: (change: ViewUpdate) => boolean): Promise<number> =>
    new Promise((resolve) => {
      check = () => {
        const found = changes.find(({ change }) => holds(change));
        if (found !== undefined) resolve(found.at);
      };
      check();
    });
  return { view, rowCount: () => changes.at(-1)?.change.rowCount ?? 0, until };
}

const endsWithNewest = ({ rows }: ViewUpdate): boolean => (rows.at(-1)?.seq ?? 0) >= last - 1;

async function timed(count: number, work: (i: number) => Promise<unknown>): Promise<string> {
  const { p50, p99 } = await timeEach(count, work);
  return `${ms(p50)} / ${ms(p99)}`;
}

const logger = createLogger({ level: 'warn' });
const begun = performance.now();
const store = await openHistory(folder, messages);
report(`log of ${messages} messages opened`, ms(performance.now() - begun));

removeView(folder);
const first = new ViewClient(logger);
const before = performance.eventLoopUtilization();
const memory = process.memoryUsage.rss();
const processor = process.cpuUsage();
const building = open(first, store);
report('no view: newest messages on screen', ms(await building.until(endsWithNewest)));
const built = await building.until(({ rowCount, seq }) => seq === last && rowCount > messages / 2);
const { utilization } = performance.eventLoopUtilization(before);
report('built', `${(built / 1_000).toFixed(1)} s, ${Math.round((last / built) * 1_000)} entries/s`);
const { system, user } = process.cpuUsage(processor);
report('processor time for it, all threads', `${((system + user) / 1e6).toFixed(1)} s`);
report('main thread busy meanwhile', `${(utilization * 100).toFixed(0)} %`);
const anySearch = { kind: 'search', query: 'ka', before: null, limit: 1 } as const;
let isComplete = false;
while (!isComplete) ({ isComplete } = await building.view.query(anySearch));
report('all words indexed', `${((performance.now() - begun) / 1_000).toFixed(1)} s`);
// The view is idle once it has verified every signature too.
await untilIdle(process.pid);
report(
  'processor time until idle, all threads',
  `${(process.cpuUsage(processor).user / 1e6).toFixed(1)} s`,
);
report('memory more than before', `${((process.memoryUsage.rss() - memory) / 1e6).toFixed(0)} MB`);
await building.view.close();
await first.close();
report('size of the view', `${(statSync(join(folder, VIEW_FILE)).size / 1e6).toFixed(0)} MB`);

const views = new ViewClient(logger);
const again = open(views, store);
report('opened again: newest messages on screen', ms(await again.until(endsWithNewest)));
const anywhere = (i: number): number => 1 + ((i * 7_919_317) % messages);
const readAnywhere = (i: number): Promise<unknown> =>
  again.view.query({ kind: 'rows', from: anywhere(i), limit: 100 });
report('100 rows anywhere, first look, p50 / p99', await timed(100, readAnywhere));
report('100 rows anywhere, again', await timed(100, readAnywhere));
for (const query of [
  'k',
  'ka',
  'kal',
  'kalo',
  'alo',
  'kalomi te',
  '"ka lo"',
  'from:ben ka',
  'from:clara',
  'ka before:2021-01-01',
  'after:2020-02-01 before:2020-03-01',
  '#777777',
  '2021-11-11',
]) {
  const question = { query, before: null, limit: 50 };
  const { hits } = await again.view.query({ kind: 'search', ...question });
  report(
    `search: ${query} (${hits.length} hits)`,
    await timed(10, () => again.view.query({ kind: 'search', ...question })),
  );
}

for (const [name, write] of Object.entries(TEXT_WRITERS)) {
  const path = join(folder, `export.${name}`);
  const memory = process.memoryUsage.rss();
  let peakMemory = memory;
  const source: ExportSource = {
    title: 'Years',
    origin: Buffer.from(GROUP_ID).toString('hex'),
    names: new Map(),
    commit: last,
    rowCount: again.rowCount(),
    files: { open: () => Promise.resolve(null), hold: null },
    readEntries: (from) => store.readPacked({ from, to: last, bytesMax: READ_BYTES }),
    readRows: (from, limit) => again.view.query({ kind: 'rows', from, limit }),
    findRows: (ids) => again.view.query({ kind: 'find', ids }),
    onRead: () => void (peakMemory = Math.max(peakMemory, process.memoryUsage.rss())),
  };
  const begun = performance.now();
  const before = performance.eventLoopUtilization();
  await writeFileAtomically(path, write(source));
  const { utilization } = performance.eventLoopUtilization(before);
  const seconds = (performance.now() - begun) / 1_000;
  const size = statSync(path).size / 1e6;
  report(
    `export: ${name}`,
    `${seconds.toFixed(1)} s, ${size.toFixed(0)} MB, at most ${((peakMemory - memory) / 1e6).toFixed(0)} MB more memory, main thread busy ${(utilization * 100).toFixed(0)} %`,
  );
  if (name === 'json') {
    const written = performance.now();
    const { code } = await verifyFile(path);
    report(
      `verified with exit code ${code}`,
      `${((performance.now() - written) / 1_000).toFixed(1)} s`,
    );
  }
  rmSync(path);
}
await again.view.close();
await views.close();
await store.close();
