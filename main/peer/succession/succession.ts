/** Carries out shared/succession.ts in a group without typed ids: hands the vote over, takes it over, and reports what a stall rests on. */
import { isLive, type PeerKey, type PersonKey } from '../../../shared/model.ts';
import type { ProtocolFrame } from '../../../shared/protocol/frames.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { statusQuorumOf } from '../../../shared/quorum-view.ts';
import { encodeHandover } from '../../../shared/record/handover.ts';
import { encodeAppointment } from '../../../shared/record/membership.ts';
import { APPOINTMENT, HANDOVER, hasTrait } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import { mayHaveMissedMail } from '../../../shared/status/mailbox.ts';
import type { PeerStatus, SuccessionStatus } from '../../../shared/status/peer.ts';
import {
  mayGetVote,
  type Observations,
  soleVoterOf,
  stallOf,
  successorOf,
} from '../../../shared/succession.ts';
import { wallNow } from '../../util/clock.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';
import type { ServiceParts } from '../services/parts.ts';

/** Changes of the status are batched for this long, so that a command of several records is complete before a takeover restarts the peer. */
const ACT_DELAY_MS = 300;

export interface SuccessionDeps extends ServiceParts {
  readonly mailbox: Pick<Mailbox, 'activeAt' | 'lacksHistory'>;
  /** See `ForkAnnouncementsDeps.hasForkFailed`. */
  readonly hasForkFailed: boolean;
}

export class Succession implements StatusExtension {
  readonly #deps: SuccessionDeps;
  /** See `SuccessionStatus.waitingSince`. Infinity if nothing waits, and null after a commit, until it is needed. */
  #waitingSince: number | null = null;
  #isScheduled = false;
  #isTakingOver = false;
  #hasKeptRank = false;
  readonly #dismissed = new Set<PersonKey>();

  constructor(deps: SuccessionDeps) {
    this.#deps = deps;
  }

  /** Whether the host is about to reopen this peer on a fork, which makes a graceful leave pointless. */
  get isAboutToFork(): boolean {
    return this.#isTakingOver || this.#deps.soleVoteHold.has('forking');
  }

  get #observations(): Observations {
    return { now: wallNow(), activeAt: (device) => this.#deps.mailbox.activeAt(device) };
  }

  extend(status: PeerStatus): PeerStatus {
    const { directories, group, history, mailbox } = this.#deps;
    if (status.established || group.hasTypedIds || status.commit === 0) return status;
    this.#waitingSince ??= oldestOf(history.snapshot()?.uncommitted ?? []);
    const handover = directories.handovers.by(soleVoterOf(status));
    const ownKeysAt = directories.mail.deviceOf(group.self)?.publishedAt ?? 0;
    const activeAt = status.members
      .filter(({ admin, voter }) => voter || admin === true)
      .map(({ key }) => [key, Math.max(ownKeysAt, mailbox.activeAt(key))] as const);
    const succession: SuccessionStatus = {
      isInformed: this.#isCaughtUp(status) && !mayHaveMissedMail(status.mailbox),
      activeAt: Object.fromEntries(activeAt),
      ...(this.#waitingSince < Infinity && {
        waitingSince: Math.max(this.#waitingSince, this.#lastFinalAt),
      }),
      ...(handover && { successor: { key: handover.successor, namedAt: handover.sentAt } }),
    };
    return { ...status, succession };
  }

  /** A record that is dated before the last final entry has reached the voters late, or has a wrong date. */
  get #lastFinalAt(): number {
    const { commitIndex, replica } = this.#deps.runner;
    const sentAt = replica?.inspect().entryAt(commitIndex)?.sentAt ?? 0;
    return sentAt > wallNow() ? 0 : sentAt;
  }

  /** Whether this peer has all that the relays and the connected peers can give it now. */
  #isCaughtUp({ commit, peers, progress }: PeerStatus): boolean {
    const { mailbox, soleVoteHold } = this.#deps;
    const isBehindPeer = peers.some((peer) => isLive(peer) && peer.commit > commit);
    return (
      progress === null && !isBehindPeer && !mailbox.lacksHistory && !soleVoteHold.has('forking')
    );
  }

  /** Whether to drop a frame: the JOIN of a computer that gets no vote, or any frame of a voter with which this peer could commit again. */
  refusesFrame(from: PeerKey, { kind }: ProtocolFrame): boolean {
    const { group, soleVoteHold, status } = this.#deps;
    if (soleVoteHold.has('handed-over')) return group.hasVote(from);
    return kind === 'join' && !group.hasTypedIds && !mayGetVote(status.current(), from);
  }

  /** Call before the replica starts: a handover outlasts an interrupted leave. */
  restore(): void {
    const { directories, group, soleVoteHold } = this.#deps;
    if (directories.handovers.by(group.self) !== null) soleVoteHold.set('handed-over', true);
  }

  /** Whether this peer's departure would take the only vote along. A connected voter gets the vote by the graceful leave. */
  get mustHandOver(): boolean {
    const { group, soleVoteHold } = this.#deps;
    if (group.hasTypedIds || soleVoteHold.has('handed-over') || this.isAboutToFork) return false;
    const status = this.#deps.status.current();
    const meetsVoter = statusQuorumOf(status).connected.length > 1;
    return soleVoterOf(status) === group.self && !meetsVoter && !status.diverged;
  }

  /** Makes the queued records final, gives up the vote for good, and names the successor. */
  async handOver(personStays: boolean): Promise<void> {
    const { group, history, outbox, runner, soleVoteHold, status } = this.#deps;
    await outbox.whenDrained();
    await runner.whenDurable();
    runner.runTurn();
    const appointedAt = (device: PeerKey): number => group.roster.appointedAt(device);
    const successor = successorOf(status.current(), this.#observations, {
      appointedAt,
      personStays,
    });
    if (successor === null || group.id === null) return;
    soleVoteHold.set('handed-over', true);
    runner.runTurn();
    const terms = { groupId: group.id, seq: history.lastMessageSeq, successor };
    await outbox.sendWithoutEvent(HANDOVER, encodeHandover(terms));
  }

  afterTurn({ committed, events }: Ready): void {
    if (committed.length > 0) this.#waitingSince = null;
    if (this.#waitingSince === null) return;
    const arrived = events.flatMap((event) => ('message' in event ? event.message : []));
    this.#waitingSince = Math.min(this.#waitingSince, oldestOf(arrived));
  }

  /** Call when the status has changed. */
  onStatus(): void {
    const { group, lifecycle, runner } = this.#deps;
    if (group.hasTypedIds || runner.commitIndex === 0 || this.#isScheduled) return;
    this.#isScheduled = true;
    lifecycle.timeouts.after(ACT_DELAY_MS, () => this.#act());
  }

  #act(): void {
    const { lifecycle } = this.#deps;
    this.#isScheduled = false;
    const status = this.#deps.status.current();
    if (lifecycle.rejectsCommands || this.#isTakingOver || !this.#isCaughtUp(status)) return;
    this.#isTakingOver = this.#isTakeoverDue(status);
    if (this.#isTakingOver) lifecycle.emit({ kind: 'takeover-due' });
    else if (status.voterSets.length > 0) {
      this.#dismissInterimAdmins();
      this.#keepRank();
    }
  }

  /**
   * An interim admin appoints itself, which fixes its rank in every version. Otherwise its own appointees would outrank and dismiss it
   * after its next fork, as when it gets a new phone.
   */
  #keepRank(): void {
    const { group, outbox } = this.#deps;
    if (this.#hasKeptRank || !group.roster.sharesForkRank(group.selfPerson)) return;
    this.#hasKeptRank = true;
    void outbox.sendWithoutEvent(
      APPOINTMENT,
      encodeAppointment({ who: group.selfPerson, isAdmin: true }),
    );
  }

  #isTakeoverDue(status: PeerStatus): boolean {
    const { directories, forkAnnouncements, group, hasForkFailed, options } = this.#deps;
    if (options.takesOver === 'never' || hasForkFailed || status.established) return false;
    if (
      forkAnnouncements.isTakenOver ||
      status.diverged ||
      this.#deps.soleVoteHold.has('unconfirmed-log')
    )
      return false;
    const handover = directories.handovers.by(soleVoterOf(status));
    if (handover?.successor === group.self) return status.commit >= handover.seq;
    const stall = stallOf(status, this.#observations);
    return (
      options.takesOver === 'if-named-or-excluding' &&
      handover === null &&
      stall?.kind === 'voters-gone' &&
      stall.takeover === 'allowed' &&
      stall.missing.some((voter) => group.roster.excluded.get(voter)?.author === group.self)
    );
  }

  /**
   * Interim admins lose their rights when an admin votes in their fork (roster/admins.ts). An admin without a vote has the same effect
   * through ordinary records, which older apps understand too.
   */
  #dismissInterimAdmins(): void {
    const { group, outbox } = this.#deps;
    const { roster, self, selfPerson } = group;
    for (const device of group.isAdmin ? roster.admins : []) {
      const who = roster.personOf(device);
      const isOutranked =
        roster.mayRemoveOrDemote(self, who) && !roster.mayRemoveOrDemote(device, selfPerson);
      if (!isOutranked || this.#dismissed.has(who)) continue;
      this.#dismissed.add(who);
      void outbox.sendWithoutEvent(APPOINTMENT, encodeAppointment({ who, isAdmin: false }));
    }
  }
}

/** When the oldest of the records that a user has caused was written; Infinity if there is none. */
function oldestOf(records: readonly Message[]): number {
  return records
    .filter(({ body }) => !hasTrait(recordTypeOf(body), 'bookkeeping'))
    .reduce((oldest, { sentAt }) => Math.min(oldest, sentAt), Infinity);
}
