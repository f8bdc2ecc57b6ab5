/**
 * The one place that knows which records this log may lack, and what those may have been. While a record may be missing, its absence proves
 * nothing. So a feature that would act on an absence asks here, and gets `yes`, `no` or `unknown`.
 */
import { wholeAmong } from '../../../shared/holes/holes.ts';
import {
  rangesCovering,
  rangesWithout,
  type SeqRange,
  withSeq,
} from '../../../shared/util/seq-ranges.ts';
import type { MessageId, Seq } from '../../../shared/model.ts';
import { isRepairing, runningRepairOf } from '../../../shared/recovery/recovery.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { wallNow } from '../../util/clock.ts';
import type { RuntimeParts } from '../runtime/parts.ts';

export type Answer = 'yes' | 'no' | 'unknown';

export interface MissingRecordsDeps extends Pick<RuntimeParts, 'recovery' | 'runner' | 'store'> {
  /** Whether the user has any right over others: as an admin, over another device, or over an open invite. */
  readonly canTakeRights: () => boolean;
  /** The first seq of the group's last fork. */
  readonly forkedAt: () => Seq;
}

/** The missing records that may have taken a right away. */
interface Suspects {
  readonly entries: readonly SeqRange[];
  /** This device's records that were not final. */
  readonly own: readonly MessageId[];
}

export class MissingRecords {
  readonly #deps: MissingRecordsDeps;
  #holes: readonly SeqRange[] = [];
  #isOutdated = false;
  /** As of this start. The peer is reopened once there are none, so that no component sees the rights change. */
  #suspects: Suspects | null = null;

  constructor(deps: MissingRecordsDeps) {
    this.#deps = deps;
  }

  /** Call once the stored records are applied, and before anything acts on them. */
  async open(): Promise<void> {
    this.#suspects = await this.#findSuspects();
    if (this.#suspects === null) this.#deps.recovery.dispatch({ kind: 'rights-known' });
  }

  /** Ascending. */
  get holes(): readonly SeqRange[] {
    return this.#holes;
  }

  /** A hole was filled beneath this peer, which is about to be reopened. */
  get isOutdated(): boolean {
    return this.#isOutdated;
  }

  /** Call in log order. */
  trackHole(seq: Seq): void {
    this.#holes = withSeq(this.#holes, seq);
  }

  trackFilled(seqs: readonly Seq[]): void {
    const filled = seqs.map((seq): SeqRange => [seq, seq]);
    this.#holes = rangesWithout(this.#holes, filled);
    this.#isOutdated = true;
  }

  /** Whether the group's history has a record. `isFound`: this log has it. It can only stand behind the seq `after`. */
  exists(isFound: boolean, after: Seq = 0): Answer {
    if (isFound) return 'yes';
    const { recovery, runner } = this.#deps;
    const { current } = recovery;
    const mayBeInHole = this.#isOutdated || (this.#holes.at(-1)?.[1] ?? 0) > after;
    const mayEndEarly =
      current.doubt !== null ||
      current.damage?.isOpen === true ||
      isRepairing(current, this.#commit, wallNow()) ||
      (runningRepairOf(current, wallNow()) !== null && !runner.isCaughtUp);
    return mayBeInHole || mayEndEarly || this.areRightsUnknown ? 'unknown' : 'no';
  }

  /** Whether any record may be missing. */
  get mayBeAny(): boolean {
    return this.exists(false) === 'unknown';
  }

  /**
   * A missing record may have removed a member, retired a device, dismissed an admin, or ended an invite. Any right in the roster may then
   * be gone. So this peer admits nobody, and exchanges nothing but the missing entries (services/member-confirmation.ts).
   */
  get areRightsUnknown(): boolean {
    return this.#suspects !== null;
  }

  /** The entries among those missing records. */
  get suspectEntries(): readonly SeqRange[] {
    return this.#suspects?.entries ?? [];
  }

  /** Every device that the roster lists could read the log up to this seq, whatever is missing. */
  get readableTo(): Seq {
    if (this.#suspects === null) return Infinity;
    const [first] = this.#suspects.entries;
    return first === undefined ? (this.#deps.recovery.current.damage?.commit ?? 0) : first[0] - 1;
  }

  /** Whether an invite that the log does not name was ever revoked. Its record and its revocation take two entries. */
  get isUnrecordedInviteRevoked(): Answer {
    const count = this.#holes.reduce((sum, [from, to]) => sum + to - from + 1, 0);
    return count < 2 ? 'no' : 'unknown';
  }

  /** Whether the entry that a hole replaces was a tombstone. */
  wasErased(seq: Seq): Answer {
    return this.#deps.recovery.current.damage?.erased?.includes(seq) === true ? 'yes' : 'unknown';
  }

  /** Whether the records that made the rights unknown have all come back since this start. */
  async haveSuspectsReturned(): Promise<boolean> {
    return this.areRightsUnknown && (await this.#findSuspects()) === null;
  }

  /** The parts of `ranges` that this log lacks. */
  lackedAmong(ranges: readonly SeqRange[]): readonly SeqRange[] {
    return rangesWithout(ranges, wholeAmong(ranges, { commit: this.#commit, holes: this.#holes }));
  }

  extend(status: PeerStatus): PeerStatus {
    if (!this.mayBeAny) return status;
    const holes = this.#holes;
    return { ...status, mayLackRecords: true, ...(holes.length > 0 && { holes }) };
  }

  async #findSuspects(): Promise<Suspects | null> {
    const { canTakeRights, recovery, store } = this.#deps;
    const { damage } = recovery.current;
    // A healing that was stored without this knowledge says nothing about its holes.
    const { entries: ranges = damage?.isOpen === true ? this.#holes : [], own: ids = [] } =
      damage?.suspects ?? {};
    const forkedAt = damage?.hasForked === true ? this.#deps.forkedAt() : Infinity;
    const replaced = rangesWithout(ranges, [[1, forkedAt - 1]]);
    const entries = rangesCovering([...this.lackedAmong(ranges), ...replaced]);
    const lost = ids.length > 0 && canTakeRights() ? ids : [];
    const logged = lost.length === 0 ? [] : await store.findIds(lost);
    const own = lost.filter((id) => !logged.includes(id));
    return entries.length + own.length === 0 ? null : { entries, own };
  }

  get #commit(): Seq {
    const { runner, store } = this.#deps;
    return runner.replica === null ? (store.stored.durable?.commitIndex ?? 0) : runner.commitIndex;
  }
}
