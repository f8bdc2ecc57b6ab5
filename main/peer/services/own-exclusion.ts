/** This peer's own exclusion, by a removal or a retirement: verifies the evidence that a member sends, stores the record, and asks again at each start. */
import { RETIREMENT } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import {
  decodeExclusionEvidence,
  type ExclusionEvidence,
} from '../admission/exclusion-evidence.ts';
import type { GroupParts } from '../group/parts.ts';

/** How long a start asks the members. A peer that ends with an error, instead of staying open, must not keep its user waiting. */
const ASKING_MS = { open: 10 * 60_000, ending: 5_000 };

type OwnExclusionDeps = Pick<
  GroupParts,
  'directories' | 'group' | 'lifecycle' | 'missingRecords' | 'options' | 'runner'
>;

export class OwnExclusion {
  readonly #deps: OwnExclusionDeps;
  #isAsking = false;

  constructor(deps: OwnExclusionDeps) {
    this.#deps = deps;
  }

  /** The peer counts as excluded and writes nothing, but follows the group's log. */
  get isAsking(): boolean {
    return this.#isAsking;
  }

  /**
   * Call when the replica starts. A stored exclusion that is not final here may be void: its author may have been retired or dismissed
   * before. Only the group's log can show that, so the peer keeps running for a while.
   */
  askIfNotFinal(): void {
    const { group, lifecycle, options } = this.#deps;
    if (!group.roster.excluded.has(group.self) || this.#isCertain) return;
    this.#isAsking = true;
    const askingMs = ASKING_MS[options.staysOpenIfExcluded === true ? 'open' : 'ending'];
    lifecycle.timeouts.after(askingMs, () => {
      this.#isAsking = false;
      this.stopIfExcluded();
    });
  }

  /** A final exclusion may be void too, if its author's dismissal is missing here. */
  get #isCertain(): boolean {
    const { group, missingRecords } = this.#deps;
    return group.roster.isExclusionFinal(group.self) && !missingRecords.areRightsUnknown;
  }

  /** Call after the roster has changed. Returns whether the peer has stopped. */
  stopIfExcluded(): boolean {
    const { roster, self } = this.#deps.group;
    const isExcluded = roster.excluded.has(self);
    if (!isExcluded || this.#isCertain) this.#isAsking = false;
    if (!isExcluded || this.#isAsking) return false;
    this.#deps.lifecycle.stopAsExcluded();
    return true;
  }

  /** Applies the evidence in a REMOVED refusal. Returns false if it does not prove that this peer was excluded. */
  applyEvidence(bytes: Uint8Array): boolean {
    const { directories, group } = this.#deps;
    const { roster, self } = group;
    const decoded = decodeExclusionEvidence(bytes);
    if (decoded === null) return false;
    const { isFinal, message, vouchers = [] } = decoded;
    // Its author may be an admin whose own removal is missing here.
    if (!isFinal && this.#deps.missingRecords.areRightsUnknown) return true;
    const newVouchers = vouchers.filter(
      (voucher) =>
        roster.lacksProofRecord(voucher) &&
        group.isIntact(voucher) &&
        directories.applyEvidence(voucher, 'pending'),
    );
    const evidence = { isFinal, message, vouchers: newVouchers };
    if (roster.wouldExclude(message)) {
      if (directories.applyEvidence(message, 'pending')) this.persistIfOwn(evidence, 'back');
    } else if (isFinal && !roster.excluded.has(self)) {
      // If two admins remove each other, the committed record beats this peer's pending one.
      if (directories.applyEvidence(message, 'final-elsewhere'))
        this.persistIfOwn(evidence, 'front');
    }
    if (!roster.excluded.has(self)) return false;
    // A member that has not committed the record knows no more than this peer.
    if (isFinal) this.#isAsking = false;
    this.stopIfExcluded();
    return true;
  }

  /**
   * Stores the record that removes this peer, since at the next start no member may be online to send it again. A retirement that
   * is not final is not stored: a competing retirement may still void it, so the next start learns the outcome from the members.
   *
   * The order decides which of two mutual removals wins, since the next start applies the pending records as they are stored. A removal that
   * is already final goes to the 'front', ahead of this peer's own; 'back' keeps the order of arrival.
   */
  persistIfOwn(evidence: ExclusionEvidence, at: 'front' | 'back'): void {
    const { isFinal, message, vouchers = [] } = evidence;
    const { group, runner } = this.#deps;
    if (group.roster.excluded.get(group.self)?.id !== message.id) return;
    if (recordTypeOf(message.body) === RETIREMENT && !isFinal) return;
    const records = [...vouchers, message];
    for (const record of at === 'front' ? records.toReversed() : records)
      runner.persistPending(record, at);
  }
}
