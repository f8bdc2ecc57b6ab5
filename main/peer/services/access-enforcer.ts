/** Enforces the roster: disconnects removed members and peers whose admission failed, and ends this peer if it is one of them. */
import type { FatalCode, PeerError, PeerKey } from '../../../shared/model.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { monotonicNow } from '../../util/clock.ts';
import { WAIT } from '../admission/admission-refusals.ts';
import type { GroupParts } from '../group/parts.ts';
import type { LearnerEnforcer } from './learner-enforcer.ts';
import type { OwnExclusion } from './own-exclusion.ts';
import { fatalError } from './refusal-handler.ts';

export interface AccessEnforcerDeps extends Pick<
  GroupParts,
  'directories' | 'group' | 'lifecycle' | 'onlinePeers' | 'runner' | 'status'
> {
  readonly learnerEnforcer: LearnerEnforcer;
  readonly ownExclusion: OwnExclusion;
}

/**
 * This device was admitted for another person than its device link names: the link is wrong, or a malicious member has admitted
 * this key with its own invite.
 */
const ADMITTED_AS_OTHER_PERSON: PeerError = {
  code: 'NOT_INVITED',
  message:
    'The group has not admitted this peer as a device of the person in its link. Link it again, in an empty folder.',
  fatal: true,
};

export class AccessEnforcer {
  readonly #deps: AccessEnforcerDeps;
  /** The departed and removed members that the replica knows of. */
  #formerMembers: ReadonlySet<PeerKey> = new Set();
  /** The roster or a directory has changed since the last {@link enforce}. */
  #needsEnforcing = false;

  constructor(deps: AccessEnforcerDeps) {
    this.#deps = deps;
  }

  /** Call when a pending record may have changed the roster or a directory. */
  onPendingChange(message: Message): void {
    this.#deps.ownExclusion.persistIfOwn({ message, isFinal: false }, 'back');
    this.#onChange();
  }

  /** Call when a committed entry may have changed the roster or a directory. */
  onFinalChange(entry: Entry): void {
    this.#onChange();
    if (entry.kind === 'message') this.#enforceAdmission(entry);
  }

  #onChange(): void {
    this.#needsEnforcing = true;
    this.#deps.status.invalidate();
  }

  afterTurn(): void {
    if (this.#needsEnforcing) this.enforce();
    this.#disconnectUnconfirmed();
  }

  /**
   * Applies the removals and retirements among `messages` on receipt, before they are final, so that the removed member takes no part in
   * committing them. Removals without effect are skipped, because any peer can send any number of them.
   */
  applyExclusions(messages: readonly Message[]): void {
    const { directories, group } = this.#deps;
    // `messages` may include `voters` and `leader` entries. Their first byte is never a removal's record type.
    let isChanged = false;
    for (const message of messages) {
      if (!group.roster.wouldExclude(message) || !directories.applyPending(message)) continue;
      this.onPendingChange(message);
      isChanged = true;
    }
    if (isChanged) this.enforce();
  }

  /** If a committed entry is an invalid admission, disconnects its peer, or stops this peer if it is its own. */
  #enforceAdmission(entry: Entry): void {
    const { group, lifecycle, onlinePeers } = this.#deps;
    if (
      group.roster.isAuthorisedByFinalLog(group.self) &&
      group.roster.finalPersonOf(group.self) !== group.selfPerson
    ) {
      lifecycle.fail(ADMITTED_AS_OTHER_PERSON);
      return;
    }
    const isPresent = (who: PeerKey): boolean =>
      who === group.self || onlinePeers.hasConnectionTo(who);
    const failure = group.admissionControl?.refusalForVoidAdmission(entry, isPresent) ?? null;
    if (failure === null) return;
    const { refusal, who } = failure;
    if (who === group.self) lifecycle.fail(fatalError(refusal.code as FatalCode, refusal.message));
    onlinePeers.disconnectRefused((key) => (key === who ? refusal : null));
  }

  /** Disconnects removed members, and reports removed and departed members to the replica. */
  enforce(): void {
    const { group, onlinePeers, runner } = this.#deps;
    this.#needsEnforcing = false;
    const { excluded } = group.roster;
    if (this.#deps.ownExclusion.stopIfExcluded()) return;
    onlinePeers.disconnectRefused((key) => group.admissionControl?.refusalIfExcluded(key) ?? null);
    this.#deps.learnerEnforcer.enforce();
    // The checkpoints of a voter that has handed over don't lapse (M6).
    const { handovers } = this.#deps.directories;
    const departed = [...group.roster.departed].filter((key) => handovers.by(key) === null);
    const former = new Set([...departed, ...excluded.keys()]);
    if (excluded.has(group.self)) former.delete(group.self);
    const alreadyReported = this.#formerMembers;
    if (
      former.size === alreadyReported.size &&
      [...former].every((key) => alreadyReported.has(key))
    )
      return;
    this.#formerMembers = former;
    runner.queueAndSchedule({ kind: 'former-members', keys: former });
  }

  /** Disconnects peers that were accepted without a quorum, and whose admissions have never arrived. */
  #disconnectUnconfirmed(): void {
    const { group, onlinePeers } = this.#deps;
    const unconfirmed = group.admissionControl?.takeUnconfirmedPeers(monotonicNow()) ?? [];
    if (unconfirmed.length === 0) return;
    onlinePeers.disconnectRefused((key) => (unconfirmed.includes(key) ? WAIT : null));
  }
}
