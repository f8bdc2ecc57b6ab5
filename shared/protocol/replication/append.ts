/**
 * How entries get into the log: made by the leader itself, or adopted from another peer's log with log
 * matching (Raft §3.5). Every way in raises the promise with the entry (S3), takes its message out of
 * pending, and returns the messages of a cut suffix to pending in the same write (V3). It never cuts at
 * or below the commit mark. It cuts nothing without its replacement, except for a list of voters that a group
 * of one takes back.
 */
import { assert, must } from '../../assert.ts';
import { decodeVoters } from '../wire/codec.ts';
import { HASH_BYTES } from '../wire/entry-codec.ts';
import type { Accept } from '../messages.ts';
import { forgetLookedUp, resubmitSoon } from './ordering.ts';
import { takeBackAcks, write } from '../output.ts';
import { raisePromise } from '../election/promise.ts';
import type { Leading } from '../roles.ts';
import type { State } from '../state.ts';
import {
  type Entry,
  type MessageId,
  type Seq,
  type UnhashedEntry,
  bytesEqual,
  compareEpochs,
  messageOf,
} from '../types.ts';

/** The result of an attempt to adopt entries. */
export type Adoption =
  | 'adopted'
  /**
   * The place before the first entry is past the end of this log, or another entry stands there. Or the sender is
   * outdated: it holds an entry that a final one has replaced, and does not call it final.
   */
  | 'mismatch'
  /** An entry differs that is final here and there: one of the two histories is wrong. */
  | 'diverged'
  /** The entries do not form a chain: damage on the way, or a peer that is not honest. */
  | 'damaged';

/** Appends an entry of the leader's own making and returns it. */
export function appendOwn(
  s: State,
  role: Leading,
  content: Omit<UnhashedEntry, 'seq' | 'epoch'>,
): Entry {
  const unhashed: UnhashedEntry = {
    seq: s.log.last.seq + 1,
    epoch: role.epoch,
    kind: content.kind,
    id: content.id,
    author: content.author,
    after: content.after,
    sentAt: content.sentAt,
    body: content.body,
  };
  const entry: Entry = { ...unhashed, hash: s.chainHash(s.log.lastHash, unhashed) };
  appendEntry(s, entry);
  return entry;
}

/**
 * Adopts entries that follow `prev` in another peer's log, keeping seq, epoch and hash. `mark` is that
 * peer's commit mark when it sent them.
 */
export function adopt(
  s: State,
  { prev, entries, mark }: Pick<Accept, 'prev' | 'entries' | 'mark'>,
): Adoption {
  const { log } = s;
  const finalOnBoth = Math.min(s.mark, mark);
  if (prev.seq > log.last.seq) return 'mismatch';
  const epochAtPrev = log.epochAt(prev.seq);
  // Older than memory is at or below the mark, where every log is the same.
  if (epochAtPrev !== undefined && compareEpochs(epochAtPrev, prev.epoch) !== 0) {
    return prev.seq <= finalOnBoth ? 'diverged' : 'mismatch';
  }
  let known = 0;
  while (known < entries.length && stands(s, entries[known] as Entry)) known++;
  if (known === entries.length) return 'adopted';
  const fresh = known === 0 ? entries : entries.slice(known);
  const first = must(fresh[0], 'something is new');
  if (first.seq <= s.mark) return first.seq <= finalOnBoth ? 'diverged' : 'mismatch';
  if (first.seq > log.last.seq + 1 || !isChain(s, fresh)) return 'damaged';
  assert(s.role.kind !== 'leading', 'a leader adopts nothing: its log only grows in its own epoch');
  const cut = first.seq <= log.last.seq ? cutAfter(s, first.seq - 1, fresh) : [];
  raisePromise(s, must(fresh.at(-1), 'something is new').epoch);
  for (const entry of fresh) appendEntry(s, entry);
  if (cut.length > 0) resubmitSoon(s);
  return 'adopted';
}

/** True if this very entry is in this peer's log. A final one that is older than memory always is. */
export function stands(s: State, entry: Entry): boolean {
  if (entry.seq > s.log.last.seq) return false;
  const epoch = s.log.epochAt(entry.seq);
  return epoch === undefined || compareEpochs(epoch, entry.epoch) === 0;
}

/** Of a hash that is only compared: memory of its own for each would be garbage at once. */
const compared = new Uint8Array(HASH_BYTES);

/** Checks seqs, epochs, hashes and lists of entries that are about to be appended. */
function isChain(s: State, entries: readonly Entry[]): boolean {
  const first = must(entries[0], 'there is a first entry');
  let seq = first.seq - 1;
  let hash = must(s.log.hashAt(seq), 'the hash before a fresh entry is in memory');
  let epoch = must(s.log.epochAt(seq), 'the epoch before a fresh entry is in memory');
  const ids = new Set<MessageId>();
  for (const entry of entries) {
    if (entry.seq !== seq + 1 || compareEpochs(entry.epoch, epoch) < 0) return false;
    if (!bytesEqual(s.chainHash(hash, entry, compared), entry.hash)) return false;
    if (entry.kind === 'voters' && !decodeVoters(entry.body).ok) return false;
    if (entry.kind === 'message') {
      if (ids.has(entry.id) || (s.log.seqOf(entry.id) ?? first.seq) < first.seq) return false;
      ids.add(entry.id);
    }
    ({ seq, hash, epoch } = entry);
  }
  return true;
}

/**
 * Removes the entries after `seq`, which this peer has appended as leader. The caller has made sure that they were
 * never final.
 */
export function takeBack(s: State, seq: Seq): void {
  cutAfter(s, seq, []);
}

/** Removes every entry after `seq`. Their messages go back to pending, except for those that the replacement has. */
function cutAfter(s: State, seq: number, replacement: readonly Entry[]): readonly Entry[] {
  assert(seq >= s.mark, 'final entries are never cut');
  const removed = s.log.cut(seq);
  forgetBeyond(s, seq);
  write(s, { kind: 'cut', after: seq });
  const kept = new Set<MessageId>(replacement.map((entry) => entry.id));
  const messages = removed
    .filter((entry) => entry.kind === 'message' && !kept.has(entry.id))
    .map(messageOf);
  if (messages.length > 0) {
    s.pending.addFront(messages);
    write(s, { kind: 'add-pending', messages, at: 'front' });
  }
  return removed;
}

/** The entries after this seq are gone: no ACK may count them, and no answer of the disk may speak of them. */
function forgetBeyond(s: State, after: Seq): void {
  const { role } = s;
  if (role.kind === 'following') {
    role.matched = Math.min(role.matched, after);
    role.acked = Math.min(role.acked, after);
  }
  takeBackAcks(s, after);
  forgetLookedUp(s, after);
}

function appendEntry(s: State, entry: Entry): void {
  assert(compareEpochs(s.promised, entry.epoch) >= 0, 'no entry above the promise');
  s.log.append(entry);
  if (entry.kind === 'message') s.pending.remove(entry.id);
  const last = s.out.ops.at(-1);
  if (last?.kind === 'append') (last.entries as Entry[]).push(entry);
  else write(s, { kind: 'append', entries: [entry] });
}
