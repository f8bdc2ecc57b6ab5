/** Runs the `PushScheduler` state machine: feeds it the mailbox's letters, and sends the push notifications that it decides on. */
import { RING_MS } from '../../../shared/calls/limits.ts';
import { type Letter, recordsIn } from '../../../shared/mailbox/letter.ts';
import type { PostJob } from '../../../shared/mailbox/planner.ts';
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { payloadOfPush, tagOfPush } from '../../../shared/push/notification.ts';
import {
  type PushAlert,
  type DirectNews,
  type DuePush,
  type ClaimUrgency,
  PushScheduler,
  type PushSubscriber,
} from '../../../shared/push/push-scheduler.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import type { PushTransport } from '../../../shared/push/transport.ts';
import { timeOfId } from '../../../shared/record/record.ts';
import { beginningOf } from '../../../shared/reminders.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallNow } from '../../util/clock.ts';
import type { Guard } from '../../util/guard.ts';
import type { Logger } from '../../util/logger.ts';
import type { Identity } from '../keys/identity.ts';
import { Sealer } from '../sealing/envelope.ts';
import { mailIdentityOf } from '../sealing/mail-identity.ts';
import { now } from '../mailbox/now.ts';
import type {
  JoinPushes,
  PendingClaim,
  MailPushSender,
  MailPushSenderOwner,
} from '../mailbox/mail-push-sender.ts';
import type { Lifecycle } from '../runtime/lifecycle.ts';
import { Announcements } from './announcements.ts';
import { createJoinPushes } from './join-pushes.ts';
import { PushRecordTracker, type PushRecordTrackerDeps } from './record-tracker.ts';
import { PushRecipients, type PushRecipientsDeps } from './push-recipients.ts';
import {
  type PushOutcome,
  type PushRequest,
  pushRequestFor,
  WebPushClient,
} from './web-push-client.ts';
import { senderLabelOf } from '../../../shared/sender.ts';

/** The polling interval for waiting alerts. */
const POLL_MS = 1_000;
/** The maximum age of a record that triggers a push. An older one arrives by catch-up, so another peer has already pushed it. */
const RECORD_AGE_MS_MAX = 10 * 60_000;
/** Delays a push about a direct chat, so that its join request is posted first, and a first message can follow the acceptance. */
const DIRECT_PUSH_DELAY_MS = 3_000;

/** An admission or a note that is older than this does not ring late. */
const LATE_MS_MAX = 3 * DAY_MS;

export interface PushSenderDeps extends Pick<
  PushRecipientsDeps,
  'directories' | 'group' | 'mayEndAbruptly' | 'missingRecords' | 'readReceipts' | 'status'
> {
  readonly guard: Guard;
  readonly history: PushRecordTrackerDeps['history'];
  readonly listIndex: PushRecordTrackerDeps['listIndex'];
  readonly identity: Identity;
  readonly lifecycle: Pick<Lifecycle, 'timeouts'>;
  readonly logger: Logger;
  /** When this peer was opened, by the wall clock. */
  readonly startedAt: number;
  readonly transport: PushTransport | null;
}

export interface DirectPush {
  readonly news: DirectNews;
  /** The note in this group that has to be posted first. */
  readonly note?: MessageId;
  /** Checked again just before the push is sent. */
  readonly isDue: () => boolean;
}

export class PushSender implements MailPushSender {
  readonly joinPushes: JoinPushes;
  readonly #deps: PushSenderDeps;
  readonly #owner: MailPushSenderOwner;
  readonly #records: PushRecordTracker;
  readonly #subscribers: PushRecipients;
  readonly #scheduler: PushScheduler;
  readonly #client: WebPushClient | null;
  readonly #announcements: Announcements;
  /** Pushes about direct chats, with their devices, held until their note leaves. */
  readonly #unposted = new Map<PushAlert, PeerKey>();
  /** The mail has been read, so the receipts say who needs no push. */
  #isResumed = false;
  readonly #sending = new Set<Promise<void>>();
  #isPolling = false;

  constructor(deps: PushSenderDeps, owner: MailPushSenderOwner) {
    const { mail, topology } = owner;
    const { identity, logger, transport } = deps;
    this.#deps = deps;
    this.#owner = owner;
    this.#client = transport && new WebPushClient(transport, logger);
    this.#records = new PushRecordTracker(deps);
    this.#announcements = new Announcements(mail.claims);
    this.#subscribers = new PushRecipients({
      ...deps,
      mail,
      records: this.#records,
      topology,
      sealer: new Sealer(mailIdentityOf(identity)),
    });
    this.joinPushes = createJoinPushes({
      ...deps,
      client: this.#client,
      mail,
      subscribers: this.#subscribers,
    });
    this.#scheduler = new PushScheduler(mail.claims, () => this.subscribers());
  }

  /** The devices to which this peer can send pushes now. */
  subscribers(): readonly PushSubscriber[] {
    return this.canPush && this.#owner.isActive() ? this.#subscribers.all() : [];
  }

  get canPush(): boolean {
    return this.#client !== null;
  }

  get isOwing(): boolean {
    return this.#scheduler.isOwing;
  }

  async resume(): Promise<void> {
    const { group, history } = this.#deps;
    const { mail, topology } = this.#owner;
    if (!this.canPush) return;
    const ids = this.#scheduler.unresumed;
    if (this.#isResumed && ids.length === 0) return;
    for (const id of ids) {
      const text = await history.find(id);
      // The record before a text may assign its topic.
      const before = text?.after ? await history.find(text.after) : null;
      const alerts = this.#records.add([before ?? [], text ?? []].flat(), 'letter');
      this.#scheduler.addTexts(
        alerts.filter((alert) => alert.id === id),
        now(),
      );
    }
    await this.#records.resolveReplies();
    this.#scheduler.resume(now());
    for (const { member, publishedAt, publishedBy } of this.#isResumed
      ? []
      : topology.otherDevices) {
      const isRecent = publishedBy === group.self && wallNow() - publishedAt < LATE_MS_MAX;
      if (isRecent && mail.members[member.key]?.hasJoined !== true && this.#isWelcomed(member.key))
        this.#addAdmission(member.key);
    }
    this.#isResumed = true;
    this.#afterLetter();
  }

  async claimUrgency(): Promise<ClaimUrgency> {
    await this.#records.resolveReplies();
    return this.#scheduler.claimUrgencyOf(this.#deps.group.self, now());
  }

  async claim(job: PostJob, letter: Letter): Promise<PendingClaim> {
    const isFirstPost = job.task === 'messages' || job.task === 'entries';
    if (isFirstPost) this.#addTextsOf(letter);
    await this.#records.resolveReplies();
    const ids = recordsIn(letter).map(({ id }) => id);
    const scope = job.task === 'claim' ? 'all' : isFirstPost ? 'carried' : 'none';
    const { onLeaving, ...pending } = this.#scheduler.claim(ids, scope, now());
    const newcomer = this.#newcomerOf(job);
    return {
      ...pending,
      onLeaving: async () => {
        onLeaving(now());
        if (newcomer !== null) this.#addAdmission(newcomer);
        this.#afterLetter();
        await this.#records.resolveReplies();
        await this.#client?.whenHandedOver();
      },
    };
  }

  onLetter(letter: Letter): void {
    if (letter.welcome === null) this.#addTextsOf(letter);
    if (letter.push !== undefined && letter.sender.key === this.#deps.group.self)
      this.#scheduler.trackOwnClaim(letter.push);
    if (letter.push !== undefined) this.#scheduler.applyClaim(letter.push, now());
    this.#afterLetter();
  }

  /** Handles the replica's new records, to notify the browser peers whose push subscription only computers have. */
  handleReplicaRecords(records: readonly Message[]): void {
    const sealed = [...this.#deps.directories.push.all].filter(
      ([key]) => !(key in this.#owner.mail.subscriptions),
    );
    if (!this.canPush || sealed.length === 0) return;
    // A message that one of these computers wrote before this peer started is skipped: its author has already sent the push.
    const computers = new Set(sealed.flatMap(([, { recipients }]) => recipients));
    const at = now();
    const fresh = records.filter(
      ({ author, sentAt }) =>
        sentAt >=
        Math.max(at.wall - RECORD_AGE_MS_MAX, computers.has(author) ? this.#deps.startedAt : 0),
    );
    this.#scheduler.addTextsForElected(this.#records.add(fresh, 'replica'), at);
    this.#poll(false);
  }

  onAdmitted(device: PeerKey, subscription: Subscription | undefined): void {
    this.#scheduler.onAdmitted(device, now());
    if (subscription !== undefined) this.#subscribers.fromJoinRequests.set(device, subscription);
  }

  /** Idempotent: see {@link Announcements}. */
  notifyDirect(device: PeerKey, { isDue, news, note }: DirectPush): void {
    const author = this.#deps.group.self;
    const alert = { kind: 'direct', id: note ?? null, author, news, isValid: isDue } as const;
    if (note !== undefined && wallNow() - timeOfId(note) > LATE_MS_MAX) return;
    if (!this.#announcements.begin(`${device} ${news.chat} ${news.kind} ${note}`, alert)) return;
    if (note === undefined || !(device in this.#owner.mail.subscriptions))
      this.#scheduler.add(device, alert, now(), DIRECT_PUSH_DELAY_MS);
    else this.#unposted.set(alert, device);
    this.#afterLetter();
    this.#owner.wake();
  }

  onHidden(): void {
    this.#poll(false);
  }

  async flush(): Promise<void> {
    // Wait for the pushes in flight first, so that a failed push gets its last retry below.
    await Promise.all(this.#sending);
    this.#poll(true);
    await Promise.all(this.#sending);
  }

  #addTextsOf(letter: Letter): void {
    if (this.canPush)
      this.#scheduler.addTexts(this.#records.add(recordsIn(letter), 'letter'), now());
  }

  #addAdmission(newcomer: PeerKey): void {
    const { group } = this.#deps;
    // It is no news to a device that has reported its log, nor in a direct chat, which shows as joined once it is accepted.
    const isValid = (): boolean =>
      group.roster.direct === null && this.#owner.mail.members[newcomer]?.hasJoined !== true;
    const alert = { kind: 'admission', id: null, author: group.self, isValid } as const;
    if (this.#announcements.begin(`${newcomer} admission`, alert))
      this.#scheduler.add(newcomer, alert, now());
  }

  /** The device whose first welcome this job posts, as far as this peer knows. */
  #newcomerOf(job: PostJob): PeerKey | null {
    if (job.kind !== 'welcome') return null;
    const { key } = job.device.member;
    return this.#isWelcomed(key) ? null : key;
  }

  #isWelcomed(device: PeerKey): boolean {
    const recipient = shortKeyOf(device);
    return this.#owner.mail.deposits.some(
      ({ isWelcome, to }) => isWelcome && to.includes(recipient),
    );
  }

  /** In this run, or in an earlier one. */
  #hasLeft(note: MessageId): boolean {
    const { deposits, own } = this.#owner.mail;
    if (this.#records.isPosted(note)) return true;
    const isWithOthers = own.some(({ deliveredTo, id }) => id === note && deliveredTo.length > 0);
    return this.#isResumed && (isWithOthers || deposits.some(({ ids }) => ids.includes(note)));
  }

  #afterLetter(): void {
    for (const [alert, device] of this.#unposted) {
      if (!this.#hasLeft(alert.id ?? '')) continue;
      this.#unposted.delete(alert);
      this.#scheduler.add(device, alert, now());
    }
    this.#poll(false);
  }

  #poll(isStopping: boolean): void {
    if (!this.#scheduler.isWaiting) return;
    const sending = this.#sendDue(isStopping).finally(() => this.#sending.delete(sending));
    this.#sending.add(sending);
    if (this.#isPolling) return;
    this.#isPolling = true;
    this.#deps.lifecycle.timeouts.after(POLL_MS, () => {
      this.#isPolling = false;
      this.#poll(false);
    });
  }

  async #sendDue(isStopping: boolean): Promise<void> {
    await this.#records.resolveReplies();
    const wasOwing = this.isOwing;
    const pushes = this.#scheduler.takeDue(now(), isStopping, this.#owner.isPageHidden());
    if (wasOwing !== this.isOwing) this.#owner.onAnswered();
    if (pushes.length === 0 || this.#client === null) return;
    const outcomes = await this.#client.send(pushes.map((push) => this.#requestOf(push)));
    const pushesWith = (...wanted: readonly PushOutcome[]): readonly DuePush[] =>
      pushes.filter((_, index) => wanted.includes(outcomes[index] ?? 'failed'));
    for (const push of pushesWith('sent')) this.#scheduler.onSent(push);
    for (const { alerts } of pushesWith('sent', 'gone', 'forbidden'))
      this.#announcements.onAnswered(alerts);
    for (const push of pushesWith('failed')) this.#scheduler.onFailed(push, now(), isStopping);
    for (const push of pushesWith('gone', 'forbidden')) {
      this.#subscribers.unusableSubscriptions.add(push.subscriber.subscription);
      this.#scheduler.onSubscriptionGone(push, now());
    }
    if (outcomes.includes('failed')) this.#owner.wake();
    this.#owner.onAnswered();
    this.#poll(false);
  }

  #requestOf(push: DuePush): PushRequest {
    const { shown, subscriber } = push;
    const { direct, groupName, members } = this.#deps.status.current();
    const author = senderLabelOf(
      shown,
      members.find(({ key }) => key === shown.author)?.name ?? '',
    );
    const payload = payloadOfPush(push, { author, groupName, isDirect: direct !== undefined });
    const request = pushRequestFor(subscriber.subscription, payload, tagOfPush(push));
    const lifetimeMs = lifetimeOf(push);
    // Apple's push service refuses a TTL of 0.
    return lifetimeMs < DAY_MS
      ? { ...request, ttl: Math.max(1, Math.floor(lifetimeMs / 1_000)) }
      : request;
  }
}

/** For how long the notification is true: a call's while it rings, a message's until it expires, and a reminder's until its event begins. */
function lifetimeOf({ shown, subscriber }: DuePush): number {
  if (shown.kind === 'direct' && shown.news.kind === 'calling')
    return Math.min(RING_MS, shown.news.until - wallNow());
  if (shown.kind !== 'text') return Infinity;
  if (shown.personal?.kind !== 'reminder') return (shown.expiresAt ?? Infinity) - wallNow();
  return beginningOf(shown.personal, subscriber.subscription.reminder?.zone ?? 'UTC') - wallNow();
}
