/**
 * `npx node bench/pending.ts`: what a long backlog costs to order, show, search, delete from and export. Options: --messages N.
 */
import './set-up.ts';
import { plainTextOf } from '../main/export/plain-text.ts';
import { withPending } from '../main/view/export-source.ts';
import { idOf, keyOf } from '../shared/protocol/testing/entries.ts';
import { foldPending } from '../shared/view/fold-pending.ts';
import { orderPending } from '../shared/view/pending-order.ts';
import { matchSearchTerms, parseSearch } from '../shared/view/search-text.ts';
import { timeEach } from './measure.ts';
import type { PendingMessage } from '../shared/view/pending-message.ts';
import { readBenchOptions } from './options.ts';

const AUTHORS = 40;
const RUNS = 11;

const { messages: count } = readBenchOptions({ counts: { messages: 10_000 } });

function message(n: number, payload: PendingMessage['payload']): PendingMessage {
  const after = n > AUTHORS ? idOf(n - AUTHORS) : null;
  return {
    id: idOf(n),
    author: keyOf(1 + (n % AUTHORS)),
    after,
    sentAt: 1_000 * n,
    writtenAt: 1_000 * n,
    provisionalSeq: null,
    payload,
  };
}

function text(n: number): PendingMessage {
  return message(n, { kind: 'text', text: `Shall we meet at the station, says message ${n}` });
}

async function measure(what: string, work: () => unknown): Promise<void> {
  const { p50 } = await timeEach(RUNS, work);
  console.log(`${what.padEnd(50)} ${p50.toFixed(1)} ms`);
}

const order = { kind: 'backlog', self: keyOf(1) } as const;
const show = (messages: readonly PendingMessage[]): unknown =>
  foldPending(orderPending(messages, order));
const backlog = Array.from({ length: count }, (_, i) => text(i + 1));
const deletion = message(count + 1, { kind: 'deletion', message: idOf(count + 1 - AUTHORS) });
const wanted = parseSearch('harbour');
const empty = {
  title: '',
  origin: '',
  names: new Map(),
  commit: 0,
  rowCount: 0,
  onRead: () => undefined,
  readEntries: async () => new Uint8Array(0),
  readRows: async () => [],
  findRows: async () => [],
};

await measure(`show ${count} that arrive at once`, () =>
  show(backlog.map((pending) => ({ ...pending }))),
);
await measure('show one more', () => show([...backlog, text(count + 1)]));
await measure('delete one', () => show([...backlog, deletion]));
await measure('search for a word that none has', () =>
  backlog.filter(
    ({ payload }) => payload.kind === 'text' && matchSearchTerms(payload.text, wanted).hasAll,
  ),
);
await measure('export as text', () => Array.fromAsync(plainTextOf(withPending(empty, backlog))));
