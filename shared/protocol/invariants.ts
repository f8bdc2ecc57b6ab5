/**
 * Checks the invariants of a single replica (listed in README.md), on one state and on the transition between two
 * states. The checks return a description of the first violation, never throw and have no side effects. The simulator
 * checks the guarantees that span replicas (G1 … G8).
 */
import { describeEntry, describeEpoch, describePosition, shortId } from './describe.ts';
import type { Inspection } from './ready.ts';
import {
  type ChainHash,
  type Entry,
  type MessageId,
  type Seq,
  bytesEqual,
  compareEpochs,
} from './types.ts';

/** The parts of a state that a later state is compared with. */
export interface InvariantSnapshot {
  readonly promised: Inspection['promised'];
  readonly durablePromised: Inspection['durablePromised'];
  readonly commitIndex: Seq;
  /** The entry at the commit index; undefined at the start. */
  readonly final: Entry | undefined;
}

/** The earlier state with which {@link checkDelta} compares. */
export function invariantSnapshotOf(replica: Inspection): InvariantSnapshot {
  const { promised, durablePromised, commitIndex } = replica;
  return { promised, durablePromised, commitIndex, final: replica.entryAt(commitIndex) };
}

/** Describes the first invariant that this state violates; null if all hold. */
export function checkState(replica: Inspection, chainHash: ChainHash): string | null {
  return new InvariantChecker(chainHash).check(replica);
}

/** Describes the first invariant violated by one process's transition from `before` to `after`; null if none is. */
export function checkDelta(before: InvariantSnapshot, after: Inspection): string | null {
  const { promised, durablePromised, commitIndex } = after;
  if (compareEpochs(promised, before.promised) < 0) {
    return `I2: the promise fell from ${describeEpoch(before.promised)} to ${describeEpoch(promised)}`;
  }
  if (compareEpochs(durablePromised, before.durablePromised) < 0) {
    return `I2: the stored promise fell from ${describeEpoch(before.durablePromised)}`;
  }
  if (commitIndex < before.commitIndex)
    return `I3: the commit index fell from ${before.commitIndex} to ${commitIndex}`;
  const { final } = before;
  const now = final === undefined ? undefined : after.entryAt(final.seq);
  if (final !== undefined && now !== undefined && !bytesEqual(final.hash, now.hash)) {
    return `I4: final ${describeEntry(final)} became ${describeEntry(now)}`;
  }
  return null;
}

function checkPositions({
  promised,
  durablePromised,
  last,
  commitIndex,
  role,
}: Inspection): string | null {
  if (compareEpochs(promised, last.epoch) < 0) {
    return `I1: promised ${describeEpoch(promised)}, but the log ends at ${describePosition(last)}`;
  }
  if (compareEpochs(durablePromised, promised) > 0) {
    return `I2: the stored promise ${describeEpoch(durablePromised)} is above the promise`;
  }
  if (commitIndex > last.seq)
    return `I3: the commit index ${commitIndex} is past ${describePosition(last)}`;
  if (role.kind === 'following' && Math.max(role.matched, role.acked) > last.seq) {
    return `I6: matched ${role.matched} and acknowledged ${role.acked} past ${describePosition(last)}`;
  }
  if (role.kind !== 'leading') return null;
  const { epoch, leaderSeq } = role;
  if (compareEpochs(epoch, promised) !== 0 || compareEpochs(epoch, last.epoch) !== 0) {
    return `I15: leads ${describeEpoch(epoch)}, promised ${describeEpoch(promised)}, log ${describePosition(last)}`;
  }
  return leaderSeq > last.seq ? `I15: the leader entry ${leaderSeq} is missing` : null;
}

function checkVoterSets({ voterSets, role, commitIndex }: Inspection): string | null {
  for (const { seq, voters } of voterSets) {
    if (voters.length === 0) return `I14: the list at ${seq} is empty`;
    for (let i = 1; i < voters.length; i++) {
      const a = voters[i - 1];
      const b = voters[i];
      if (a !== undefined && b !== undefined && a.id >= b.id) {
        return `I14: the list at ${seq} is not ascending`;
      }
    }
  }
  if (role.kind !== 'leading') return null;
  // Of two adopted voter sets the earlier is final, though a restarted leader may not know it yet.
  const open = voterSets.filter(({ seq }) => seq > commitIndex && seq > role.leaderSeq);
  if (open.length > 1) return `I9: the lists at ${open.map(({ seq }) => seq).join(', ')} are open`;
  const own = open.find(({ seq }) => seq > role.leaderSeq);
  return own !== undefined && role.leaderSeq > commitIndex
    ? `I9: the list at ${own.seq} stands on a leader entry that is not final`
    : null;
}

/**
 * Incremental invariant checker for one process, cheap enough to run after every step: it examines only new entries,
 * and the pending messages only if they or the log changed.
 */
export class InvariantChecker {
  readonly #chainHash: ChainHash;
  #before: InvariantSnapshot | null = null;
  /** The entries observed so far, from the first one that was in memory at the start. */
  readonly #seen: Entry[] = [];
  readonly #seqs = new Map<MessageId, Seq>();
  /** The log was observed from entry 1, so a message that is not in `#seqs` is not in the log. */
  #complete = true;
  #pendingCount = -1;

  constructor(chainHash: ChainHash) {
    this.#chainHash = chainHash;
  }

  /** Describes the first invariant violated now or by the last step; null if none is. */
  check(replica: Inspection): string | null {
    if (this.#before !== null) {
      const broken = checkDelta(this.#before, replica);
      if (broken !== null) return broken;
    }
    this.#before = invariantSnapshotOf(replica);
    return checkPositions(replica) ?? this.#checkLog(replica) ?? checkVoterSets(replica);
  }

  #checkLog(replica: Inspection): string | null {
    const { last, entryAt, tailFrom } = replica;
    let changed = false;
    for (let top = this.#seen.at(-1); top !== undefined; top = this.#seen.at(-1)) {
      if (top.seq < tailFrom) {
        // All observed entries have since been evicted from memory, so none can be compared.
        this.#forgetAll();
        break;
      }
      if (entryAt(top.seq) === top) break;
      this.#seen.pop();
      if (top.kind === 'message') this.#seqs.delete(top.id);
      changed = true;
    }
    if (this.#seen.length === 0 && tailFrom > 1) this.#complete = false;
    for (let seq = (this.#seen.at(-1)?.seq ?? tailFrom - 1) + 1; seq <= last.seq; seq++) {
      const broken = this.#checkEntry(seq, entryAt(seq));
      if (broken !== null) return broken;
      changed = true;
    }
    let count = 0;
    for (const _ of replica.pending) count++;
    if (!changed && count === this.#pendingCount) return null;
    this.#pendingCount = count;
    return this.#checkPending(replica);
  }

  #forgetAll(): void {
    this.#seen.length = 0;
    this.#seqs.clear();
    this.#complete = false;
  }

  #checkEntry(seq: Seq, entry: Entry | undefined): string | null {
    if (entry === undefined) return `I5: the log has no entry ${seq}`;
    const text = describeEntry(entry);
    if (entry.seq !== seq) return `I5: at ${seq} stands ${text}`;
    const previous = this.#seen.at(-1);
    this.#seen.push(entry);
    if (previous !== undefined) {
      if (compareEpochs(previous.epoch, entry.epoch) > 0) {
        return `I5: ${text} stands behind ${describeEntry(previous)}`;
      }
      if (!bytesEqual(this.#chainHash(previous.hash, entry), entry.hash)) {
        return `I13: the hash of ${text} does not follow from the one before`;
      }
    }
    if (entry.kind !== 'message') return null;
    const earlierSeq = this.#seqs.get(entry.id);
    if (earlierSeq !== undefined)
      return `I10: ${shortId(entry.id)} stands at ${earlierSeq} and at ${seq}`;
    this.#seqs.set(entry.id, seq);
    const { after } = entry;
    return this.#complete && after !== null && !this.#seqs.has(after)
      ? `I11: ${text} stands before its author's ${shortId(after)}`
      : null;
  }

  #checkPending(replica: Inspection): string | null {
    const pending = new Set(replica.pending);
    for (const id of pending) {
      const seq = this.#seqs.get(id);
      if (seq !== undefined) return `I10: ${shortId(id)} is pending and at ${seq}`;
      const after = replica.pendingMessage(id)?.after ?? null;
      if (this.#complete && after !== null && !this.#seqs.has(after) && !pending.has(after)) {
        return `I11: ${shortId(id)} is pending without its author's ${shortId(after)}`;
      }
    }
    return null;
  }
}
