/** Gathers the observations for shared/recovery/stance.ts, and carries its stance out. Nothing else holds the vote, or asks the host for a fork. */
import { RETENTION_MS } from '../../../shared/mailbox/state.ts';
import type { PeerKey, Seq } from '../../../shared/model.ts';
import type { Epoch } from '../../../shared/protocol/types.ts';
import type { ProtocolFrame } from '../../../shared/protocol/frames.ts';
import type { MailInput, Ready } from '../../../shared/protocol/ready.ts';
import { DEPARTURE } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import {
  doubtsAtStart,
  needsChallenge,
  rivalsOf,
  runningRepairOf,
} from '../../../shared/recovery/recovery.ts';
import {
  isLed,
  isLevelWithPeers,
  reactionToRefusal,
  type Stance,
  stanceOf,
} from '../../../shared/recovery/stance.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { soleVoterOf } from '../../../shared/succession.ts';
import { wallNow, yieldToEventLoop } from '../../util/clock.ts';
import { promiseAfterRefusal } from '../data-folder/rejoin.ts';
import { uncommittedOnDisk } from '../group/history.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';
import { now } from '../mailbox/now.ts';
import type { ConnectionRefused } from '../network/connections.ts';
import type { ServiceParts } from '../services/parts.ts';
import { HAS_LEFT, mayRefuseFatally, OLD_COPY_ERROR } from '../services/refusal-handler.ts';

export interface StanceKeeperDeps extends ServiceParts {
  readonly mailbox: Mailbox;
  /** See `Situation.hasForkFailed`. */
  readonly hasForkFailed: boolean;
  /** Called after the status has changed, if this peer is caught up and stays in its fork. */
  readonly onCalm: () => void;
}

export class StanceKeeper implements StatusExtension {
  readonly #deps: StanceKeeperDeps;
  /** The stance that the replica has been told of. */
  #applied: Pick<Stance, 'abstains' | 'awaited' | 'hold' | 'splitFrom'> = {
    hold: null,
    abstains: false,
    awaited: [],
    splitFrom: [],
  };
  /** `own`: this folder has written a departure, or is about to. */
  #departure: 'none' | 'own' | 'handing-over' = 'none';
  /** An action restarts the peer, so none follows it. */
  #acting: 'no' | 'soon' | 'restarting' = 'no';

  constructor(deps: StanceKeeperDeps) {
    this.#deps = deps;
  }

  get hold(): Stance['hold'] {
    return this.#applied.hold;
  }

  /** Whether the host is about to reopen this peer on a rewritten log, which makes a graceful leave pointless. */
  get isAboutToFork(): boolean {
    return this.#acting === 'restarting' || this.hold === 'forking';
  }

  get commitLimit(): Seq {
    return this.#deps.forkAnnouncements.isEmpty ? Infinity : this.#decide().commitLimit;
  }

  extend(status: PeerStatus): PeerStatus {
    const { options, recovery } = this.#deps;
    const { awaited, splitFrom } = this.#applied;
    const inOwnFork = rivalsOf(recovery.current, status);
    const rivals = [...new Set([...inOwnFork, ...splitFrom])];
    const isRepaired =
      options.fork?.kind === 'repair' && runningRepairOf(recovery.current, wallNow()) !== null;
    if (!recovery.differs && !isRepaired && awaited.length + rivals.length === 0) return status;
    return {
      ...status,
      ...(recovery.differs ? { diverged: true } : isRepaired && { isRepaired }),
      ...(awaited.length > 0 && { awaited }),
      ...(rivals.length > 0 && { conflict: true, conflictWith: rivals }),
      ...(splitFrom.length > 0 && inOwnFork.length === 0 && { isSplit: true }),
    };
  }

  /** Raises the doubts of this start. Call after the mailbox has opened, and before the replica starts. */
  async open(): Promise<void> {
    const { group, mailbox, metadata, options, recovery, store } = this.#deps;
    const { stale } = metadata.current;
    const since = mailbox.lastContactAt;
    const { durable } = store.stored;
    const commit = durable?.commitIndex ?? 0;
    recovery.dispatch({
      kind: 'started',
      isNewCopy: Boolean(stale) && stale !== 'restored',
      commit,
    });
    // The author of a fork has its whole history.
    const reliesOnMail =
      mailbox.reading !== 'off' && !group.hasTypedIds && options.fork?.kind !== 'create';
    const awayMs = reliesOnMail ? wallNow() - since : 0;
    const hasMailExpired = awayMs > RETENTION_MS || (reliesOnMail && mailbox.wasUnconfirmed);
    for (const why of doubtsAtStart({ isStale: Boolean(stale), awayMs, hasMailExpired }))
      recovery.dispatch({ kind: 'doubted', why, since });
    // A departure that was taken back counts again from its commit until that of the name record after it.
    const isDeparting = (durable === null ? [] : uncommittedOnDisk(durable)).some(
      ({ author, body }) => author === group.self && recordTypeOf(body) === DEPARTURE,
    );
    if (isDeparting || group.roster.departed.has(group.self)) this.#departure = 'own';
    this.#applied = this.#decide();
    if (stale) await metadata.update({ stale: 'restored' });
  }

  /** See `Situation.isCaughtUp`. */
  isCaughtUp(status: PeerStatus): boolean {
    return isLevelWithPeers(status) && !this.#deps.mailbox.lacksHistory;
  }

  #decide(): Stance {
    const { directories, forkAnnouncements, group, history, mailbox, recovery } = this.#deps;
    const status = this.#deps.status.current();
    const handover = directories.handovers.by(soleVoterOf(status));
    const isCaughtUp = this.isCaughtUp(status);
    // A later entry may cancel the departure.
    if (this.#isListedAsGone && isCaughtUp) recovery.dispatch({ kind: 'left' });
    if (isLed(status)) recovery.dispatch({ kind: 'led' });
    return stanceOf({
      ...this.#deps.logEvidence.observe(status),
      recovery: recovery.current,
      now: now(),
      status,
      hasTypedIds: group.hasTypedIds,
      activeAt: (device) => mailbox.activeAt(device),
      isAuthorised: (device) => group.roster.isAuthorised(device),
      mayFillHole: this.#deps.holeFiller.mayBeFilledBy,
      areRightsUnknown: this.#deps.missingRecords.areRightsUnknown,
      mail: mailbox.reading,
      isCaughtUp,
      forks: forkAnnouncements.observe(handover?.successor ?? null),
      withoutQuorumSince: forkAnnouncements.withoutQuorumSince,
      lastMessageSeq: history.lastMessageSeq,
      hasForkFailed: this.#deps.hasForkFailed,
      // The record outlasts an interrupted leave.
      hasHandedOver:
        this.#departure === 'handing-over' || directories.handovers.by(group.self) !== null,
      handover,
      takesOver: this.#deps.options.takesOver ?? 'if-named',
      isExcludedBySelf: (device) => group.roster.excluded.get(device)?.author === group.self,
    });
  }

  get #isListedAsGone(): boolean {
    const { roster, self } = this.#deps.group;
    return this.#departure === 'none' && roster.departed.has(self);
  }

  /** Decides anew, so that no turn of the replica runs on an outdated stance. A healthy group skips that. */
  beforeTurn(): void {
    const { forkAnnouncements, recovery, status, logEvidence } = this.#deps;
    const { doubt, oldCopy } = recovery.current;
    const isHealthy =
      doubt === null && oldCopy !== 'in-new-fork' && !recovery.differs && this.hold === null;
    const hasNews =
      forkAnnouncements.hasNews || this.#departure === 'handing-over' || this.#isListedAsGone;
    if (isHealthy && !hasNews && this.#applied.splitFrom.length === 0) return;
    const [before, stance] = [this.#applied, this.#decide()];
    this.#applied = stance;
    if (stance.doubt !== 'open') this.#endDoubt(stance);
    else if (stance.challenges) logEvidence.challenge();
    if ((before.hold === null) !== (stance.hold === null))
      this.#tell({ kind: stance.hold === null ? 'read' : 'hold' });
    const namesOthers = (['awaited', 'splitFrom'] as const).some(
      (list) => before[list].join() !== stance[list].join(),
    );
    if (before.hold !== stance.hold || namesOthers) status.invalidate();
    if (stance.action.kind !== 'none') this.#actSoon();
  }

  #endDoubt({ doubt: outcome, unmet }: Stance): void {
    const { mailbox, recovery } = this.#deps;
    const { doubt } = recovery.current;
    if (doubt === null) return;
    recovery.dispatch({ kind: 'reassured', unmet });
    if (outcome === 'moot' || !needsChallenge(doubt.kind)) return;
    this.#tell({ kind: 'confirmed' });
    const status = this.#deps.status.current();
    if (soleVoterOf(status) === status.key && status.voters.includes(status.id))
      mailbox.forgetLaterSeqs();
  }

  #tell(mail: MailInput): void {
    this.#deps.runner.queueAndSchedule({ kind: 'mail', mail });
  }

  afterTurn({ committed, status }: Ready, hasStatusChanged: boolean): void {
    const { forkAnnouncements, group, mailbox, recovery, runner } = this.#deps;
    if (status?.stale === true)
      recovery.dispatch({ kind: 'doubted', why: 'behind', since: mailbox.lastContactAt });
    const isSettled = forkAnnouncements.isEmpty && forkAnnouncements.withoutQuorumSince === null;
    const hasNews = hasStatusChanged || (committed.length > 0 && !isSettled);
    if (hasNews && !group.hasTypedIds && runner.commitIndex > 0) this.#actSoon();
  }

  /** An action restarts the peer, so a command of several records completes first. A hold acts at once. */
  #actSoon(): void {
    const { guard, outbox } = this.#deps;
    if (this.#acting !== 'no') return;
    this.#acting = 'soon';
    guard(async () => {
      do {
        await outbox.whenDrained();
        await yieldToEventLoop();
      } while (outbox.notYetDurableCount > 0 && !this.#deps.lifecycle.rejectsCommands);
      this.#act();
    });
  }

  #act(): void {
    const { forkAnnouncements, lifecycle, onCalm, status } = this.#deps;
    this.#acting = 'no';
    if (lifecycle.rejectsCommands) return;
    const { action } = this.#decide();
    if (action.kind === 'stop') return lifecycle.fail(HAS_LEFT);
    if (action.kind === 'restart-as-old-copy') return this.#restartAsOldCopy(null);
    if (action.kind === 'take-over' || action.kind === 'repair') {
      this.#acting = 'restarting';
      lifecycle.emit({ kind: action.kind === 'repair' ? 'repair-due' : 'takeover-due' });
    }
    if ('by' in action) forkAnnouncements.report(action.by, action.kind);
    if (!this.isAboutToFork && this.isCaughtUp(status.current())) onCalm();
  }

  /** `promised`: the promise of the member that has refused this peer, if one has. */
  #restartAsOldCopy(promised: Epoch | null): void {
    const { lifecycle, recovery } = this.#deps;
    recovery.dispatch({ kind: 'refused' });
    lifecycle.failAsRolledBack(OLD_COPY_ERROR, { promised, keepsId: true });
  }

  /** Call before this peer writes its departure. */
  beginLeaving(): void {
    this.#departure = 'own';
  }

  /** Gives up the vote for good, from the next turn on. */
  handOver(): void {
    this.#departure = 'handing-over';
  }

  /** Whether to drop a frame, because it could make this peer's vote count. */
  refusesFrame(from: PeerKey, { kind }: ProtocolFrame): boolean {
    if (this.hold === 'handed-over') return this.#deps.group.hasVote(from);
    const isBallot = kind === 'election' || kind === 'support' || kind === 'prepare';
    return isBallot && this.#applied.abstains;
  }

  /** Handles a member's claim that this peer has made higher promises (M8). Returns false if the peer may have to take a new id (S11). */
  keepsIdAfter({ key, promised }: ConnectionRefused): boolean {
    const { group, recovery, runner } = this.#deps;
    if (key === null) return false;
    const { current } = recovery;
    const status = this.#deps.status.current();
    const reaction = reactionToRefusal({ recovery: current, status }, key);
    if (reaction === 'promise-again')
      this.#tell({
        kind: 'promise',
        promised: promiseAfterRefusal(runner.durablePromise, promised),
      });
    // A peer that has no doubt believes only a voter.
    const isCredible =
      current.doubt !== null ||
      this.hold !== null ||
      mayRefuseFatally(key, group.self, runner.knownPeers);
    if (reaction === 'restart-as-old-copy' && isCredible) this.#restartAsOldCopy(promised);
    return reaction !== 'take-new-id';
  }
}
