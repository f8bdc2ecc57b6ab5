/** The outbox: queueing, submission order, and exactly one answer per request. */
import type { PeerError, SendOutcome } from '../../../shared/model.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { err, ok } from '../../../shared/util/result.ts';
import type { SignedSubmission, RecordRequest } from '../record/record-writer.ts';
import { Outbox } from './outbox.ts';
import { beforeEach, describe, expect, test } from 'vitest';

const closing: PeerError = { code: 'NOT_READY', message: 'words', fatal: false };

/** Whether the peer is shutting down. The test triggers each flush itself. */
const running = {
  rejectsCommands: () => false,
  scheduleFlush: () => undefined,
  personOf: (device: string) => device,
};

let own: Outbox;
/** Submissions and events, in order. */
let told: string[];

beforeEach(() => {
  told = [];
  own = new Outbox({
    ...running,
    submit: ({ id }) => told.push(`submit ${id}`),
    onDurable: ({ author, id, provisionalSeq }) =>
      told.push(`accepted ${id} of ${author}, ${provisionalSeq}`),
  });
});

function requestFor(id: string) {
  return {
    settle: (outcome) =>
      told.push(outcome.ok ? `stored ${id}` : `refused ${outcome.error.code} for ${id}`),
  };
}

function add(...ids: readonly string[]): void {
  for (const id of ids) own.enqueue(record(id), requestFor(id));
  own.flush();
}

function record(id: string): Pick<RecordRequest, 'type' | 'content'> {
  return { type: 1, content: Buffer.from(id) };
}

/** A record writer that uses each content as its id. */
function write(records: readonly RecordRequest[]): readonly SignedSubmission[] {
  return records.map(({ content }) => {
    const id = Buffer.from(content).toString();
    return { kind: 'submit', id, after: null, sentAt: 1, body: content };
  });
}

/** Opens the outbox and flushes it. */
function open(): void {
  own.setSigner(write);
  own.flush();
}

/** Reports a message as durable. */
function store(id: string): void {
  own.markDurable({ id, author: keyOf(7), after: null, sentAt: 1, body: new Uint8Array() });
}

/** Whether a promise is resolved by the end of this turn. */
async function isOver(promise: Promise<unknown>): Promise<boolean> {
  const pending = new Promise<boolean>((resolve) => setImmediate(() => resolve(false)));
  return Promise.race([promise.then(() => true), pending]);
}

test('requests are queued until the outbox opens, then submitted in order, and later ones at once', () => {
  add('a', 'b');
  expect(told).toEqual([]);
  open();
  expect(told).toEqual(['submit a', 'submit b']);
  open();
  add('c');
  expect(told).toEqual(['submit a', 'submit b', 'submit c']);
});

test('a caller gets its outcome once, before the event, and there is no event for other messages', () => {
  open();
  add('a');
  expect(own.notYetDurableCount).toBe(1);
  told.length = 0;
  store('of an earlier process');
  store('a');
  store('a');
  own.reject('a', closing);
  expect(told).toEqual(['stored a', `accepted a of ${keyOf(7)}, null`]);
  expect(own.notYetDurableCount).toBe(0);
});

describe('a caller that awaits the outcome', () => {
  test.each<[string, () => void, SendOutcome, readonly string[]]>([
    [
      'is told that it is stored, as everybody is',
      () => store('a'),
      ok('a'),
      [`accepted a of ${keyOf(7)}, null`],
    ],
    [
      'is told that it is given up, and nobody else is',
      () => own.reject('a', closing),
      err(closing),
      [],
    ],
  ])('%s', (_what, happen, outcome, others) => {
    const outcomes: SendOutcome[] = [];
    open();
    own.enqueue(record('a'), { settle: (one) => outcomes.push(one) });
    own.flush();
    told.length = 0;
    happen();
    happen();
    expect([outcomes, told]).toEqual([[outcome], others]);
  });
});

test('refusing the queued requests leaves submitted ones alone, and nothing is submitted later', () => {
  open();
  add('a');
  const joiner = new Outbox({
    ...running,
    submit: ({ id }) => told.push(`submit ${id}`),
    onDurable: () => told.push('durable'),
  });
  joiner.enqueue(record('b'), requestFor('b'));
  told.length = 0;
  own.rejectQueued(closing);
  joiner.rejectQueued(closing);
  joiner.setSigner(write);
  joiner.flush();
  expect(told).toEqual(['refused NOT_READY for b']);
  expect([own.notYetDurableCount, joiner.notYetDurableCount]).toEqual([1, 0]);
});

test.each([
  ['the core has', true],
  ['is held', false],
])('at the end everything that %s is given up', async (_what, isOpen) => {
  if (isOpen) open();
  add('a', 'b');
  told.length = 0;
  const drained = own.whenDrained();
  expect(await isOver(drained)).toBe(false);
  own.rejectAll(closing);
  expect(told).toEqual(['refused NOT_READY for a', 'refused NOT_READY for b']);
  expect(await isOver(drained)).toBe(true);
  open();
  expect(told).toHaveLength(2);
});

test('whenDrained() resolves when the last message is durable, or at once if there is none', async () => {
  expect(await isOver(own.whenDrained())).toBe(true);
  open();
  add('a', 'b');
  const drained = own.whenDrained();
  store('a');
  expect(await isOver(drained)).toBe(false);
  store('b');
  expect(await isOver(drained)).toBe(true);
});

test('the outbox is drained when its last request is refused', async () => {
  add('a');
  const drained = own.whenDrained().then(() => 'drained');
  own.rejectQueued(closing);
  expect(await Promise.race([drained, new Promise((resolve) => void setImmediate(resolve))])).toBe(
    'drained',
  );
});
