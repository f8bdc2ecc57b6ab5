/** Gathers the observations for shared/stance.ts, and carries its stance out. Nothing else holds the vote, or asks the host for a fork. */
import { RETENTION_MS } from '../../../shared/mailbox/state.ts';
import { isLive, type PeerKey, type Seq } from '../../../shared/model.ts';
import type { ProtocolFrame } from '../../../shared/protocol/frames.ts';
import type { MailInput, Ready } from '../../../shared/protocol/ready.ts';
import type { Epoch } from '../../../shared/protocol/types.ts';
import { needsChallenge, type Stance, stanceOf } from '../../../shared/stance.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { soleVoterOf, STALLED_AFTER_MS } from '../../../shared/succession.ts';
import { wallNow } from '../../util/clock.ts';
import { promiseAfterRefusal } from '../data-folder/rejoin.ts';
import { runningRepairOf } from '../data-folder/repair.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';
import { now } from '../mailbox/now.ts';
import type { ServiceParts } from '../services/parts.ts';

/** An action restarts the peer, so it waits this long for a command of several records to complete. A hold acts at once. */
const ACT_DELAY_MS = 300;

export interface StanceKeeperDeps extends ServiceParts {
  readonly mailbox: Mailbox;
  /** See `Situation.hasForkFailed`. */
  readonly hasForkFailed: boolean;
  /** Called a moment after the status has changed, if this peer is caught up and stays in its fork. */
  readonly onCalm: () => void;
}

export class StanceKeeper implements StatusExtension {
  readonly #deps: StanceKeeperDeps;
  /** The stance that the replica has been told of. */
  #applied: Pick<Stance, 'abstains' | 'awaited' | 'hold'> = {
    hold: null,
    abstains: false,
    awaited: [],
  };
  #isHandingOver = false;
  #isScheduled = false;
  #hasAskedForRestart = false;

  constructor(deps: StanceKeeperDeps) {
    this.#deps = deps;
  }

  get hold(): Stance['hold'] {
    return this.#applied.hold;
  }

  /** Whether the host is about to reopen this peer on a rewritten log, which makes a graceful leave pointless. */
  get isAboutToFork(): boolean {
    return this.#hasAskedForRestart || this.hold === 'forking';
  }

  get commitLimit(): Seq {
    return this.#deps.forkAnnouncements.isEmpty ? Infinity : this.#decide().commitLimit;
  }

  extend(status: PeerStatus): PeerStatus {
    const { awaited } = this.#applied;
    return awaited.length === 0 ? status : { ...status, awaited };
  }

  /** Raises the doubts of this start. Call after the mailbox has opened, and before the replica starts. */
  async open(): Promise<void> {
    const { doubts, group, mailbox, metadata, options, witnesses } = this.#deps;
    const { stale } = metadata.current;
    const since = mailbox.lastContactAt;
    // A backup may have been made during an earlier doubt, whose answers must not count again.
    if (stale && stale !== 'restored') doubts.update({ doubt: null });
    if (stale) witnesses.raise('restored', since);
    // The author of a fork has its whole history.
    if (mailbox.reading !== 'off' && !group.hasTypedIds && options.fork?.kind !== 'create') {
      if (wallNow() - since >= STALLED_AFTER_MS) witnesses.raise('away', since);
      if (wallNow() - since > RETENTION_MS || mailbox.wasUnconfirmed)
        witnesses.raise('mail-expired', since);
    }
    this.#applied = this.#decide();
    if (!stale) return;
    await doubts.whenSaved();
    await metadata.update({ stale: 'restored' });
  }

  /** See `Situation.isCaughtUp`. */
  isCaughtUp({ commit, peers, progress }: PeerStatus): boolean {
    const isBehindPeer = peers.some((peer) => isLive(peer) && peer.commit > commit);
    return progress === null && !isBehindPeer && !this.#deps.mailbox.lacksHistory;
  }

  #decide(): Stance {
    const { directories, doubts, forkAnnouncements, group, history, mailbox } = this.#deps;
    const status = this.#deps.status.current();
    const handover = directories.handovers.by(soleVoterOf(status));
    return stanceOf({
      now: now(),
      status,
      hasTypedIds: group.hasTypedIds,
      activeAt: (device) => mailbox.activeAt(device),
      mail: mailbox.reading,
      isCaughtUp: this.isCaughtUp(status),
      doubt: this.#deps.witnesses.observe(status),
      forks: forkAnnouncements.observe(handover?.successor ?? null),
      withoutQuorumSince: forkAnnouncements.withoutQuorumSince,
      lastMessageSeq: history.lastMessageSeq,
      hasForkFailed: this.#deps.hasForkFailed,
      // The record outlasts an interrupted leave.
      hasHandedOver: this.#isHandingOver || directories.handovers.by(group.self) !== null,
      handover,
      takesOver: this.#deps.options.takesOver ?? 'if-named',
      isExcludedBySelf: (device) => group.roster.excluded.get(device)?.author === group.self,
      repairedAfter: runningRepairOf(doubts.current)?.after ?? null,
    });
  }

  /** Decides anew, so that no turn of the replica runs on an outdated stance. A healthy group skips that. */
  beforeTurn(): void {
    const { divergence, doubts, forkAnnouncements, mailbox, status, witnesses } = this.#deps;
    const isHealthy = doubts.current.doubt === null && !divergence.differs;
    if (isHealthy && this.hold === null && !forkAnnouncements.hasNews && !this.#isHandingOver)
      return;
    const [before, stance] = [this.#applied, this.#decide()];
    this.#applied = stance;
    if (stance.doubt !== 'open') this.#endDoubt(stance.doubt);
    else if (mailbox.reading === 'read') witnesses.challenge();
    if ((before.hold === null) !== (stance.hold === null))
      this.#tell({ kind: stance.hold === null ? 'read' : 'hold' });
    if (before.hold !== stance.hold || before.awaited.join() !== stance.awaited.join())
      status.invalidate();
    if (stance.action.kind !== 'none') this.#actSoon();
  }

  #endDoubt(outcome: 'confirmed' | 'moot'): void {
    const { doubts, mailbox } = this.#deps;
    const { doubt } = doubts.current;
    if (doubt === null) return;
    doubts.update({ doubt: null });
    if (outcome === 'moot' || !needsChallenge(doubt.kind)) return;
    doubts.update({ hasRecovered: true });
    this.#tell({ kind: 'confirmed' });
    if (this.#isSoleVoter) mailbox.forgetLaterSeqs();
  }

  get #isSoleVoter(): boolean {
    const status = this.#deps.status.current();
    return soleVoterOf(status) === status.key && status.voters.includes(status.id);
  }

  #tell(mail: MailInput): void {
    this.#deps.runner.queueAndSchedule({ kind: 'mail', mail });
  }

  afterTurn({ committed, status }: Ready, hasStatusChanged: boolean): void {
    const { group, mailbox, runner, witnesses } = this.#deps;
    if (status?.stale === true) witnesses.raise('behind', mailbox.lastContactAt);
    if (!group.hasTypedIds && (hasStatusChanged || committed.length > 0) && runner.commitIndex > 0)
      this.#actSoon();
  }

  #actSoon(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#deps.lifecycle.timeouts.after(ACT_DELAY_MS, () => this.#act());
  }

  #act(): void {
    const { forkAnnouncements, lifecycle, onCalm, status } = this.#deps;
    this.#isScheduled = false;
    if (lifecycle.rejectsCommands || this.#hasAskedForRestart) return;
    const { action } = this.#decide();
    this.#hasAskedForRestart = action.kind === 'take-over' || action.kind === 'repair';
    if (action.kind === 'take-over') lifecycle.emit({ kind: 'takeover-due' });
    if (action.kind === 'repair') lifecycle.emit({ kind: 'repair-due' });
    if ('by' in action) forkAnnouncements.report(action.by, action.kind);
    if (!this.isAboutToFork && this.isCaughtUp(status.current())) onCalm();
  }

  /** Gives up the vote for good, from the next turn on. */
  handOver(): void {
    this.#isHandingOver = true;
  }

  /** Whether to drop a frame, because it could make this peer's vote count. */
  refusesFrame(from: PeerKey, { kind }: ProtocolFrame): boolean {
    if (this.hold === 'handed-over') return this.#deps.group.hasVote(from);
    const isBallot = kind === 'election' || kind === 'support' || kind === 'prepare';
    return isBallot && this.#applied.abstains;
  }

  /**
   * Handles a member's claim that this peer has made higher promises, by making them again (M8): under another id it might take the group's
   * only vote along. That is safe for a peer that abstains, and for a sole voter that has numbered nothing in doubt. Returns false for any other.
   */
  restoresPromise(theirs: Epoch | null): boolean {
    const { doubts, group, mailbox, runner, witnesses } = this.#deps;
    const { doubt, hasRecovered } = doubts.current;
    const isHeld = doubt !== null || (this.hold !== null && !group.hasTypedIds);
    if (!this.#applied.abstains && !(this.#isSoleVoter && (isHeld || hasRecovered))) return false;
    if (!hasRecovered) witnesses.raise('restored', mailbox.lastContactAt);
    this.#tell({ kind: 'promise', promised: promiseAfterRefusal(runner.durablePromise, theirs) });
    return true;
  }
}
