/** Carries out shared/succession.ts in a group without typed ids: hands the vote over, settles the admins after a takeover, and reports what a stall rests on. */
import type { PeerKey, PersonKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { statusQuorumOf } from '../../../shared/quorum-view.ts';
import { APPOINTMENT, HANDOVER, hasTrait } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import { mayHaveMissedMail } from '../../../shared/status/mailbox.ts';
import type { PeerStatus, SuccessionStatus } from '../../../shared/status/peer.ts';
import {
  mayGetVote,
  type Observations,
  soleVoterOf,
  STALLED_AFTER_MS,
  successorOf,
} from '../../../shared/succession.ts';
import { HOUR_MS } from '../../../shared/util/durations.ts';
import { wallNow } from '../../util/clock.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { StanceKeeper } from './stance-keeper.ts';

export interface SuccessionDeps extends ServiceParts {
  readonly mailbox: Pick<Mailbox, 'activeAt'>;
  readonly stance: StanceKeeper;
}

export class Succession implements StatusExtension {
  readonly #deps: SuccessionDeps;
  /** See `SuccessionStatus.waitingSince`. Infinity if nothing waits, and null after a commit, until it is needed. */
  #waitingSince: number | null = null;
  /** See `SuccessionStatus.talkedAt`. It is looked up once an hour. */
  #talk = { at: 0, checkedAt: 0 };
  #hasKeptRank = false;
  readonly #dismissed = new Set<PersonKey>();

  constructor(deps: SuccessionDeps) {
    this.#deps = deps;
  }

  get #observations(): Observations {
    return { now: wallNow(), activeAt: (device) => this.#deps.mailbox.activeAt(device) };
  }

  extend(status: PeerStatus): PeerStatus {
    const { directories, group, history, mailbox, stance } = this.#deps;
    if (group.hasTypedIds || status.commit === 0) return status;
    const waitingSince = status.established
      ? Infinity
      : (this.#waitingSince ??= oldestOf(history.snapshot()?.uncommitted ?? []));
    const handover = directories.handovers.by(soleVoterOf(status));
    const ownKeysAt = directories.mail.deviceOf(group.self)?.publishedAt ?? 0;
    const activeAt = status.members
      .filter(({ admin, voter }) => voter || admin === true)
      .map(({ key }) => [key, Math.max(ownKeysAt, mailbox.activeAt(key))] as const);
    const isInformed =
      stance.isCaughtUp(status) && !stance.isAboutToFork && !mayHaveMissedMail(status.mailbox);
    const succession: SuccessionStatus = {
      isInformed,
      ...(group.roster.isLastingAdmin(group.selfPerson) && { isLastingAdmin: true }),
      ...(isInformed && { talkedAt: this.#talkedAt }),
      activeAt: Object.fromEntries(activeAt),
      ...(waitingSince < Infinity && {
        waitingSince: Math.max(waitingSince, this.#lastFinalAt),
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

  get #talkedAt(): number {
    const log = this.#deps.runner.replica?.inspect();
    const now = wallNow();
    if (log === undefined || Math.abs(now - this.#talk.checkedAt) < HOUR_MS) return this.#talk.at;
    // If the last week's entries fill the memory, there has been talk enough.
    this.#talk = { at: log.tailFrom > 1 ? now - STALLED_AFTER_MS : 0, checkedAt: now };
    for (let seq = log.tailFrom; seq <= log.commitIndex; seq++) {
      const entry = log.entryAt(seq);
      if (entry?.kind === 'message' && oldestOf([entry]) < now - STALLED_AFTER_MS)
        this.#talk.at = entry.sentAt;
    }
    return this.#talk.at;
  }

  mayGetVote(key: PeerKey): boolean {
    const { group, status } = this.#deps;
    return group.hasTypedIds || mayGetVote(status.current(), key);
  }

  /** Whether this peer's departure would take the only vote along. A connected voter gets the vote by the graceful leave. */
  get mustHandOver(): boolean {
    const { group, stance } = this.#deps;
    if (group.hasTypedIds || stance.hold === 'handed-over' || stance.isAboutToFork) return false;
    const status = this.#deps.status.current();
    const meetsVoter = statusQuorumOf(status).connected.length > 1;
    return soleVoterOf(status) === group.self && !meetsVoter && !status.diverged;
  }

  /** Makes the queued records final, gives up the vote for good, and names the successor. */
  async handOver(personStays: boolean): Promise<void> {
    const { group, history, outbox, runner, stance, status } = this.#deps;
    await outbox.whenDrained();
    await runner.whenDurable();
    runner.runTurn();
    const appointedAt = (device: PeerKey): number => group.roster.appointedAt(device);
    const successor = successorOf(status.current(), this.#observations, {
      appointedAt,
      personStays,
    });
    if (successor === null || group.id === null) return;
    stance.handOver();
    runner.runTurn();
    const terms = { groupId: group.id, seq: history.lastMessageSeq, successor };
    await outbox.sendWithoutEvent(HANDOVER, terms);
  }

  afterTurn({ committed, events }: Ready): void {
    if (committed.length > 0) this.#waitingSince = null;
    if (this.#waitingSince === null) return;
    const arrived = events.flatMap((event) => ('message' in event ? event.message : []));
    this.#waitingSince = Math.min(this.#waitingSince, oldestOf(arrived));
  }

  /** Call while this peer is caught up. */
  settleAdmins(): void {
    const { group, status } = this.#deps;
    if (group.hasTypedIds || status.current().voterSets.length === 0) return;
    this.#dismissInterimAdmins();
    this.#keepRank();
  }

  /**
   * An interim admin appoints itself, which fixes its rank in every version. Otherwise its own appointees would outrank and dismiss it
   * after its next fork, as when it gets a new phone.
   */
  #keepRank(): void {
    const { group, outbox } = this.#deps;
    if (this.#hasKeptRank || !group.roster.sharesForkRank(group.selfPerson)) return;
    this.#hasKeptRank = true;
    void outbox.sendWithoutEvent(APPOINTMENT, { who: group.selfPerson, isAdmin: true });
  }

  /**
   * Interim admins lose their rights when an admin votes in their fork (roster/admins.ts). An admin without a vote has the same effect
   * through ordinary records.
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
      void outbox.sendWithoutEvent(APPOINTMENT, { who, isAdmin: false });
    }
  }
}

/** When the oldest of the records that a user has caused was written; Infinity if there is none. */
function oldestOf(records: readonly Message[]): number {
  return records
    .filter(({ body }) => !hasTrait(recordTypeOf(body), 'bookkeeping'))
    .reduce((oldest, { sentAt }) => Math.min(oldest, sentAt), Infinity);
}
