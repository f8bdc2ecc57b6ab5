/**
 * `npx node bench/topics.ts`: what topics and series cost. `--only` selects a part:
 *
 *     rows     time to open and scroll a topic, measured alternately with the whole conversation. It builds the view database
 *              directly, without a log. Options: --messages N, --topics N
 *     topics   the app's work for each step, with 10 and with 1,000 topics (scale/steps.ts)
 *     series   the same with 10 and with 100 series
 *     json     time to make, answer and read a series through the JSON interface, beside 10 and beside 100 series
 *
 * With --checkout FOLDER, the last three run the programs of another built checkout.
 */
import './set-up.ts';
import { createIdentity } from '../main/peer/keys/identity.ts';
import { RecordWriter, type RecordRequest } from '../main/peer/record/record-writer.ts';
import { ViewDatabase } from '../main/view/view-database.ts';
import type { Entry } from '../shared/protocol/types.ts';
import { encodeValue, TOPIC_ASSIGNMENT, TEXT } from '../shared/record/record-types.ts';
import { NO_CLOCKS } from '../shared/view/written-at.ts';
import { percentilesOf } from './measure.ts';
import { readBenchOptions } from './options.ts';
import { measureJson, measureSeries, measureTopics } from './scale/steps.ts';
import { scratchFolder } from './scratch.ts';

const GROUP = new Uint8Array(16).fill(7);
/** Rows that a window loads when it opens a conversation or topic. */
const PAGE_ROWS = 200;
const BATCH = 1_000;

const {
  checkout,
  messages,
  selected,
  topics: topicCount,
} = readBenchOptions({
  counts: { messages: 1_000_000, topics: 50 },
  texts: ['checkout'],
  parts: ['rows', 'topics', 'series', 'json'],
});
const topics = Array.from({ length: topicCount }, (_, i) => i.toString(16).padStart(16, '0'));

/** Assigns topics round-robin, so that each topic's rows are as far apart as possible. */
function build(folder: string): void {
  const view = ViewDatabase.open(folder, GROUP);
  const identity = createIdentity();
  const writer = new RecordWriter(GROUP, identity, null);
  const common = {
    kind: 'message',
    author: identity.publicKey,
    epoch: { number: 1, leader: 1 },
    hash: new Uint8Array(32),
  } as const;
  for (let from = 0; from < messages; from += BATCH) {
    const requests = Array.from(
      { length: Math.min(BATCH, messages - from) },
      (_, i): RecordRequest[] => {
        const [sentAt, topic = ''] = [Date.now(), topics[(from + i) % topics.length]];
        return [
          { sentAt, type: TOPIC_ASSIGNMENT, content: encodeValue(TOPIC_ASSIGNMENT, { topic }) },
          {
            sentAt,
            type: TEXT,
            content: Buffer.from(`This is message number ${from + i} of a long conversation`),
          },
        ];
      },
    );
    const records = writer.write(requests.flat());
    const entries = records.map(({ after, body, id, sentAt }, i): Entry => ({
      ...common,
      id,
      after,
      sentAt,
      body,
      seq: view.seq + i + 1,
    }));
    view.applyEntries(entries, { after: Infinity, at: 0, clocks: NO_CLOCKS });
  }
  view.close();
}

/**
 * Milliseconds of the second query. The first also verifies signatures, which costs the same with or without a topic.
 */
function timed(folder: string, query: (view: ViewDatabase) => unknown): number {
  let took = 0;
  for (let turn = 0; turn < 2; turn++) {
    const view = ViewDatabase.open(folder, GROUP);
    const begun = performance.now();
    query(view);
    took = performance.now() - begun;
    view.close();
  }
  return took;
}

const anywhere = (i: number, rows: number): number =>
  1 + ((i * 7_919_317) % Math.max(1, rows - PAGE_ROWS));
const queries: Record<string, (view: ViewDatabase, topic: string, i: number) => unknown> = {
  'the newest rows of the group': (view) => view.rows(view.rowCount - PAGE_ROWS + 1, PAGE_ROWS),
  'the newest rows of a topic': (view, topic) =>
    view.rowsIn(topic, view.countIn(topic) - PAGE_ROWS + 1, PAGE_ROWS),
  'rows anywhere in the group': (view, _, i) => view.rows(anywhere(i, view.rowCount), PAGE_ROWS),
  'rows anywhere in a topic': (view, topic, i) =>
    view.rowsIn(topic, anywhere(i, view.countIn(topic)), PAGE_ROWS),
};

function measureRows(): void {
  const folder = scratchFolder();
  build(folder);
  const turns = topics.map((topic, i) =>
    Object.values(queries).map((query) => timed(folder, (view) => query(view, topic, i))),
  );
  for (const [column, name] of Object.keys(queries).entries()) {
    const { p50 } = percentilesOf(turns.map((turn) => turn[column] ?? 0));
    console.log(`${name.padEnd(32)} ${p50.toFixed(1)} ms`);
  }
}

if (selected('rows')) measureRows();
if (selected('topics')) for (const count of [10, 1_000]) await measureTopics(count, checkout);
if (selected('series')) for (const count of [10, 100]) await measureSeries(count, checkout);
if (selected('json')) for (const count of [10, 100]) await measureJson(count, checkout);
