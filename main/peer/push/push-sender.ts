/** Runs the `PushScheduler` state machine: feeds it the mailbox's letters, and sends the push notifications that it decides on. */
import { type Letter, recordsIn } from '../../../shared/mailbox/letter.ts';
import type { PostJob } from '../../../shared/mailbox/planner.ts';
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { payloadOfPush } from '../../../shared/push/notification.ts';
import {
  type PushAlert,
  type DirectNews,
  type DuePush,
  type ClaimUrgency,
  PushScheduler,
} from '../../../shared/push/push-scheduler.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import type { PushTransport } from '../../../shared/push/transport.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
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
import { createJoinPushes } from './join-pushes.ts';
import { PushRecordTracker, type PushRecordTrackerDeps } from './record-tracker.ts';
import { PushRecipients, type PushRecipientsDeps } from './push-recipients.ts';
import {
  type PushOutcome,
  type PushRequest,
  pushRequestFor,
  WebPushClient,
} from './web-push-client.ts';

/** The polling interval for waiting alerts. */
const POLL_MS = 1_000;
/** The maximum age of a record that triggers a push. An older one arrives by catch-up, so another peer has already pushed it. */
const RECORD_AGE_MS_MAX = 10 * 60_000;
/** Delays a push about a direct chat, so that its join request is posted first, and a first message can follow the acceptance. */
const DIRECT_PUSH_DELAY_MS = 3_000;

export interface PushSenderDeps extends Pick<
  PushRecipientsDeps,
  'directories' | 'group' | 'mayEndAbruptly' | 'readReceipts' | 'status'
> {
  readonly guard: Guard;
  readonly history: PushRecordTrackerDeps['history'];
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
  /** Pushes about direct chats, by device, held until their note reaches the relays. */
  readonly #unposted = new Map<PeerKey, PushAlert>();
  readonly #sending = new Set<Promise<void>>();
  #isPolling = false;

  constructor(deps: PushSenderDeps, owner: MailPushSenderOwner) {
    const { isActive, mail, topology } = owner;
    const { identity, logger, transport } = deps;
    this.#deps = deps;
    this.#owner = owner;
    this.#client = transport && new WebPushClient(transport, logger);
    this.#records = new PushRecordTracker(deps);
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
    this.#scheduler = new PushScheduler(mail.claims, () =>
      this.canPush && isActive() ? this.#subscribers.all() : [],
    );
  }

  get canPush(): boolean {
    return this.#client !== null;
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
    const { claim, onStored } = this.#scheduler.claim(ids, scope, now());
    const newcomer = this.#newcomerOf(job);
    return {
      claim,
      onStored: () => {
        onStored(now());
        if (newcomer !== null) this.#addAdmission(newcomer);
        this.#afterLetter();
      },
    };
  }

  onLetter(letter: Letter): void {
    if (letter.welcome === null) this.#addTextsOf(letter);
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

  notifyDirect(device: PeerKey, { isDue, news, note }: DirectPush): void {
    const author = this.#deps.group.self;
    const alert = { kind: 'direct', id: note ?? null, author, news, isValid: isDue } as const;
    if (note === undefined || !(device in this.#owner.mail.subscriptions))
      this.#scheduler.add(device, alert, now(), DIRECT_PUSH_DELAY_MS);
    else this.#unposted.set(device, alert);
    this.#afterLetter();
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
    this.#scheduler.add(
      newcomer,
      { kind: 'admission', id: null, author: group.self, isValid },
      now(),
    );
  }

  /** The device whose first welcome this job posts, as far as this peer knows. */
  #newcomerOf(job: PostJob): PeerKey | null {
    if (job.kind !== 'welcome') return null;
    const { key } = job.device.member;
    return this.#owner.mail.deposits.some(
      ({ isWelcome, to }) => isWelcome && to.includes(shortKeyOf(key)),
    )
      ? null
      : key;
  }

  #afterLetter(): void {
    for (const [device, alert] of this.#unposted) {
      if (!this.#records.isPosted(alert.id ?? '')) continue;
      this.#unposted.delete(device);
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
    const pushes = this.#scheduler.takeDue(now(), isStopping, this.#owner.isPageHidden());
    if (pushes.length === 0 || this.#client === null) return;
    const outcomes = await this.#client.send(pushes.map((push) => this.#requestOf(push)));
    const pushesWith = (...wanted: readonly PushOutcome[]): readonly DuePush[] =>
      pushes.filter((_, index) => wanted.includes(outcomes[index] ?? 'failed'));
    for (const push of pushesWith('sent')) this.#scheduler.onSent(push);
    for (const push of pushesWith('failed')) this.#scheduler.onFailed(push, now(), isStopping);
    for (const push of pushesWith('gone', 'forbidden')) {
      this.#subscribers.unusableSubscriptions.add(push.subscriber.subscription);
      this.#scheduler.onSubscriptionGone(push, now());
    }
    if (outcomes.includes('failed')) this.#owner.wake();
    this.#poll(false);
  }

  #requestOf(push: DuePush): PushRequest {
    const { shown, subscriber } = push;
    const { direct, groupName, members } = this.#deps.status.current();
    const author = members.find(({ key }) => key === shown.author)?.name ?? '';
    const payload = payloadOfPush(push, { author, groupName, isDirect: direct !== undefined });
    const chat = shown.kind === 'direct' ? shown.news.chat : undefined;
    return pushRequestFor(subscriber.subscription, payload, chat);
  }
}
