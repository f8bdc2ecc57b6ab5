/**
 * `npx node bench/exports.ts`: time and memory to export a long conversation, and time to verify it. Generates a
 * history, or reuses a folder from bench/views.ts. Options: --messages N, --data FOLDER.
 */
import './set-up.ts';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { GROUP_ID, lastOf, openHistory, PEOPLE } from '../e2e/long-history.ts';
import { verifyFile } from '../main/cli/commands/verify.ts';
import { jsonExportOf } from '../main/export/json.ts';
import { plainTextOf } from '../main/export/plain-text.ts';
import { writeFileAtomically } from '../main/platform/fs/atomic-write.ts';
import type { ExportSource } from '../main/peer/view/export-source.ts';
import { webPageOf } from '../main/export/web-page.ts';
import { createLogger } from '../main/platform/logger.ts';
import { ViewClient } from '../main/peer/view/views.ts';
import { NOTHING_DECIDED } from '../shared/view/fold.ts';
import { NO_CLOCKS } from '../shared/view/written-at.ts';
import { readOptions, wholeNumber } from '../scripts/lib/options.mjs';

/** The size of a running peer's log reads. */
const READ_BYTES = 256 * 1024;

const { values } = readOptions({
  options: { messages: { type: 'string', default: '1000000' }, data: { type: 'string' } },
});
const messages = wholeNumber('messages', values.messages);
const folder = values.data ?? mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
const commit = lastOf(messages);
const store = await openHistory(folder, messages);
const views = new ViewClient(createLogger({ level: 'warn' }));
let rowCount = 0;
const view = views.open({
  folder,
  group: GROUP_ID,
  self: '00'.repeat(32),
  wasTruncated: false,
  read: async (from) => ({
    packed: await store.readPacked({ from, to: commit, bytesMax: READ_BYTES }),
    decided: NOTHING_DECIDED,
    clocks: NO_CLOCKS,
  }),
  onChange: (change) => void ({ rowCount } = change),
  onFailed: (error) => {
    throw new Error(error.message);
  },
});
view.commitTo(commit);
let isComplete = false;
while (!isComplete) {
  ({ isComplete } = await view.ask({
    kind: 'search',
    query: PEOPLE[0] ?? '',
    before: null,
    limit: 1,
  }));
}

const source: ExportSource = {
  title: 'Years',
  group: Buffer.from(GROUP_ID).toString('hex'),
  names: new Map(),
  commit,
  rowCount,
  readEntries: (from) => store.readPacked({ from, to: commit, bytesMax: READ_BYTES }),
  readRows: (from, limit) => view.ask({ kind: 'rows', from, limit }),
  findRows: (ids) => view.ask({ kind: 'find', ids }),
  onRead: () => undefined,
};

for (const [name, write] of [
  ['text', plainTextOf],
  ['page', webPageOf],
  ['json', jsonExportOf],
] as const) {
  const path = join(folder, `export.${name}`);
  const memory = process.memoryUsage.rss();
  let most = memory;
  const begun = performance.now();
  const looked: ExportSource = {
    ...source,
    onRead: () => void (most = Math.max(most, process.memoryUsage.rss())),
  };
  const before = performance.eventLoopUtilization();
  await writeFileAtomically(path, write(looked));
  const { utilization } = performance.eventLoopUtilization(before);
  const seconds = (performance.now() - begun) / 1_000;
  const size = statSync(path).size / 1e6;
  console.log(
    `${name}: ${seconds.toFixed(1)} s, ${size.toFixed(0)} MB, at most ${((most - memory) / 1e6).toFixed(0)} MB more memory, main thread busy ${(utilization * 100).toFixed(0)} %`,
  );
}
const begun = performance.now();
const { code } = await verifyFile(join(folder, 'export.json'));
console.log(
  `verified with exit code ${code} in ${((performance.now() - begun) / 1_000).toFixed(1)} s`,
);
for (const name of ['text', 'page', 'json']) rmSync(join(folder, `export.${name}`));
await view.close();
await views.close();
await store.close();
if (values.data === undefined) rmSync(folder, { recursive: true });
