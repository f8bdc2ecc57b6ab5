/**
 * Fixtures for unit tests: small entries, voter sets and logs with readable ids and keys, and a readable chain hash
 * that makes a broken chain obvious.
 */
import type { Testimony } from '../frames.ts';
import type { DurableState } from '../ready.ts';
import {
  type ChainHash,
  type Entry,
  type Epoch,
  type Message,
  EPOCH_ZERO,
  POSITION_ZERO,
} from '../types.ts';
import { encodeVoters } from '../wire/codec.ts';
import { encodeUtf8 } from '../wire/utf8.ts';
import type { PeerInfo } from '../../model.ts';

/** Hash 0 of the logs made here. */
export const hashZero = encodeUtf8('zero');

/** Previous hash, seq and id as text. */
export const readableHash: ChainHash = (previous, entry) =>
  new Uint8Array([...previous.slice(-8), entry.seq, entry.epoch.number, ...encodeUtf8(entry.id)]);

/** An id with a number in its last digits. */
export function idOf(n: number): string {
  return `01890000-0000-7000-8000-${n.toString(16).padStart(12, '0')}`;
}

/** Epoch `number` of `leader`. */
export function epoch(number: number, leader: number): Epoch {
  return { number, leader };
}

/** The key of the member with this id. */
export function keyOf(id: number): string {
  return id.toString(16).padStart(2, '0').repeat(32);
}

/** A member with a key of its own. */
export function memberOf(id: number): PeerInfo {
  return { id, key: keyOf(id), name: `peer ${id}`, address: `10.0.0.${id}:4000` };
}

/** Message number `n` of `author`. */
export function messageOf(n: number, author: number, after: number | null = null): Message {
  const before = after === null ? null : idOf(after);
  const body = encodeUtf8(`text ${n}`);
  return { id: idOf(n), author: keyOf(author), after: before, sentAt: n, body };
}

/** An entry's content: a message, the ids of a voter set, or a `leader` entry. */
export type Content = Message | readonly number[] | 'leader';

/** Builds hash-chained entries of one epoch that follow `previous`. */
export function chain(
  of: Epoch,
  contents: readonly Content[],
  previous: { readonly seq: number; readonly hash: Uint8Array } = { seq: 0, hash: hashZero },
): Entry[] {
  const entries: Entry[] = [];
  let { seq, hash } = previous;
  for (const content of contents) {
    seq += 1;
    const unhashed = { seq, epoch: of, ...fieldsOf(content, of, seq) };
    hash = readableHash(hash, unhashed);
    entries.push({ ...unhashed, hash });
  }
  return entries;
}

function fieldsOf(content: Content, of: Epoch, seq: number): Message & Pick<Entry, 'kind'> {
  if (typeof content === 'object' && 'author' in content) return { kind: 'message', ...content };
  const own = { id: idOf(0xf000 + seq), author: keyOf(of.leader), after: null, sentAt: 0 };
  return content === 'leader'
    ? { kind: 'leader', ...own, body: new Uint8Array(0) }
    : { kind: 'voters', ...own, body: encodeVoters(content.map(memberOf)) };
}

/** The durable state of a replica whose whole log is `entries`. */
export function durable(entries: readonly Entry[], commitIndex: number): DurableState {
  return {
    promised: entries.at(-1)?.epoch ?? EPOCH_ZERO,
    commitIndex,
    tail: entries,
    tailPrev: { position: POSITION_ZERO, hash: hashZero },
    voterSets: [],
    pending: [],
    lastOwn: null,
    known: [],
  };
}

/** The testimony of a peer that has never had a leader, and promises its next heartbeat only within a minute. */
export const PLAIN_TESTIMONY: Testimony = {
  purpose: 'report',
  about: 0,
  silenceMs: null,
  deputyIntervalMs: 250,
  links: { writesWithinMs: 60_000, lateMs: 0, missedMs: 0, lagMs: 0, wait: null },
};
