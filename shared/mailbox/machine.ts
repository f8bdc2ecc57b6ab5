/**
 * The mailbox of one device as a state machine without I/O. It decides what to request from the relays, what to post, and which delivery
 * state to show the user. Its host reports the events that relays serve and the letters in them, and carries out the decisions. The
 * simulator is such a host too.
 */
import type { MessageId, PeerKey, Seq } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { THROTTLE_MS } from '../push/push-scheduler.ts';
import {
  type PushSection,
  shortIdOf,
  subscriptionIdOf,
  subscriptionIn,
  subscriptionsWithin,
} from '../push/section.ts';
import { ringsWhileOpen } from '../push/services.ts';
import { hasTrait } from '../record/record-types.ts';
import { recordTypeOf } from '../record/record.ts';
import { shortKeyOf } from '../short-key.ts';
import type { MailDelivery } from '../status/mailbox.ts';
import { DAY_MS, HOUR_MS, type Now } from '../util/durations.ts';
import { Cursors, type StoredEvent, EVENT_TIME_RESOLUTION_MS } from './cursors.ts';
import { Deliveries } from './deliveries.ts';
import { type LetterContents, Deposits } from './deposits.ts';
import { DEVICES_MAX } from './directory.ts';
import { type Letter, recordsIn } from './letter.ts';
import { lacksSubscription, PostingNeeds, REFILL_ENTRIES_MAX } from './needs.ts';
import { relaysInUse } from './overlap.ts';
import { Pacing } from './pacing.ts';
import {
  type PlannerDecision,
  type DueSubscriptions,
  type PostJob,
  Planner,
  type Planning,
  type PlannerInput,
} from './planner.ts';
import {
  CLOCK_ERROR_MS,
  type DeviceProgress,
  ensureProgress,
  type MailDeviceInfo,
  type MailGroup,
  ensureProgressFor,
  type MailState,
  type OwnRecord,
  RETENTION_MS,
  subscriptionsOf,
} from './state.ts';

/** If a device's receipt is dated this long after a letter and does not acknowledge it, assume that the device never got the letter. */
const LETTER_MISSED_AFTER_MS = 2 * DAY_MS;
/** A device that has posted nothing for this long asks for a refill: its mail may have expired, and is no longer reposted. */
const SILENCE_MS = 7 * DAY_MS;
/**
 * A repeated join request gets another welcome only if the last one is older than this. A younger one may have been in transit when
 * the request was posted.
 */
const WELCOME_LOST_MS = DAY_MS;
/** An event that no relay has stored delays the next one's time by at most this. Relays may have refused it for a clock that was ahead. */
const UNSTORED_LEAD_MS = 60_000;
/** Room for push subscriptions in one letter: about 45. */
export const SUBSCRIPTIONS_BYTES = 48 * 1024;

/** The parts of a letter that the machine reads. */
export type LetterSummary = Pick<
  Letter,
  'messages' | 'push' | 'receipt' | 'recipients' | 'segment' | 'sender' | 'sentAt' | 'welcome'
>;

/** One event of a letter that this device has posted. */
export interface PostedEvent {
  readonly id: string;
  readonly createdAt: number;
  /** The relays from which it was read back. */
  readonly storedAt: readonly string[];
}

export interface DeliveryStatus {
  readonly deliveries: readonly MailDelivery[];
  /** See `MailboxStatus.unposted`. */
  readonly unposted: number;
  /** See `MailboxStatus.reposting`. */
  readonly reposting: number;
  /** Those of `unposted` that neither a relay nor another device has. */
  readonly unsent: readonly MessageId[];
  /** See `MailboxStatus.unwelcomed`. */
  readonly unwelcomed: number;
}

export class MailMachine {
  readonly cursors: Cursors;
  readonly deliveries: Deliveries;
  readonly pacing = new Pacing();
  #group: MailGroup = {
    self: '',
    commit: 0,
    devices: [],
    absent: [],
    relays: [],
    replaced: [],
    invitedAt: () => 0,
    oldestInviteAt: Infinity,
    addressOf: String,
  };
  readonly #state: MailState;
  readonly #deposits: Deposits;
  /**
   * `lastMailedSeq` is the commit index after the last mailed record was applied, `lastForwardedSeq` is set by {@link onForwarded}, and
   * `reportedReadSeq` is the read mark in the last receipt that this device posted. While that is below either of the others, a new receipt
   * is due whenever the user reads further.
   */
  readonly #reading = { lastMailedSeq: 0, lastForwardedSeq: 0, reportedReadSeq: 0 };
  /** The last pending record that came by mail. Until it is final, `lastMailedSeq` follows the commit index. */
  #lastMailedPendingId: MessageId | null = null;
  #lastContactAt: number;
  #lastEventTime = 0;
  /** The length of the long absence that has ended since startup; Infinity if none has. */
  #absenceMs = Infinity;
  /** For each relay that had letters at the last read: the age of the oldest letter that it has served since startup. */
  readonly #keptMs: Map<string, number>;

  /** Changes `state` in place, which the host persists. */
  constructor(state: MailState) {
    this.#state = state;
    this.cursors = new Cursors(state);
    this.deliveries = new Deliveries(state.own);
    this.#deposits = new Deposits(state);
    const used = Object.entries(state.cursors).filter(([, { byKey }]) =>
      Object.values(byKey).some(({ recent }) => recent.length > 0),
    );
    this.#keptMs = new Map(used.map(([relay]) => [relay, 0]));
    this.#lastContactAt = Math.max(
      state.postedAt,
      ...Object.values(state.cursors).map(({ at }) => at),
      ...Object.values(state.members).map(({ heardAt }) => heardAt),
    );
  }

  get group(): MailGroup {
    return this.#group;
  }

  /** The group as the host sees it now. All later inputs and decisions refer to it. */
  onGroup(group: MailGroup): void {
    this.#group = group;
  }

  /** While the host's page is hidden, posts skip their usual delays. */
  setHidden(isHidden: boolean): void {
    this.pacing.isPageHidden = isHidden;
  }

  /** When this device last read a relay or heard from another device. */
  get lastContactAt(): number {
    return this.#lastContactAt;
  }

  /** See `MailboxStatus.hasJustReturned`. The next plan with a synced relay decides. */
  hasJustReturned(wall: number): boolean {
    return this.#lastContactAt > 0 && wall - this.#lastContactAt > RETENTION_MS;
  }

  /** See `MailboxStatus.mayLackExpiredMail`. In a group that stays silent, the warning ends after a week. */
  mayLackExpiredMail(absent: readonly MailDeviceInfo[], wall: number): boolean {
    return absent.length > 0 && this.#awaitsExpiredMail(wall);
  }

  #awaitsExpiredMail(wall: number): boolean {
    return Math.abs(wall - this.#state.returnedAt) < SILENCE_MS;
  }

  /** Ends the wait for expired mail, if this letter was written since the return. */
  onRefilled({ sentAt }: LetterSummary): void {
    if (sentAt > this.#state.returnedAt) this.#state.returnedAt = 0;
  }

  /** The relays to read and to check, replaced ones included. */
  get relays(): readonly string[] {
    return relaysInUse(this.#state, this.#group);
  }

  #progressOf(device: MailDeviceInfo): DeviceProgress {
    return ensureProgressFor(this.#state, this.#group, device);
  }

  /** One of this device's records is on its disk. `now` is monotonic. */
  onDurable(message: Message, now: number): void {
    this.deliveries.trackDurable(message);
    if (!hasTrait(recordTypeOf(message.body), 'bookkeeping')) this.pacing.trackWritten(now);
  }

  /** Call it for each event that a relay serves, whether or not this device can decrypt the event. */
  onServed(relay: string, event: StoredEvent, now: Now): void {
    const { author, createdAt, id, tag } = event;
    this.cursors.trackServed(relay, event, now.wall);
    const device = this.#group.devices.find(({ nostr }) => nostr === author);
    if (device === undefined) return;
    this.#deposits.trackServed(relay, id, createdAt, now);
    const keptMs = this.#keptMs.get(relay);
    if (keptMs !== undefined) this.#keptMs.set(relay, Math.max(keptMs, now.wall - createdAt));
    if (device.member.key === this.#group.self) this.onStored(createdAt);
    else if (tag === null) this.#progressOf(device).hasJoined = true;
    else this.#trackRequest(device, relay, createdAt, now);
  }

  /** Records a join request. Until a device has joined, it posts no other events. */
  #trackRequest(device: MailDeviceInfo, relay: string, createdAt: number, { wall }: Now): void {
    const progress = this.#progressOf(device);
    if (createdAt === progress.askedAt)
      progress.askedOn = [...new Set([...progress.askedOn, relay])];
    if (progress.hasJoined || createdAt <= progress.askedAt) return;
    Object.assign(progress, { askedAt: createdAt, askedOn: [relay], heardAt: wall });
    const recipient = shortKeyOf(device.member.key);
    for (const deposit of this.#state.deposits) {
      if (
        deposit.isWelcome &&
        deposit.to.includes(recipient) &&
        deposit.createdAt < wall - WELCOME_LOST_MS
      )
        deposit.relay = null;
    }
  }

  /** Marks a relay as read, and ends any backoff. Call it once the relay has served all events that it had stored at the time `at`. */
  onSynced(relay: string, at: number): void {
    this.cursors.synced(relay, at);
    this.pacing.resume();
  }

  /**
   * Processes a member's letter, or this device's welcome. Call it after the letter is applied, in `sentAt` order. Entries above the seq
   * `final` are ignored, because any member can forge entries. Returns whether the letter has another device's newest receipt.
   */
  onLetter(letter: LetterSummary, events: readonly string[], final: Seq, now: Now): boolean {
    const { receipt, sender, welcome } = letter;
    this.#advanceClock(letter, now);
    const isOwn = sender.key === this.#group.self;
    const isNewest = !isOwn && this.#applyReceipt(letter, now);
    if (isNewest) this.#preemptPush(letter, now);
    const contents = this.#contentsOf(letter, final);
    if (welcome === null) {
      this.#trackStored(letter, events, contents);
    } else {
      // A welcome covers everything posted before it, so an unexpired one ends this device's wait for expired mail.
      if (now.wall - letter.sentAt < RETENTION_MS)
        [this.#state.returnedAt, this.#lastContactAt] = [0, now.wall];
      // The records in this device's own welcome are assumed to be posted for all other devices.
      const to = this.#group.devices.map(({ member }) => shortKeyOf(member.key));
      this.#deposits.assumePosted({
        ...contents,
        to,
        isWelcome: false,
        seqRanges: [[1, receipt.commit]],
      });
    }
    if (!isOwn) this.deliveries.postedBy(sender.key, new Set(contents.ids));
    return isNewest;
  }

  /** Where a push would ring although the page is open, the receipt must come first: at once, or before a trailing push. */
  #preemptPush({ push }: LetterSummary, now: Now): void {
    const { self } = this.#group;
    const own = this.#state.subscriptions[self];
    if (own === undefined || push === undefined || push.claimed.length === 0) return;
    if (!ringsWhileOpen(subscriptionIn(own)?.target.endpoint ?? '')) return;
    const isPushedNow = push.pushedTo.includes(shortKeyOf(self));
    this.pacing.hastenReceipt(now.monotonic + (isPushedNow ? 0 : (THROTTLE_MS * 2) / 3));
  }

  #advanceClock({ sentAt }: LetterSummary, { wall }: Now): void {
    this.#state.clock = Math.max(this.#state.clock, Math.min(sentAt, wall + CLOCK_ERROR_MS));
  }

  #applyReceipt(letter: LetterSummary, now: Now): boolean {
    const { push, receipt, recipients, sender, sentAt } = letter;
    const { commit, ackRanges, coveredTo, wantsRefill } = receipt;
    const state = this.#state;
    const progress = ensureProgress(state, sender.key, coveredTo);
    const current = new Set(this.#group.devices.map(({ member }) => shortKeyOf(member.key)));
    const { knownSenders, letterAt } = progress;
    progress.knownSenders = [
      ...new Set([...knownSenders.filter((known) => current.has(known)), ...recipients]),
    ];
    if (sentAt <= letterAt && letterAt <= now.wall + 2 * CLOCK_ERROR_MS) return false;
    const update = {
      letterAt: sentAt,
      commit,
      coveredTo,
      ackRanges,
      heardAt: now.wall,
      activeAt: Math.min(now.wall, Math.max(sentAt, progress.activeAt ?? 0)),
      hasJoined: true,
    };
    Object.assign(progress, update);
    progress.push =
      push === undefined ? null : { canPush: push.canPush, held: push.held.slice(0, DEVICES_MAX) };
    // A newer letter ends this device's wait for expired mail, unless it requests a refill too: its sender may have the same gap.
    if (!wantsRefill) this.onRefilled(letter);
    if (wantsRefill) progress.refillAt = now.wall;
    const missedUpTo = wantsRefill
      ? state.clock
      : Math.min(sentAt, state.clock) - LETTER_MISSED_AFTER_MS;
    progress.missedUpTo = Math.max(progress.missedUpTo, missedUpTo);
    const ownRanges = ackRanges.filter(({ author }) => author === this.#group.self);
    for (const range of [null, ...ownRanges])
      this.deliveries.applyReceipt(sender.key, commit, range);
    // A letter without records is not acknowledged, or receipts would answer each other forever.
    if (recordsIn(letter).length > 0) {
      // Don't acknowledge a refill request while this device also awaits expired mail: each receipt would trigger the same retransmission
      // again. `LetterApplier` still acknowledges records that are new.
      if (!wantsRefill || !this.#awaitsExpiredMail(now.wall)) this.requireReceipt('due');
      this.pacing.trackText(now.monotonic);
      this.#reading.lastMailedSeq = this.#group.commit;
      this.#lastMailedPendingId = letter.messages.at(-1)?.id ?? this.#lastMailedPendingId;
    }
    return true;
  }

  #contentsOf(letter: LetterSummary, final: Seq): LetterContents {
    const { recipients, segment, sender, sentAt, welcome } = letter;
    const first = (segment?.prev.seq ?? 0) + 1;
    const last = Math.min(first - 1 + (segment?.entries.length ?? 0), final);
    return {
      sentAt: Math.min(sentAt, this.#state.clock),
      from: shortKeyOf(sender.key),
      to: recipients.toSorted((a, b) => a - b),
      isWelcome: welcome !== null,
      ids: [
        ...recordsIn(letter).map(({ id }) => id),
        ...(letter.push?.subscriptions ?? []).map(subscriptionIdOf),
      ],
      seqRanges: first <= last ? [[first, last]] : [],
    };
  }

  #trackStored(letter: LetterSummary, events: readonly string[], contents: LetterContents): void {
    if (contents.ids.length === 0 && contents.seqRanges.length === 0) return;
    this.#deposits.trackLetter(events, contents);
    if (letter.welcome === null) return;
    for (const device of this.#group.devices) {
      const progress =
        contents.to.includes(shortKeyOf(device.member.key)) && this.#progressOf(device);
      if (progress && !progress.hasJoined) progress.coveredTo = letter.receipt.commit;
    }
  }

  /** Records a welcome that a member has posted for another device. Its entries count only up to this peer's commit index. */
  onOthersWelcome(letter: LetterSummary, events: readonly string[], now: Now): void {
    this.#advanceClock(letter, now);
    const commit = Math.min(letter.receipt.commit, this.#group.commit);
    const believed = { ...letter, receipt: { ...letter.receipt, commit } };
    this.#trackStored(believed, events, this.#contentsOf(believed, commit));
  }

  /**
   * Reports an event under the welcome tag of `who` that this device can't open. Either it is an old one, sealed for the guest alone, or its sender did
   * not know this device yet.
   */
  onSealedWelcome(who: PeerKey, event: string): void {
    const sentAt = Math.max(1, this.#state.clock);
    const to = [shortKeyOf(who)];
    this.#deposits.trackLetter([event], {
      sentAt,
      from: null,
      to,
      isWelcome: true,
      ids: [],
      seqRanges: [],
    });
  }

  /** The letters so far may be sealed for a weekly key that this device has erased. */
  onOutdatedKey(device: MailDeviceInfo): void {
    this.#progressOf(device).missedUpTo = this.#state.clock;
  }

  /** A connected device has reported its commit index. */
  onHeartbeat(key: PeerKey, commit: Seq, { wall }: Now): void {
    const progress = ensureProgress(this.#state, key, commit);
    const coveredTo = Math.max(progress.coveredTo, commit);
    const hasJoined = progress.hasJoined || commit > 0;
    Object.assign(progress, { commit, coveredTo, heardAt: wall, activeAt: wall, hasJoined });
  }

  /** An entry's author is online, but not connected to this device. It posts no letter for this one, yet only a letter takes a receipt back. */
  onForwarded(seq: Seq): void {
    this.#reading.lastForwardedSeq = seq;
    this.requireReceipt('due');
  }

  /** Makes this device's receipt due. With `refill`, the receipt also reports a gap and asks for everything that this device lacks. */
  requireReceipt(receipt: 'due' | 'refill'): void {
    if (this.#state.receipt !== 'refill') this.#state.receipt = receipt;
  }

  /**
   * A letter could not be attached to the log. Relays serve the newest first, so this is normal until {@link onBacklogRead}. Till then no
   * letter goes out for the receipt alone, which would make the others post the backlog again, and no relay is checked.
   */
  onGap(): void {
    this.#state.hasGap = true;
  }

  /** All mail of the relays that can be reached is applied. `isGapOpen`: a record or an entry still lacks its predecessor. */
  onBacklogRead(isGapOpen: boolean): void {
    if (this.#state.hasGap && isGapOpen) this.requireReceipt('refill');
    this.#state.hasGap = false;
  }

  /** The events that a relay should be asked for now. Report the missing ones with {@link onLost}, and then ask again. */
  toCheck(relay: string, now: Now): readonly string[] {
    return this.cursors.isSynced(relay) && !this.#state.hasGap
      ? this.#deposits.toCheck(relay, now)
      : [];
  }

  /** The relay may come back with less than it has served, or may not have answered a check. */
  onConnectionChanged(relay: string): void {
    this.#deposits.resetChecks(relay);
  }

  onLost(relay: string, event: string): void {
    this.#deposits.trackLost(relay, event);
  }

  /** Decides what to post now. May be called again before that post is done. */
  plan(situation: PlannerInput): Planning<PlannerDecision> {
    const state = this.#state;
    const group = this.#group;
    const { now, relays } = situation;
    this.#prune(situation);
    if (relays.some((relay) => relay.state === 'synced')) this.#trackAbsence(situation);
    const hasConnection = group.absent.length < group.devices.length - 1;
    if (hasConnection) [state.returnedAt, this.#lastContactAt] = [0, now.wall];
    if (this.#lastMailedPendingId !== null) this.#reading.lastMailedSeq = group.commit;
    if (!situation.pending.some(({ id }) => id === this.#lastMailedPendingId))
      this.#lastMailedPendingId = null;
    const { lastForwardedSeq, lastMailedSeq, reportedReadSeq } = this.#reading;
    const owedTo = Math.max(lastMailedSeq, lastForwardedSeq);
    if (reportedReadSeq < Math.min(owedTo, situation.readTo)) this.requireReceipt('due');
    // A device that knows no other may be an old copy. Members that see its refill request introduce themselves.
    const seeksMembers = state.receipt === 'refill' && group.devices.length === 1;
    if (group.absent.length === 0 && reportedReadSeq >= lastForwardedSeq && !seeksMembers)
      state.receipt = 'none';
    if (situation.owesKey === true && group.devices.length > 1) this.requireReceipt('due');
    const needs = new PostingNeeds(state, group, now.wall);
    const subscriptions = this.#dueSubscriptions(now.wall);
    return new Planner(
      { state, group, needs, pacing: this.pacing, subscriptions },
      situation,
    ).decide();
  }

  /**
   * Whether this device holds every record that the absent devices' unexpired receipts acknowledge. Those receipts must be conclusive:
   * either every absent device has sent a receipt, or at least one receipt requests no refill.
   */
  #hasCaughtUp({ committed, now, pending }: PlannerInput): boolean {
    const receipts = this.#group.absent
      .map((device) => this.#progressOf(device))
      .filter(({ letterAt }) => now.wall - letterAt < RETENTION_MS);
    const held = new Set([...committed, ...pending.map(({ id }) => id)]);
    return (
      (receipts.length === this.#group.absent.length ||
        receipts.some(({ letterAt, missedUpTo }) => missedUpTo < letterAt)) &&
      receipts.every(
        ({ commit, ackRanges }) =>
          commit <= this.#group.commit && ackRanges.every(({ last }) => held.has(last)),
      )
    );
  }

  /**
   * Whether the relays have shown that they keep letters for as long as this device was away. One relay may fall short: each letter is on two.
   * False if an absent device's newest letter has no push section, since such old letters have a shorter expiry.
   */
  #hasMailOutlastedAbsence(): boolean {
    const sufficientRetentions = [...this.#keptMs.values()].filter(
      (ms) => ms + HOUR_MS > this.#absenceMs,
    );
    const senders = this.#group.absent.map((device) => this.#progressOf(device));
    return (
      sufficientRetentions.length >= Math.max(1, this.#keptMs.size - 1) &&
      senders.every(({ hasJoined, push }) => !hasJoined || push !== null)
    );
  }

  #trackAbsence(situation: PlannerInput): void {
    const state = this.#state;
    const { wall } = situation.now;
    if (Math.abs(wall - state.postedAt) > SILENCE_MS) this.requireReceipt('refill');
    if (wall - this.#lastContactAt > RETENTION_MS) {
      state.returnedAt = Math.max(wall, state.clock);
      this.#absenceMs = wall - this.#lastContactAt;
    }
    if (state.returnedAt > 0 && (this.#hasMailOutlastedAbsence() || this.#hasCaughtUp(situation)))
      state.returnedAt = 0;
    this.#lastContactAt = wall;
  }

  /** Push subscriptions travel only in letters, so here every other device counts as absent, even a connected one. */
  #dueSubscriptions(wall: number): DueSubscriptions {
    const group = this.#group;
    const absent = group.devices.filter(({ member }) => member.key !== group.self);
    const missingSubscriptions = subscriptionsOf(this.#state, group).filter((subscription) =>
      absent.some((device) => lacksSubscription(this.#progressOf(device), subscription)),
    );
    if (missingSubscriptions.length === 0) return { unposted: [], resend: [] };
    const needs = new PostingNeeds(this.#state, { ...group, absent }, wall);
    const kinds = missingSubscriptions.map(
      (subscription) => needs.ofSubscription(subscription).kind,
    );
    return {
      unposted: missingSubscriptions.filter((_, index) => kinds[index] === 'unposted'),
      resend: missingSubscriptions.filter((_, index) => kinds[index] === 'resend'),
    };
  }

  /** The push subscriptions for a job's letter. A welcome carries all; any other letter except a second copy carries the new ones. */
  subscriptionsFor(job: PostJob, { wall }: Now): Pick<PushSection, 'held' | 'subscriptions'> {
    const all = subscriptionsOf(this.#state, this.#group);
    const { unposted, resend } = this.#dueSubscriptions(wall);
    const due =
      job.task === 'subscriptions' ? [...unposted, ...resend] : job.task === 'copy' ? [] : unposted;
    return {
      held: all.map((subscription) => shortIdOf(subscriptionIdOf(subscription))),
      subscriptions: subscriptionsWithin(SUBSCRIPTIONS_BYTES, job.kind === 'welcome' ? all : due),
    };
  }

  #prune({ detached, now, pending }: PlannerInput): void {
    const { commit, devices, self } = this.#group;
    const others = devices.filter(({ member }) => member.key !== self);
    const keptIds = new Set([
      ...pending.map(({ id }) => id),
      ...devices.map(({ record }) => record),
      ...Object.values(this.#state.subscriptions).map(subscriptionIdOf),
      ...this.deliveries.undelivered(others.map(({ member }) => member.key)),
    ]);
    const coveredTo = Math.min(
      commit,
      ...others.map((device) => this.#progressOf(device).coveredTo),
    );
    const firstSeq = Math.max(coveredTo + 1, commit - REFILL_ENTRIES_MAX);
    this.#deposits.prune((id) => keptIds.has(id) || detached.has(id), firstSeq, now.wall);
  }

  /**
   * Call it just before a job's letter is signed. Returns the letter's time and refill flag. If the letter goes to all devices, its receipt
   * is no longer due; mail that arrives afterwards makes another receipt due.
   */
  begin(job: PostJob, { wall }: Now): { readonly sentAt: number; readonly wantsRefill: boolean } {
    const state = this.#state;
    if (state.clock > wall + 2 * CLOCK_ERROR_MS) {
      // This device's clock was far ahead, so discard the stored letter times, which are wrong too.
      Object.assign(state, { clock: 0, deposits: [] });
      for (const progress of Object.values(state.members)) progress.missedUpTo = 0;
    }
    state.clock = Math.max(wall, state.clock + 1);
    if (!this.#isForAll(job)) return { sentAt: state.clock, wantsRefill: false };
    const wantsRefill = state.receipt === 'refill' || this.#awaitsExpiredMail(wall);
    state.receipt = 'none';
    this.pacing.trackReceiptSigned();
    return { sentAt: state.clock, wantsRefill };
  }

  /** Whether all devices get the receipt in a job's letter. */
  #isForAll({ kind, relays }: PostJob): boolean {
    return kind !== 'welcome' && relays.some((relay) => this.#group.relays.includes(relay));
  }

  /**
   * The timestamp for this device's next event. It exceeds the timestamps of all events that this device has stored on relays, or is
   * posting, because readers request no second again in which they know an event.
   */
  nextEventTime(wall: number): number {
    const { stamp } = this.#state;
    if (stamp > wall + 2 * CLOCK_ERROR_MS) this.#state.stamp = 0;
    const earliest = Math.max(
      wall - (wall % EVENT_TIME_RESOLUTION_MS),
      this.#state.stamp + EVENT_TIME_RESOLUTION_MS,
    );
    const next = this.#lastEventTime + EVENT_TIME_RESOLUTION_MS;
    this.#lastEventTime = next > earliest + UNSTORED_LEAD_MS ? earliest : Math.max(earliest, next);
    return this.#lastEventTime;
  }

  /** Call it when a relay has stored an event of this device. */
  onStored(createdAt: number): void {
    this.#state.stamp = Math.max(this.#state.stamp, createdAt);
  }

  /** Records the result of posting a job's letter. Returns whether each of its events is stored on a relay. */
  finish(job: PostJob, letter: LetterSummary, events: readonly PostedEvent[], now: Now): boolean {
    const state = this.#state;
    if (events.length === 0 || events.some(({ storedAt }) => storedAt.length === 0)) {
      if (this.#isForAll(job)) this.requireReceipt(letter.receipt.wantsRefill ? 'refill' : 'due');
      // A second copy goes to one relay, whose own backoff paces it.
      if (job.task !== 'copy') this.pacing.trackFailed(job.task, now.monotonic);
      return false;
    }
    for (const { createdAt, id, storedAt } of events)
      for (const relay of storedAt) this.#deposits.trackServed(relay, id, createdAt, now);
    const ids = events.map(({ id }) => id);
    this.#trackStored(letter, ids, this.#contentsOf(letter, Infinity));
    if (this.#isForAll(job))
      [state.postedAt, this.#reading.reportedReadSeq] = [now.wall, letter.receipt.readTo];
    if (job.kind === 'records' && job.task === 'resend') {
      const day = Math.floor(now.wall / DAY_MS);
      const before = state.refill.day === day ? state.refill.bytes : 0;
      state.refill = { day, bytes: before + job.selection.dueBytes };
    }
    this.pacing.trackPosted(
      job.task,
      job.kind === 'records' && job.selection.isFull,
      now.monotonic,
    );
    return true;
  }

  /** See {@link PostingNeeds.strangers}. */
  strangers(group: MailGroup, wall: number): readonly PeerKey[] {
    return PostingNeeds.strangers(this.#state, group, wall);
  }

  /** Call it when a relay has stored an introduction of this peer that the device can read. */
  onIntroduced(device: PeerKey, wall: number): void {
    const progress = this.#state.members[device];
    if (progress !== undefined) progress.introducedAt = wall;
  }

  /** This device publishes its mail keys. The others have stopped fetching its letters if it has withdrawn earlier ones. */
  onKeysPublished(self: PeerKey): void {
    for (const progress of Object.values(this.#state.members)) {
      progress.knownSenders = progress.knownSenders.filter((known) => known !== shortKeyOf(self));
      progress.introducedAt = 0;
    }
  }

  /** The delivery state of the user's own records, for display. */
  deliveryStatus(group: MailGroup, wall: number): DeliveryStatus {
    const { devices, self } = group;
    const needs = new PostingNeeds(this.#state, group, wall);
    const others = devices.map(({ member }) => member.key).filter((key) => key !== self);
    const unwelcomed = needs.unwelcomed.map(({ device }) => device);
    const unposted = this.#state.own.filter(
      (record) => record.isContent && needs.isUnposted(record),
    );
    return {
      unwelcomed: new Set(unwelcomed.filter(({ publishedBy }) => publishedBy === self)).size,
      deliveries: this.deliveries.report(others, needs),
      unposted: unposted.length,
      unsent: unposted
        .filter((record) => record.deliveredTo.length === 0 && !needs.wasStored(record))
        .map(({ id }) => id),
      reposting: unposted.filter((record) => record.deliveredTo.length > 0).length,
    };
  }

  /** Whether one of the devices `staying` has acknowledged this record of the user, or a relay has it and all the user's other records. */
  hasLeft(
    { id, seq }: Pick<OwnRecord, 'id' | 'seq'>,
    staying: readonly PeerKey[],
    group: MailGroup,
    wall: number,
  ): boolean {
    const { deliveredTo = [] } = this.#state.own.find((record) => record.id === id) ?? {};
    if (staying.some((key) => deliveredTo.includes(shortKeyOf(key)))) return true;
    const isStored = new PostingNeeds(this.#state, group, wall).wasStored({ id, seq });
    return isStored && this.deliveryStatus(group, wall).unsent.length === 0;
  }
}
