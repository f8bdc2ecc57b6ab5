/**
 * Appends log entries: the leader's own, or another peer's by log matching (Raft §3.5). Every path raises the promise
 * with the entry (S3), removes its message from the pending queue, and returns the messages of a truncated suffix to
 * that queue in the same write (V3). Final entries are never truncated. A suffix is truncated only together with its
 * replacement, except when a sole voter rolls back a voter set.
 */
import { assert, must } from '../../util/assert.ts';
import { raisePromise } from '../election/promise.ts';
import type { Accept } from '../frames.ts';
import { isHoleHash } from '../hole-hash.ts';
import { cancelDeferredAcks, emit, write } from '../output.ts';
import type { Leading } from '../roles.ts';
import type { ReplicaState } from '../state.ts';
import {
  type Entry,
  type Epoch,
  type MessageId,
  type Seq,
  type UnhashedEntry,
  bytesEqual,
  compareEpochs,
  messageOf,
} from '../types.ts';
import { decodeVoters } from '../wire/codec.ts';
import { HASH_BYTES } from '../wire/entry-codec.ts';
import { invalidateLookupsAfter, resubmitSoon } from './ordering-state.ts';

/** The result of an attempt to adopt entries. */
export type Adoption =
  | 'adopted'
  /**
   * `prev` is past the end of this log or conflicts with it. Or the sender is outdated: it holds an uncommitted entry
   * that a final one has replaced here.
   */
  | 'mismatch'
  /** An entry that is final on both peers differs: one of the two histories is wrong. */
  | 'diverged'
  /** The entries do not form a hash chain: corruption in transit, or a dishonest peer. */
  | 'damaged';

/** Appends a new entry as leader and returns it. */
export function appendAsLeader(
  s: ReplicaState,
  role: Leading,
  content: Omit<UnhashedEntry, 'seq' | 'epoch'>,
): Entry {
  const { after, author, body, id, kind, sentAt } = content;
  const { epoch } = role;
  const seq = s.log.last.seq + 1;
  const hash = s.chainHash(s.log.lastHash, { id, author, after, sentAt, body, seq, epoch, kind });
  const entry: Entry = { id, author, after, sentAt, body, seq, epoch, kind, hash };
  appendEntry(s, entry);
  return entry;
}

/**
 * Adopts the entries that follow `prev` in another peer's log, keeping seq, epoch and hash. The frame also carries that
 * peer's commit index at the time of sending.
 */
export function appendFromPeer(
  s: ReplicaState,
  { prev, entries, commitIndex }: Pick<Accept, 'prev' | 'entries' | 'commitIndex'>,
): Adoption {
  const { log } = s;
  const finalOnBoth = Math.min(s.commitIndex, commitIndex);
  if (prev.seq > log.last.seq) return 'mismatch';
  const epochAtPrev = knownEpochAt(s, prev.seq);
  if (epochAtPrev !== undefined && compareEpochs(epochAtPrev, prev.epoch) !== 0) {
    return prev.seq <= finalOnBoth ? 'diverged' : 'mismatch';
  }
  let heldCount = 0;
  while (heldCount < entries.length && isInOwnLog(s, entries[heldCount] as Entry)) heldCount++;
  if (heldCount === entries.length) return 'adopted';
  const fresh = heldCount === 0 ? entries : entries.slice(heldCount);
  const first = must(fresh[0], 'something is new');
  if (first.seq <= s.commitIndex) return first.seq <= finalOnBoth ? 'diverged' : 'mismatch';
  if (first.seq > log.last.seq + 1 || !isChain(s, fresh)) return 'damaged';
  assert(s.role.kind !== 'leading', 'a leader adopts nothing: its log only grows in its own epoch');
  const cut = first.seq <= log.last.seq ? truncateSuffix(s, first.seq - 1, fresh) : [];
  raisePromise(s, must(fresh.at(-1), 'something is new').epoch);
  for (const entry of fresh) appendEntry(s, entry);
  if (cut.length > 0) resubmitSoon(s);
  return 'adopted';
}

/** Undefined for a hole, and for an entry that was evicted from memory. Both are final, and there all logs agree. */
function knownEpochAt({ log }: ReplicaState, seq: Seq): Epoch | undefined {
  return isHoleHash(log.hashAt(seq)) ? undefined : log.epochAt(seq);
}

/** True if this exact entry is in this peer's log; assumed for a final entry that was evicted from memory, or is a hole on either side. */
export function isInOwnLog(s: ReplicaState, entry: Entry): boolean {
  if (entry.seq > s.log.last.seq) return false;
  if (entry.seq <= s.commitIndex && isHoleHash(entry.hash)) return true;
  const epoch = knownEpochAt(s, entry.seq);
  return epoch === undefined || compareEpochs(epoch, entry.epoch) === 0;
}

/** Reused buffer for hashes that are only compared, to avoid one allocation per entry. */
const compared = new Uint8Array(HASH_BYTES);

/** Validates the seqs, epochs, hashes and voter sets of entries about to be appended. */
export function isChain(s: ReplicaState, entries: readonly Entry[]): boolean {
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
 * Rolls back the entries after `seq`, which this peer appended as leader. The caller guarantees that they were never
 * final.
 */
export function rollBackOwnEntries(s: ReplicaState, seq: Seq): void {
  truncateSuffix(s, seq, []);
}

/** Truncates the log after `seq`. The removed messages become pending again, unless the replacement contains them. */
function truncateSuffix(
  s: ReplicaState,
  seq: number,
  replacement: readonly Entry[],
): readonly Entry[] {
  assert(seq >= s.commitIndex, 'final entries are never cut');
  const removed = s.log.truncateAfter(seq);
  forgetBeyond(s, seq);
  write(s, { kind: 'cut', after: seq });
  const replacementIds = new Set<MessageId>(replacement.map((entry) => entry.id));
  const messages = removed
    .filter((entry) => entry.kind === 'message' && !replacementIds.has(entry.id))
    .map(messageOf);
  if (messages.length > 0) {
    s.pending.addFront(messages);
    write(s, { kind: 'add-pending', messages, at: 'front' });
  }
  return removed;
}

/** Invalidates the ACKs and outstanding disk lookups that cover the truncated entries after this seq. */
function forgetBeyond(s: ReplicaState, after: Seq): void {
  const { role } = s;
  if (role.kind === 'following') {
    role.matched = Math.min(role.matched, after);
    role.acked = Math.min(role.acked, after);
  }
  cancelDeferredAcks(s, after);
  invalidateLookupsAfter(s, after);
}

function appendEntry(s: ReplicaState, entry: Entry): void {
  assert(compareEpochs(s.promised, entry.epoch) >= 0, 'no entry above the promise');
  s.log.append(entry);
  // A hole has its message's id. This peer's copy may be the last one, and the host can fill the hole with it.
  const copy = isHoleHash(entry.hash) ? s.pending.get(entry.id) : undefined;
  if (copy !== undefined) emit(s, { kind: 'detached', messages: [copy] });
  if (entry.kind === 'message') s.pending.remove(entry.id);
  const last = s.out.ops.at(-1);
  if (last?.kind === 'append') (last.entries as Entry[]).push(entry);
  else write(s, { kind: 'append', entries: [entry] });
}
