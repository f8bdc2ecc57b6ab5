import type { Entries } from '../../../shared/protocol/frames.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { encodeProtocolFrame } from '../../../shared/protocol/wire/codec.ts';
import { erase } from '../../../shared/record/erasure.ts';
import { DELETION, encodeValue, TEXT } from '../../../shared/record/record-types.ts';
import { chainedPart } from '../../../shared/record/record.ts';
import { Random } from '../../../shared/util/random.ts';
import { identityFromPrivateKey, sha256 } from '../keys/identity.ts';
import { RecordWriter } from '../record/record-writer.ts';
import { chainHash, RecordVerifier } from '../record/verification.ts';
import {
  decodeCompactEntries,
  encodeCompactEntries,
  type EntryBatch,
  travelsCompactly,
} from './compact-entries.ts';
import { expect, test } from 'vitest';

const GROUP = new Uint8Array(16).fill(7);
const BEGUN_AT = Date.UTC(2026, 0, 1);

class Author {
  readonly #key: string;
  readonly #writer: RecordWriter;

  constructor(number: number) {
    const identity = identityFromPrivateKey(sha256(Buffer.from(String(number))));
    this.#key = identity.publicKey;
    this.#writer = new RecordWriter(GROUP, identity, null);
  }

  /** Signs them together. */
  writes(contents: readonly Uint8Array[], sentAt = BEGUN_AT, type = TEXT): Message[] {
    return this.#writer
      .write(contents.map((content) => ({ content, sentAt, type })))
      .map(({ after, body, id }) => ({ id, author: this.#key, after, sentAt, body }));
  }
}

const texts = (count: number, bytes: number): Uint8Array[] =>
  Array.from({ length: count }, () => new Uint8Array(bytes).fill(97));

/** A null stands for the election of a leader. */
function frameOf(messages: readonly (Message | null)[]): Entries {
  let [hash, epoch] = [new Uint8Array(32) as Uint8Array, { number: 1, leader: 3 }];
  const prev = { epoch, seq: 40 };
  const entries = messages.map((message, i): Entry => {
    if (message === null) epoch = { number: epoch.number + 1, leader: 3 };
    const content = message ?? {
      ...(messages[0] as Message),
      after: null,
      body: new Uint8Array(0),
    };
    const entry = { ...content, seq: 41 + i, epoch, kind: message ? 'message' : 'leader' } as const;
    hash = chainHash(hash, entry);
    return { ...entry, hash };
  });
  return { kind: 'entries', request: 5, matched: true, commitIndex: 9_000, prev, entries };
}

const expand = (bytes: Uint8Array): EntryBatch | null =>
  decodeCompactEntries(bytes)?.expand(GROUP) ?? null;
const plain = (frame: EntryBatch | null): string | null =>
  frame && Buffer.from(encodeProtocolFrame(frame)).toString('hex');
const share = (frame: Entries): number =>
  encodeCompactEntries(frame).length / encodeProtocolFrame(frame).length;

/** Batches and lone texts, long and erased ones, elections, and clocks that are months apart. */
function conversation(random: Random, turns: number): Entries {
  const authors = [1, 2, 3].map((number) => new Author(number));
  const messages = Array.from({ length: turns }, (_, turn): (Message | null)[] => {
    const author = random.pick(authors);
    const sentAt = BEGUN_AT + random.pick([0, 0, 5_000, -5_000, 2 ** 33]);
    const written = author.writes(texts(random.pick([1, 1, 2, 7, 33]), random.below(60)), sentAt);
    if (turn > 0 && random.below(8) === 0) return [null, ...written];
    if (random.below(4) > 0) return written;
    const last = written.pop() as Message;
    const [deletion] = author.writes(
      [encodeValue(DELETION, { message: last.id })],
      sentAt,
      DELETION,
    ) as [Message];
    return [...written, { ...last, body: erase(sha256, last, deletion) as Uint8Array }, deletion];
  });
  return frameOf(messages.flat());
}

test.each([1, 2, 3, 4, 5])('a frame expands to the same entries (seed %i)', (seed) => {
  const frame = conversation(new Random(seed), 30);
  const expanded = expand(encodeCompactEntries(frame));
  expect(plain(expanded)).toBe(plain(frame));
  expect(new RecordVerifier(GROUP).areIntact(expanded as Entries)).toBe(true);
});

test('so does one with a single entry, with the longest text, or with more than 256 authors', () => {
  const ada = new Author(0);
  const crowd = Array.from({ length: 260 }, (_, i) => new Author(i + 1));
  for (const messages of [
    ada.writes(texts(1, 5)),
    [5, 65_536, 5, 5].flatMap((bytes) => ada.writes(texts(1, bytes))),
    crowd.flatMap((author) => author.writes(texts(2, 5))),
  ]) {
    const frame = frameOf(messages);
    expect(plain(expand(encodeCompactEntries(frame)))).toBe(plain(frame));
  }
});

test('so does an ACCEPT', () => {
  const { commitIndex, entries, prev } = conversation(new Random(1), 10);
  const accept = { kind: 'accept', epoch: prev.epoch, commitIndex, entries, prev } as const;
  expect(plain(expand(encodeCompactEntries(accept)))).toBe(plain(accept));
  expect(travelsCompactly(accept)).toBe(true);
});

test('texts take at most 0.6 of their bytes, pasted or typed one by one', () => {
  const authors = [1, 2, 3].map((number) => new Author(number));
  expect(share(frameOf(new Author(0).writes(texts(500, 100))))).toBeLessThan(0.5);
  const typed = Array.from({ length: 150 }, () =>
    authors.flatMap((each) => each.writes(texts(1, 40))),
  );
  expect(share(frameOf(typed.flat()))).toBeLessThan(0.6);
});

test('the length of a frame does not show whether its texts are alike', () => {
  const random = new Random(1);
  const different = texts(64, 80).map((text) => text.map(() => random.below(256)));
  const [one, other] = [texts(64, 80), different].map((contents) => {
    const ada = new Author(0);
    const lone = contents.flatMap((content) => ada.writes([content]));
    return encodeCompactEntries(frameOf([...lone, ...ada.writes(contents)])).length;
  });
  expect(one).toBe(other);
});

test('a record that changed on the sender’s disk is refused, and gets no new id', () => {
  const frame = frameOf(new Author(0).writes(texts(10, 20)));
  const { body } = frame.entries[4] as Entry;
  body[body.length - 1] = 98;
  expect(expand(encodeCompactEntries(frame))).toBeNull();
});

test('a withheld content is noticed, although id and hash fit', () => {
  const messages = new Author(0).writes(texts(10, 20));
  const withheld = messages.map((each, i) =>
    i === 4 ? { ...each, body: chainedPart(sha256, each.body).slice() } : each,
  );
  const expanded = expand(encodeCompactEntries(frameOf(withheld)));
  expect(new RecordVerifier(GROUP).areIntact(expanded as Entries)).toBe(false);
});

test('a derived hash counts only after the hash that it was derived from', () => {
  const entry = expand(encodeCompactEntries(frameOf(new Author(0).writes(texts(10, 20)))))
    ?.entries[4] as Entry;
  const other = new Uint8Array(32).fill(1);
  expect(chainHash(other, entry)).toEqual(chainHash(other, { ...entry }));
});

test('a frame that expands to more than a plain frame may hold is refused', () => {
  const bytes = encodeCompactEntries(frameOf(new Author(0).writes(texts(1_000, 0))));
  expect(bytes.length).toBeLessThan(64 * 1024);
  expect(expand(bytes)).toBeNull();
});

test('a damaged frame is refused, or fails the checks that a plain one must pass, or has the same entries', () => {
  const random = new Random(1);
  const frame = conversation(random, 6);
  const bytes = encodeCompactEntries(frame).slice();
  const hashes = ({ entries }: Entries): string => entries.map(({ hash }) => hash.join()).join();
  // Copies, so that every id and hash is computed again.
  const passes = ({ entries }: Entries): boolean =>
    new RecordVerifier(GROUP).areIntact({
      ...frame,
      entries: entries.map((entry) => ({ ...entry })),
    }) &&
    entries.every(
      (entry, i) =>
        chainHash(entries[i - 1]?.hash ?? new Uint8Array(32), { ...entry }).join() ===
        entry.hash.join(),
    );
  for (let run = 0; run < 1_000; run++) {
    const at = random.below(bytes.length);
    expect(expand(bytes.subarray(0, at))).toBeNull();
    const expanded = expand(
      bytes.map((byte, i) => (i === at ? byte ^ (1 << random.below(8)) : byte)),
    );
    if (expanded !== null && passes(expanded)) expect(hashes(expanded)).toBe(hashes(frame));
  }
});
