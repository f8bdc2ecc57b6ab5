/**
 * The running mailbox of one group. It decides when the parts (mail-parts.ts) act: every change leads to one refresh, which applies the
 * mail that has arrived before anything is posted. It is loaded, with its cryptography, only once a group uses the mailbox.
 */
import type { Debt } from '../../../shared/status/debt.ts';
import { MAIL_FETCH_TIMEOUT_MS, type RelayStatus } from '../../../shared/status/mailbox.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { Alarm, monotonicNow, wallNow } from '../../util/clock.ts';
import type { ApprovalNews } from '../commands/approvals.ts';
import type { FileServerTransfers } from './file-servers/transfers.ts';
import type { MailJoiner } from './joining/mail-joiner.ts';
import {
  assembleMail,
  joinerOf,
  type MailParts,
  type RunningMailboxDeps,
  type MailContext,
} from './mail-parts.ts';

/** Changes of the group, and envelopes that arrive live, are batched for this long. */
const REFRESH_MS = 50;

export class RunningMailbox {
  readonly #deps: RunningMailboxDeps;
  readonly #context: MailContext;
  readonly #parts: MailParts;
  readonly #alarm = new Alarm(() => this.#deps.guard(() => this.#refresh()));
  readonly #abort = new AbortController();
  #joiner: MailJoiner | null = null;
  /** The monotonic deadline for the relays to serve their stored mail, before it is applied anyway; null while no backlog is awaited. */
  #collectUntil: number | null = monotonicNow() + MAIL_FETCH_TIMEOUT_MS;
  #isBacklogApplied = false;
  #refreshing: Promise<void> = Promise.resolve();
  #storing: Promise<void> = Promise.resolve();
  /** The user's read marks of pending messages as last seen, in JSON, to detect a change. */
  #pendingReads: string | undefined;
  #reachesRelay = false;
  #numberedAt = 0;

  constructor(deps: RunningMailboxDeps, context: MailContext) {
    this.#deps = deps;
    this.#context = context;
    this.#pendingReads = JSON.stringify(deps.readReceipts.own.pending);
    this.#parts = assembleMail(deps, context, {
      closed: this.#abort.signal,
      wake: () => this.wake(),
      onInboxFull: () => this.#deps.guard(() => this.#refresh(true)),
      joiner: () => this.#joiner,
    });
    this.#joiner = joinerOf(deps, context, this.#parts.keys);
    const { fork } = context.mailStore.data;
    if (fork !== '') deps.forkAnnouncements.receive(bytesOfHex(fork));
    this.#subscribe();
    this.renewSubscription();
    this.wake();
  }

  get transfers(): FileServerTransfers {
    return this.#parts.transfers;
  }

  get relays(): readonly RelayStatus[] {
    return this.#parts.feed.relays.map((relay) => this.#context.relays.statusOf(relay));
  }

  /** Whether a relay answers, and its backlog is applied. */
  get hasReadMail(): boolean {
    const { feed } = this.#parts;
    return (
      this.#isBacklogApplied &&
      feed.relays.some((url) => feed.availabilityOf(url).state === 'synced')
    );
  }

  /** When letters last made entries final, milliseconds since 1970. */
  get numberedAt(): number {
    return this.#numberedAt;
  }

  get hasPostedLetter(): boolean {
    return this.#parts.poster.hasPosted;
  }

  /** Null unless this peer is joining. */
  get joiner(): MailJoiner | null {
    return this.#joiner;
  }

  /** The group or the relays may have changed. */
  wake(): void {
    if (!this.#abort.signal.aborted) this.#alarm.set(monotonicNow() + REFRESH_MS);
  }

  /** A heartbeat changes no status, but may be the last word that a member has this device's mail keys. */
  onQuietTurn(): void {
    if (this.#parts.groupSync.awaitsHeartbeat) this.wake();
  }

  /** Whether work is under way that no record shows: a join request, a welcome's push, an upload, or the first join pushes of an invite. */
  get debt(): Debt | null {
    const { pushSender } = this.#context;
    if (pushSender.isOwing || this.#parts.joinPushPoster.isPostingFirst || this.#joiner?.isOwing)
      return 'actions';
    const { isTransferring, unposted } = this.transfers.status;
    return isTransferring === true && unposted > 0 ? 'messages' : null;
  }

  /**
   * Call it when the user's read mark has advanced. Without a quorum, reading a pending message makes a receipt due. With one, that waits
   * until the message has its seq.
   */
  onReadMarkAdvanced(): void {
    const { topology, mailStore } = this.#context;
    const reads = JSON.stringify(this.#deps.readReceipts.own.pending);
    if (reads !== this.#pendingReads && !topology.hasQuorum) mailStore.requireReceipt('due');
    this.#pendingReads = reads;
    this.wake();
  }

  /** Sends the delayed join request and pushes now, because the browser may freeze a hidden tab before their timers fire. */
  onHidden(): void {
    this.#deps.guard(() => this.#joiner?.flush());
    this.#context.pushSender.onHidden();
  }

  /** Call it when this device has written something. Nothing else tells that the user has signed in to a captive portal. */
  retryRelays(): void {
    this.#context.relays.retrySoon(this.#parts.feed.relays);
  }

  tellApplicants(news: ApprovalNews): void {
    if (news.kind === 'admitted') this.#parts.admitter.onApproved(news.applications);
    else this.#parts.refusals.postOutcome(news.kind, news.requests);
    this.wake();
  }

  postGreetings(): void {
    this.retryRelays();
    this.#deps.guard(() => this.#joiner?.requester.postIfDue());
    this.#context.onChange();
  }

  /** Signs this device's push subscription if it has changed, so that a letter or the join request carries it. */
  renewSubscription(): void {
    const subscription = this.#context.subscription();
    if (subscription === undefined || !this.#parts.pushSubscriptions.setOwn(subscription)) return;
    this.#deps.guard(() => this.#joiner?.requester.post());
    this.wake();
  }

  /** Posts what is due. It waits for the rate limit, so the caller needs a timeout. */
  async flush(): Promise<void> {
    await this.#flushLetters();
    if (await this.transfers.flush()) await this.#flushLetters();
  }

  async #flushLetters(): Promise<void> {
    const { outbox, runner } = this.#deps;
    const { pushSender } = this.#context;
    const { exclusionNotices, introductions, refusalPoster, poster, joinPushPoster } = this.#parts;
    await outbox.whenDrained();
    // After this, a sole voter's own records are final, so they are posted once as entries, and not first as pending records.
    await runner.whenDurable();
    runner.runTurn();
    await this.#joiner?.flush();
    await this.#refresh(true);
    // Flush the pushes in parallel with the letters, because a post may wait for the rate limit until the caller times out.
    await Promise.all([pushSender.flush(), poster.flush()]);
    await pushSender.flush();
    if ((await pushSender.claimUrgency()) === 'own') await poster.flush();
    const posters = [exclusionNotices, introductions, refusalPoster, joinPushPoster];
    await Promise.all(posters.map((each) => each.flush()));
  }

  async close(): Promise<void> {
    this.#abort.abort();
    this.#alarm.clear();
    this.#joiner?.close();
    this.transfers.close();
    this.#parts.poster.close();
    this.#parts.signalling?.close();
    this.#deps.network.webRtc?.slot.plug(null);
    this.#parts.feed.close();
    await this.#storing;
    await this.#context.mailStore.save();
  }

  /** Deletes what is on disk only for work that is under way. Call it after {@link close}, if the mailbox is off now. */
  async clearSpools(): Promise<void> {
    await this.transfers.clearSpools();
    await this.#parts.inbox.discard();
  }

  #subscribe(): void {
    const { awaitsConsent, topology, mailStore } = this.#context;
    if (awaitsConsent()) return;
    const { admitter, bans, inbox, introductions, feed, signalling } = this.#parts;
    const { welcomeTag } = inbox;
    const wasSynced = feed.isSynced;
    const { data, machine } = mailStore;
    machine.onGroup(topology.mailGroup);
    feed.update({
      relays: [...new Set([...machine.relays, ...(data.joining?.relays ?? [])])],
      authors: [...new Set(topology.senders.map(({ nostr }) => nostr))],
      tags: [
        ...admitter.tags(),
        ...bans.tags(),
        ...[welcomeTag, introductions.ownTag, this.#joiner?.refusalTag ?? null].filter(
          (tag) => tag !== null,
        ),
      ],
      invites: admitter.tagsOf('open'),
      endedInvites: admitter.tagsOf('ended'),
      welcome: welcomeTag,
    });
    signalling?.refresh();
    if (!wasSynced || feed.isSynced) return;
    this.#isBacklogApplied = false;
    this.#collectUntil ??= monotonicNow() + MAIL_FETCH_TIMEOUT_MS;
  }

  #refresh(isForced = false): Promise<void> {
    this.#refreshing = this.#refreshing.then(() =>
      this.#abort.signal.aborted ? undefined : this.#refreshNow(isForced),
    );
    return this.#refreshing;
  }

  /** One pass: waits for the backlog, applies the mail, and then has each part post what is due. */
  async #refreshNow(isForced: boolean): Promise<void> {
    this.#subscribe();
    await this.#parts.inbox.restore();
    if (this.#abort.signal.aborted) return;
    this.#retryTransfersIfBack();
    this.#context.onChange();
    const until = this.#collectUntil;
    const isCollecting = until !== null && !this.#parts.feed.isSynced && monotonicNow() < until;
    if (isCollecting && !isForced) {
      this.#alarm.set(until);
      return;
    }
    this.#collectUntil = null;
    await this.#parts.groupSync.recoverOwnRecords(this.#abort.signal);
    const { commitIndex } = this.#deps.runner;
    const hasLetters = this.#parts.inbox.hasUnapplied;
    await this.#parts.inbox.applyBatch();
    if (hasLetters && this.#deps.runner.commitIndex > commitIndex) {
      this.#numberedAt = wallNow();
      this.#deps.status.invalidate();
    }
    await this.#parts.introductions.apply();
    await this.#parts.mailedLog.checkStored();
    if (this.#abort.signal.aborted) return;
    this.#afterBatch();
    await this.#storeProgress();
    if (this.#abort.signal.aborted || this.#deps.runner.replica === null) return;
    if (this.#context.awaitsConsent()) return;
    // New keys have widened the subscription, so wait for their mail. It may revoke an invite, or hold messages that must be ordered
    // before this peer assigns any seq.
    if (this.#collectUntil !== null && !isForced) this.wake();
    else await this.#postWhatIsDue(isForced);
  }

  /** The first relay that answers shows that the network is back, and with it probably the file servers. */
  #retryTransfersIfBack(): void {
    const reachesRelay = this.relays.some(({ state }) => state === 'ok');
    if (reachesRelay && !this.#reachesRelay) this.transfers.endBackoffs();
    this.#reachesRelay = reachesRelay;
  }

  #afterBatch(): void {
    const { bans, inbox, feed } = this.#parts;
    this.#subscribe();
    inbox.endBatch(feed.isSynced);
    if (!inbox.hasUnapplied) bans.report();
    if (this.#context.topology.relays.length > 0) {
      this.#joiner?.close();
      this.#joiner = null;
    }
    this.#joiner?.trackUnanswered(feed.isSynced);
  }

  #storeProgress(): Promise<void> {
    const { feed, inbox } = this.#parts;
    const { readingUntil } = feed;
    const isReading = monotonicNow() < readingUntil;
    if (isReading && readingUntil < Infinity) this.#alarm.set(readingUntil);
    this.#storing = inbox.storeProgress(isReading ? 'part' : feed.isComplete ? 'all' : 'reachable');
    return this.#storing;
  }

  async #keepKeySchedule(): Promise<void> {
    const { feed, inbox, letterSealer } = this.#parts;
    const isRead = this.hasReadMail && monotonicNow() >= feed.readingUntil && !inbox.hasUnapplied;
    const waitMs = await letterSealer.keepSchedule(isRead);
    if (waitMs < Infinity && !this.#abort.signal.aborted) this.#alarm.within(waitMs);
  }

  async #postWhatIsDue(isForced: boolean): Promise<void> {
    const { onBacklogApplied, onChange, mailStore, topology } = this.#context;
    const { admitter, bans, transfers, poster, joinPushPoster, mailedLog, refusals } = this.#parts;
    const { groupSync, pushSubscriptions } = this.#parts;
    this.#isBacklogApplied = true;
    onBacklogApplied();
    mailedLog.adopt();
    if (topology.relays.length > 0) {
      pushSubscriptions.prune();
      // Sign the push subscription again if needed: a letter may have restored a version that this device had lost, and the current
      // subscription must supersede it.
      this.renewSubscription();
      groupSync.update();
      await this.#keepKeySchedule();
      if (this.#abort.signal.aborted) return;
      this.#parts.exclusionNotices.post();
      this.#parts.introductions.post();
      if (this.hasReadMail) this.#deps.guard(() => this.#context.pushSender.resume());
    }
    bans.trackBrowserBan();
    const admitAt = await admitter.admit(isForced || mailStore.machine.pacing.isPageHidden);
    if (admitAt !== null && !this.#abort.signal.aborted) this.#alarm.set(admitAt);
    refusals.post();
    transfers.wake();
    poster.wake();
    joinPushPoster.wake();
    onChange();
  }
}
