/** What is held back, what goes out at once, and that everybody who asked gets one answer. */
import { beforeEach, describe, expect, test } from 'vitest';
import { keyOf } from '../../../../shared/protocol/testing/entries.ts';
import type { NodeError, SendOutcome } from '../../../../shared/model.ts';
import { err, ok } from '../../../../shared/result.ts';
import { Outbox } from './outbox.ts';
import type { SignedSubmission, RecordRequest } from '../../record/record-writer.ts';

const closing: NodeError = { code: 'NOT_READY', message: 'words', fatal: false };

/** The peer goes on, and the test says when a turn ends. */
const running = { isEnding: () => false, added: () => undefined };

let own: Outbox;
/** What the core was given and what was told, in order. */
let told: string[];

beforeEach(() => {
  told = [];
  own = new Outbox({
    ...running,
    submit: ({ id }) => told.push(`submit ${id}`),
    accepted: ({ author, id, n }, ref) =>
      told.push(`accepted ${id} of ${author}, ${n}, for ${String(ref)}`),
    refused: ({ code }, ref) => told.push(`refused ${code} for ${String(ref)}`),
  });
});

/** Asks for messages, each with its own id as what the asker wants back. */
function add(...ids: readonly string[]): void {
  for (const id of ids) own.say(wish(id), { ref: id, settle: null });
  own.flush();
}

function wish(id: string): Pick<RecordRequest, 'type' | 'content'> {
  return { type: 1, content: Buffer.from(id) };
}

/** Records whose ids are what they say. */
function write(wishes: readonly RecordRequest[]): readonly SignedSubmission[] {
  return wishes.map(({ content }) => {
    const id = Buffer.from(content).toString();
    return { kind: 'submit', id, after: null, sentAt: 1, body: content };
  });
}

/** The core is there, and has what was asked for. */
function open(): void {
  own.open(write);
  own.flush();
}

/** The core has stored a message. */
function store(id: string): void {
  own.accepted({ id, author: keyOf(7), after: null, sentAt: 1, body: new Uint8Array() });
}

/** Whether a promise is resolved by the end of this turn. */
async function isOver(promise: Promise<unknown>): Promise<boolean> {
  const pending = new Promise<boolean>((resolve) => setImmediate(() => resolve(false)));
  return Promise.race([promise.then(() => true), pending]);
}

test('what is asked for before the id is ours goes out once it is, in order, and later at once', () => {
  add('a', 'b');
  expect(told).toEqual([]);
  open();
  expect(told).toEqual(['submit a', 'submit b']);
  open();
  add('c');
  expect(told).toEqual(['submit a', 'submit b', 'submit c']);
});

test('who asked gets back what belongs to it, once, and nobody is told of other messages', () => {
  open();
  add('a');
  expect(own.unaccepted).toBe(1);
  told.length = 0;
  store('of an earlier process');
  store('a');
  store('a');
  own.refuse('a', closing);
  expect(told).toEqual([`accepted a of ${keyOf(7)}, null, for a`]);
  expect(own.unaccepted).toBe(0);
});

describe('who waits for the outcome', () => {
  test.each<[string, () => void, SendOutcome, readonly string[]]>([
    [
      'is told that it is stored, as everybody is',
      () => store('a'),
      ok('a'),
      [`accepted a of ${keyOf(7)}, null, for ref`],
    ],
    [
      'is told that it is given up, and nobody else is',
      () => own.refuse('a', closing),
      err(closing),
      [],
    ],
  ])('%s', (_what, happen, outcome, others) => {
    const outcomes: SendOutcome[] = [];
    open();
    own.say(wish('a'), { ref: 'ref', settle: (one) => outcomes.push(one) });
    own.flush();
    told.length = 0;
    happen();
    happen();
    expect([outcomes, told]).toEqual([[outcome], others]);
  });
});

test('giving up what is held leaves what the core has, and nothing to submit later', () => {
  open();
  add('a');
  const joiner = new Outbox({
    ...running,
    submit: ({ id }) => told.push(`submit ${id}`),
    accepted: () => told.push('accepted'),
    refused: ({ code }, ref) => told.push(`refused ${code} for ${String(ref)}`),
  });
  joiner.say(wish('b'), { ref: 'b', settle: null });
  told.length = 0;
  own.refuseHeld(closing);
  joiner.refuseHeld(closing);
  joiner.open(write);
  joiner.flush();
  expect(told).toEqual(['refused NOT_READY for b']);
  expect([own.unaccepted, joiner.unaccepted]).toEqual([1, 0]);
});

test.each([
  ['the core has', true],
  ['is held', false],
])('at the end everything that %s is given up', async (_what, isOpen) => {
  if (isOpen) open();
  add('a', 'b');
  told.length = 0;
  const settled = own.settled();
  expect(await isOver(settled)).toBe(false);
  own.refuseAll(closing);
  expect(told).toEqual(['refused NOT_READY for a', 'refused NOT_READY for b']);
  expect(await isOver(settled)).toBe(true);
  open();
  expect(told).toHaveLength(2);
});

test('everything is settled with the last message that is stored, or when there is none', async () => {
  expect(await isOver(own.settled())).toBe(true);
  open();
  add('a', 'b');
  const settled = own.settled();
  store('a');
  expect(await isOver(settled)).toBe(false);
  store('b');
  expect(await isOver(settled)).toBe(true);
});
