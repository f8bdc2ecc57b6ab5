/**
 * Decides which peer sends a push notification to which phone, and when, as a state machine without I/O. **A peer sends the
 * pushes for the messages that its letter is the first to claim,** as that letter leaves. The letter that first posts a
 * message claims it. If its sender can't send pushes, the next peer that can claims the message in a letter of its own. A claimed message
 * is *owed* until the push services have answered, so a peer that is killed before that sends its pushes at its next start.
 */
import type { Attachment } from '../files/attachment.ts';
import type { MessageId, PeerKey, PersonKey, TopicId } from '../model.ts';
import { isMutedForNow, isQuiet, notifies } from '../mute.ts';
import type { PayloadOfKind } from '../record/payload.ts';
import type { ApprovalRequest } from '../record/roster/approvals.ts';
import { type Reminder } from '../reminders.ts';
import { shortKeyOf } from '../short-key.ts';
import type { Now } from '../util/durations.ts';
import { ClaimLedger, type ClaimState, TEXTS_MAX } from './claim-ledger.ts';
import { type PushClaim, shortIdOf } from './section.ts';
import { type Subscription, topicLevelsIn } from './subscription.ts';

/**
 * The throttle: for this long after a push notification, only mentions trigger another one on that device. Other messages wait for the next
 * push, or for a trailing push once no message has arrived for this long or their sender goes away.
 */
export const THROTTLE_MS = 30_000;
/**
 * Timeout after which an alert for a device that is still connected is dropped. It is not dropped at once, because a browser tab that has
 * just been frozen looks connected for a while.
 */
const CONNECTED_ALERT_TTL_MS = 15_000;
/** How long a push is delayed so that the person can read the message on another of their devices that is online. */
const OTHER_DEVICE_GRACE_MS = 9_000;
/** The delays before each retry of a failed push. */
const RETRIES_MS = [3_000, 30_000, 120_000];
/** The elected computer delays a push by this long, so that the receipt of a browser peer that is open can arrive and cancel it. */
const RECEIPT_WAIT_MS = 3_000;
/** How long a claimant waits for the receipt of a subscriber that {@link PushSubscriber.mayRingOnScreen}. */
const ON_SCREEN_WAIT_MS = 5_000;
/**
 * A peer that has claimed messages also notifies the devices whose push subscriptions it receives within this time after the claim, because
 * it may be behind on its mail.
 */
const LATE_SUBSCRIPTION_MS = 60_000;
/** The maximum time that pushes for a newly admitted device wait for its welcome. Without the welcome it can't show the messages. */
const WELCOME_WAIT_MS = 30_000;
/** The tolerated clock skew. A claim that is dated further ahead is ignored for throttling. */
const SKEW_MS = 2_000;

/**
 * An event in the setup of a direct chat. It is pushed through a shared group, because the chat has no subscriptions until both persons
 * are in it.
 */
export type DirectNews = { readonly chat: string } & (
  | { readonly kind: 'invited' | 'accepted' }
  /** The chat rings. This one is pushed through the chat itself. */
  | { readonly kind: 'calling'; readonly until: number }
  /** An invitation to the group `chat`, which is no direct chat. */
  | { readonly kind: 'added' }
  | { readonly kind: 'answered'; readonly text: string }
);

/** A reason for a push notification. All kinds except `text` are addressed to one device, and count as mentions. */
export type PushAlert = {
  /** The id of the record that caused the alert; null if there is no record that the device could have. */
  readonly id: MessageId | null;
  readonly author: PeerKey;
  /** False once the record is deleted or otherwise void. Checked last, since it may verify a signature. */
  readonly isValid: () => boolean;
} & (
  | {
      readonly kind: 'text';
      readonly id: MessageId;
      readonly sentAt: number;
      readonly topic: TopicId;
      /** Asked late, because the topic's records may come with the text. */
      readonly isAnnouncement?: () => boolean;
      text: string;
      /** Of the message, or of the list that the alert is about. No push has such a text, since nobody can take a push back. */
      expiresAt?: number | null;
      readonly file?: Attachment;
      readonly program?: string;
      /** The persons that the text mentions or replies to; null stands for everybody. */
      readonly mentioned: (PersonKey | null)[];
      /** The text stays in its thread, and is news only for `mentioned`, which has the thread's followers too. */
      readonly isThreadOnly?: true;
      /** The record is an edit of this message, and news only for the persons whom it adds to `mentioned`. */
      readonly edits?: MessageId;
      /** The record is no message, but news for the mentioned persons alone. `text` is then the question of the list that it is about. */
      readonly personal?: PayloadOfKind<'appointment' | 'seat-notice'> | ApprovalRequest | Reminder;
    }
  | { readonly kind: 'direct'; readonly news: DirectNews }
  | { readonly kind: 'admission' }
);

export type TextAlert = Extract<PushAlert, { kind: 'text' }>;

/** Another device with a subscription, at one moment. */
export interface PushSubscriber {
  readonly key: PeerKey;
  readonly person: PersonKey;
  readonly subscription: Subscription;
  /**
   * Which peer sends the device's push notifications. If the device has published its subscription only in a record, only
   * computers have its subscription. They elect one computer, which sends the pushes regardless of claims.
   */
  readonly pushedBy: 'claimant' | 'this-computer' | 'another-computer';
  readonly isConnected: boolean;
  /** The device has just posted a letter, so its page may be open, and a push would ring there all the same. */
  readonly mayRingOnScreen: boolean;
  /** Another device of the person is online. */
  readonly isOnlineElsewhere: boolean;
  /** Whether the device has stored the record, or its person has written or read it. */
  readonly knows: (alert: PushAlert) => boolean;
  /** Whether the device's person has blocked the alert's author. */
  readonly blocks?: (alert: PushAlert) => boolean;
}

/**
 * Whether this peer must post a letter to claim or release texts. `own`: at once, for its own texts or a release. `shared`: after a
 * staggered delay, because other peers may see the same unclaimed texts.
 */
export type ClaimUrgency = 'none' | 'own' | 'shared';

export interface DuePush {
  readonly subscriber: PushSubscriber;
  /** The newest mention, or else the newest alert. */
  readonly shown: PushAlert;
  readonly alerts: readonly PushAlert[];
  readonly failures: number;
}

/** The alerts of one kind that are waiting to be pushed to one device. Times are monotonic. */
interface Batch {
  readonly device: PeerKey;
  readonly alerts: readonly PushAlert[];
  readonly firstAt: number;
  readonly lastAt: number;
  readonly notBefore: number;
  /** Every alert of the batch came within {@link THROTTLE_MS} of a push. */
  readonly isThrottled: boolean;
  readonly failures: number;
}

interface OwnClaim {
  readonly texts: readonly TextAlert[];
  /** Monotonic. */
  readonly at: number;
  /** The devices for which the texts were queued. */
  readonly queuedFor: Set<PeerKey>;
}

export function isMention(alert: PushAlert, { person }: PushSubscriber): boolean {
  if (alert.kind !== 'text' || alert.isAnnouncement?.() === true) return true;
  return alert.mentioned.some((who) => who === null || who === person);
}

/** The alerts that pass the subscriber's notification settings, and that the subscriber doesn't know of yet. */
function wantedBy(
  subscriber: PushSubscriber,
  alerts: readonly PushAlert[],
  wall: number,
): PushAlert[] {
  const { knows, subscription } = subscriber;
  if (isMutedForNow(subscription, wall)) return [];
  const { level, quiet } = subscription;
  const levels = { level, topicLevels: topicLevelsIn(subscription) };
  const isQuietNow = quiet !== undefined && isQuiet(quiet.hours, wall, quiet.zone);
  return alerts.filter((alert) => {
    if (subscriber.blocks?.(alert) === true) return false;
    const personal = alert.kind === 'text' ? alert.personal : undefined;
    if (
      personal?.kind === 'reminder' &&
      (personal.device !== subscriber.key || !subscription.reminder)
    )
      return false;
    const isForThem = isMention(alert, subscriber);
    if (alert.kind === 'text') {
      if ((personal ?? alert.edits ?? alert.isThreadOnly) !== undefined && !isForThem) return false;
      // An announcement passes its topic's level.
      const topic = alert.isAnnouncement?.() === true ? undefined : alert.topic;
      const rings = !isQuietNow && notifies(levels, { isMention: isForThem, topic });
      if (personal === undefined && !rings) return false;
    }
    return !knows(alert) && alert.isValid();
  });
}

export class PushScheduler {
  readonly #ledger: ClaimLedger<TextAlert>;
  readonly #subscribers: () => readonly PushSubscriber[];
  #ownClaims: readonly OwnClaim[] = [];
  /** The alerts for which a push service has accepted a push. */
  readonly #sent = new WeakSet<PushAlert>();
  /**
   * When any peer last sent a push notification to each device, keyed by `shortKeyOf`. On the wall clock, because the monotonic one stands
   * still while this device sleeps.
   */
  readonly #pushedAt = new Map<number, number>();
  /** The devices that this peer has admitted but not welcomed, with the monotonic time until which their texts wait. */
  readonly #awaitingWelcome = new Map<PeerKey, number>();
  /** The monotonic time until which each device's pushes wait for its receipt. */
  readonly #awaitingReceipt = new Map<PeerKey, number>();
  /** When this peer admitted each device, on the wall clock. */
  readonly #admittedAt = new Map<PeerKey, number>();
  /** By device and kind of alert. */
  readonly #batches = new Map<string, Batch>();

  /** Taken with {@link takeDue}, and not yet answered. */
  readonly #inFlight = new Set<DuePush>();
  /** The owed texts of an earlier run, until {@link resume}. */
  #unresumed: readonly MessageId[];

  /** Changes `state` in place, which the host persists. */
  constructor(state: ClaimState, subscribers: () => readonly PushSubscriber[]) {
    this.#ledger = new ClaimLedger(state);
    this.#subscribers = subscribers;
    this.#unresumed = this.#ledger.owed;
  }

  /** While true, the host polls {@link takeDue}. */
  get isWaiting(): boolean {
    return this.#batches.size > 0;
  }

  /** Whether a push is under way that no tick stands for: one that is not about a text, or that has failed. */
  get isOwing(): boolean {
    return [...this.#batches.values(), ...this.#inFlight].some(
      ({ alerts, failures }) => failures > 0 || alerts[0]?.kind !== 'text',
    );
  }

  get unresumed(): readonly MessageId[] {
    return this.#unresumed;
  }

  /** Call before {@link applyClaim} for this device's own letter of an earlier run. A claim that the stored state lacks is still owed, and a released one is not. */
  trackOwnClaim({ claimed, released }: PushClaim): void {
    const lost = this.#ledger.unclaimed.filter(({ id }) => claimed.includes(shortIdOf(id)));
    const owed = [...this.#unresumed, ...lost.map(({ id }) => id)];
    this.#unresumed = owed.filter((id) => !released.includes(shortIdOf(id)));
    this.#settle();
  }

  /** Queues what an earlier run owes, for the devices that lack it. Call once its texts are added, and the mail with the receipts is read. */
  resume(now: Now): void {
    const texts = this.#ledger.textsOf(this.#unresumed);
    this.#unresumed = [];
    for (const { key } of texts.length === 0 ? [] : this.#pushedBy('claimant'))
      this.#enqueue(key, texts, now, {});
    this.#settle();
  }

  #settle(): void {
    const alerts = [...this.#batches.values(), ...this.#inFlight].flatMap((each) => each.alerts);
    const ids = alerts.flatMap((alert) => (alert.kind === 'text' ? alert.id : []));
    const claimed = ids.filter((id) => this.#ledger.isClaimed(id));
    this.#ledger.owed = [...this.#unresumed, ...claimed, ...this.#ledger.toRelease];
  }

  /** Registers the texts of a letter that was read or is about to be posted. Pass each text only once, and before that letter's claim. */
  addTexts(texts: readonly TextAlert[], now: Now): void {
    this.#ledger.add(texts, now.wall);
  }

  /**
   * Queues messages for the devices whose push notifications this computer was elected to send. Pass each message once, as it reaches the
   * replica, because those devices may get no letters.
   */
  addTextsForElected(texts: readonly TextAlert[], now: Now): void {
    const notBefore = now.monotonic + RECEIPT_WAIT_MS;
    for (const { key } of texts.length === 0 ? [] : this.#pushedBy('this-computer'))
      this.#enqueue(key, texts, now, { isThrottled: this.#isThrottled(key, now), notBefore });
  }

  /** Applies the push claim in a letter that this peer has read. */
  applyClaim(claim: PushClaim, now: Now): void {
    this.#enqueueForLateSubscribers(now);
    if (claim.released.length > 0) this.#pushedAt.clear();
    const age = now.wall - claim.at;
    for (const device of age > -SKEW_MS && age < THROTTLE_MS ? claim.pushedTo : [])
      this.#pushedAt.set(device, now.wall - Math.max(0, age));
    if (!this.#ledger.apply(claim) || !this.isWaiting) return;
    // Another peer has claimed a newer message, and will send the trailing push. So this peer drops those of its throttled batches that
    // contain no mention.
    for (const subscriber of this.#pushedBy('claimant')) {
      const key = `${subscriber.key} text`;
      const batch = this.#batches.get(key);
      if (
        batch?.isThrottled === true &&
        !batch.alerts.some((alert) => isMention(alert, subscriber))
      )
        this.#batches.delete(key);
    }
  }

  /** Whether a letter is needed to claim or to release texts. */
  claimUrgencyOf(self: PeerKey, { wall }: Now): ClaimUrgency {
    const { toRelease, unclaimed } = this.#ledger;
    if (toRelease.size > 0) return 'own';
    const wanted = (unclaimed.length === 0 ? [] : this.#pushedBy('claimant'))
      .filter(({ isConnected }) => !isConnected)
      .flatMap((subscriber) => {
        const unmuted = unclaimed.filter(
          ({ sentAt }) => !isMutedForNow(subscriber.subscription, sentAt),
        );
        return wantedBy(subscriber, unmuted, wall);
      });
    if (wanted.length === 0) return 'none';
    return wanted.some(({ author }) => author === self) ? 'own' : 'shared';
  }

  /**
   * Makes the claim for a letter that carries `records`. `scope` says which unclaimed texts it takes: none, those in the letter, or all.
   * Call `onLeaving` as the letter leaves, and then `onStored`, or `onRefused` if no relay has stored it. If two peers claim a text concurrently, both push.
   */
  claim(
    records: readonly MessageId[],
    scope: 'none' | 'carried' | 'all',
    now: Now,
  ): {
    readonly claim: PushClaim;
    readonly onLeaving: (storedAt: Now) => void;
    readonly onStored: () => void;
    readonly onRefused: () => void;
  } {
    const texts = this.#ledger.unclaimed.filter(
      ({ id }) => scope === 'all' || (scope === 'carried' && records.includes(id)),
    );
    const subscribers = this.#pushedBy('claimant');
    // Throttling is decided now, not in `onLeaving`, so that two concurrent letters can't throttle each other.
    const throttled = new Set(subscribers.filter(({ key }) => this.#isThrottled(key, now)));
    const isPushedNow = (subscriber: PushSubscriber): boolean =>
      !subscriber.isConnected &&
      wantedBy(subscriber, texts, now.wall).some(
        (text) => isMention(text, subscriber) || !throttled.has(subscriber),
      );
    const claimed = texts.map(({ id }) => shortIdOf(id));
    const releasing = scope === 'none' ? [] : [...this.#ledger.toRelease];
    const released = releasing.map(shortIdOf);
    const repeated = records
      .filter((id) => this.#ledger.isClaimed(id) && !releasing.includes(id))
      .map(shortIdOf);
    const pushed = subscribers.filter(isPushedNow);
    const pushedTo = pushed.map(({ key }) => shortKeyOf(key));
    const onLeaving = (storedAt: Now): void => {
      this.#ledger.apply({ claimed, released: [] });
      for (const subscriber of subscribers)
        this.#enqueue(subscriber.key, texts, storedAt, { isThrottled: throttled.has(subscriber) });
      for (const { key, mayRingOnScreen } of pushed)
        if (mayRingOnScreen) this.#awaitReceipt(key, storedAt);
      const queuedFor = new Set(subscribers.map(({ key }) => key));
      if (texts.length > 0)
        this.#ownClaims = [...this.#ownClaims, { texts, at: storedAt.monotonic, queuedFor }];
      this.#enqueueForLateSubscribers(storedAt);
      this.#settle();
    };
    const onStored = (): void => {
      this.#ledger.onReleased(releasing);
      this.#settle();
    };
    const onRefused = (): void => this.#takeBack(texts.filter((text) => !this.#sent.has(text)));
    return {
      claim: { at: now.wall, claimed: [...repeated, ...claimed], released, pushedTo },
      onLeaving,
      onStored,
      onRefused,
    };
  }

  /** The line is probably down for the pushes too. The next letter with these texts claims them afresh. */
  #takeBack(texts: readonly TextAlert[]): void {
    const isKept = (alert: PushAlert): boolean => !texts.some((text) => text === alert);
    for (const [key, batch] of this.#batches) {
      const alerts = batch.alerts.filter(isKept);
      if (alerts.length === 0) this.#batches.delete(key);
      else this.#batches.set(key, { ...batch, alerts });
    }
    this.#ownClaims = this.#ownClaims.map((own) => ({ ...own, texts: own.texts.filter(isKept) }));
    this.#ledger.takeBack(texts);
    this.#settle();
  }

  /** Queues an alert that no other peer knows of, and that therefore needs no claim in a letter. */
  add(device: PeerKey, alert: PushAlert, now: Now, delayMs = 0): void {
    this.#enqueue(device, [alert], now, { notBefore: now.monotonic + delayMs });
    if (alert.kind !== 'admission' || !this.#awaitingWelcome.delete(device)) return;
    // The admission's push replaces the queued pushes for chat messages. Only mentions and the admitter's own messages are queued again.
    const queuedTexts = this.#batches.get(`${device} text`)?.alerts ?? [];
    this.#batches.delete(`${device} text`);
    const subscriber = this.#subscribers().find(({ key }) => key === device);
    const personal = queuedTexts.filter(
      (queued) =>
        queued.author === alert.author ||
        (subscriber !== undefined && isMention(queued, subscriber)),
    );
    this.#enqueue(device, personal, now, {});
  }

  /**
   * Removes and returns the pushes that are due. `isStopping` skips all delays. `mayFreeze`, for a hidden tab, skips only the waits for
   * a welcome and for an open page's receipt, and the delay before a trailing push.
   */
  takeDue(now: Now, isStopping: boolean, mayFreeze = false): readonly DuePush[] {
    const subscribers = new Map(
      this.#subscribers().map((subscriber) => [subscriber.key, subscriber]),
    );
    const pushes: DuePush[] = [];
    for (const [key, batch] of this.#batches) {
      const { device, failures, firstAt, isThrottled, lastAt, notBefore } = batch;
      const subscriber = subscribers.get(device);
      const alerts = subscriber === undefined ? [] : wantedBy(subscriber, batch.alerts, now.wall);
      const newest = alerts.at(-1);
      if (
        subscriber === undefined ||
        newest === undefined ||
        (subscriber.isConnected && !isStopping)
      ) {
        if (newest === undefined || now.monotonic >= lastAt + CONNECTED_ALERT_TTL_MS)
          this.#batches.delete(key);
        continue;
      }
      const mention = alerts.findLast((alert) => isMention(alert, subscriber));
      const isTrailing = isThrottled && mention === undefined;
      const dueAt = Math.max(
        notBefore,
        mayFreeze ? 0 : (this.#awaitingWelcome.get(device) ?? 0),
        mayFreeze ? 0 : (this.#awaitingReceipt.get(device) ?? 0),
        isTrailing && !mayFreeze ? lastAt + THROTTLE_MS : 0,
        subscriber.isOnlineElsewhere ? firstAt + OTHER_DEVICE_GRACE_MS : 0,
      );
      if (now.monotonic < dueAt && !isStopping) continue;
      this.#batches.delete(key);
      // A trailing push starts no throttle, because the first message after a quiet period must always trigger a notification.
      if (newest.kind === 'text' && !isTrailing)
        this.#pushedAt.set(shortKeyOf(device), now.wall - (now.monotonic - lastAt));
      pushes.push({ subscriber, shown: mention ?? newest, alerts, failures });
    }
    for (const push of pushes) this.#inFlight.add(push);
    this.#settle();
    return pushes;
  }

  /** Marks a push as accepted by its push service. For the pushes of one request, call this before any {@link onFailed}. */
  onSent(push: DuePush): void {
    for (const alert of push.alerts) this.#sent.add(alert);
    this.#inFlight.delete(push);
    this.#settle();
  }

  /** Call it when the push service has ended a subscription. The messages are queued again if the device's new one arrives soon. */
  onSubscriptionGone(push: DuePush, now: Now): void {
    const { alerts, subscriber } = push;
    this.#inFlight.delete(push);
    for (const { queuedFor, texts } of this.#ownClaims)
      if (texts.some((text) => alerts.includes(text))) queuedFor.delete(subscriber.key);
    this.#enqueueForLateSubscribers(now);
    this.#settle();
  }

  /**
   * Schedules a retry. After the second failure, or if this peer is stopping, claimed messages that have not been pushed to any device are
   * released instead, so that another peer can claim them.
   */
  onFailed(push: DuePush, now: Now, isStopping: boolean): void {
    this.#inFlight.delete(push);
    this.#retry(push, now, isStopping);
    this.#settle();
  }

  #retry({ alerts, failures, subscriber }: DuePush, now: Now, isStopping: boolean): void {
    this.#pushedAt.delete(shortKeyOf(subscriber.key));
    const givesUp = subscriber.pushedBy === 'claimant' && (failures > 0 || isStopping);
    const isReleased = (alert: PushAlert): alert is TextAlert =>
      givesUp && alert.kind === 'text' && !this.#sent.has(alert);
    this.#ledger.release(alerts.filter(isReleased));
    const waitMs = RETRIES_MS[failures];
    if (waitMs === undefined) return;
    const retry = { notBefore: now.monotonic + waitMs, failures: failures + 1 };
    this.#enqueue(
      subscriber.key,
      alerts.filter((alert) => !isReleased(alert)),
      now,
      retry,
    );
  }

  /** Call it when this peer admits a device. Its pushes then wait for its welcome, and it gets none for messages claimed earlier. */
  onAdmitted(device: PeerKey, now: Now): void {
    this.#admittedAt.set(device, now.wall);
    this.#awaitingWelcome.set(device, now.monotonic + WELCOME_WAIT_MS);
    for (const { queuedFor } of this.#ownClaims) queuedFor.add(device);
  }

  /** A wait is never extended. The throttle starts now, as the claim tells the other peers, even if a receipt cancels the push. */
  #awaitReceipt(device: PeerKey, { monotonic, wall }: Now): void {
    this.#pushedAt.set(shortKeyOf(device), wall);
    if (monotonic >= (this.#awaitingReceipt.get(device) ?? 0))
      this.#awaitingReceipt.set(device, monotonic + ON_SCREEN_WAIT_MS);
  }

  #enqueueForLateSubscribers(now: Now): void {
    this.#ownClaims = this.#ownClaims.filter(({ at }) => now.monotonic - at < LATE_SUBSCRIPTION_MS);
    for (const { key } of this.#ownClaims.length === 0 ? [] : this.#pushedBy('claimant')) {
      for (const { queuedFor, texts } of this.#ownClaims) {
        if (!queuedFor.has(key)) this.#enqueue(key, texts, now, {});
        queuedFor.add(key);
      }
    }
  }

  #pushedBy(sender: PushSubscriber['pushedBy']): readonly PushSubscriber[] {
    return this.#subscribers().filter(({ pushedBy }) => pushedBy === sender);
  }

  #isThrottled(device: PeerKey, { wall }: Now): boolean {
    return Math.abs(wall - (this.#pushedAt.get(shortKeyOf(device)) ?? -Infinity)) < THROTTLE_MS;
  }

  /**
   * Whether a guest has already pushed this text: its author and the device were both guests when it was written, and guests notify
   * each other. False for a mention, because guests don't detect mentions.
   */
  #wasPushedByGuest(device: PeerKey, alert: PushAlert): boolean {
    const wasGuestAt = (key: PeerKey, at: number): boolean => at < (this.#admittedAt.get(key) ?? 0);
    if (alert.kind !== 'text') return false;
    return (
      [device, alert.author].every((key) => wasGuestAt(key, alert.sentAt)) &&
      !this.#subscribers().some(
        (subscriber) => subscriber.key === device && isMention(alert, subscriber),
      )
    );
  }

  #enqueue(
    device: PeerKey,
    all: readonly PushAlert[],
    now: Now,
    { failures = 0, isThrottled = false, notBefore = 0 }: Partial<Batch>,
  ): void {
    const alerts = all.filter((alert) => !this.#wasPushedByGuest(device, alert));
    if (alerts[0] === undefined) return;
    const key = `${device} ${alerts[0].kind}`;
    const before = this.#batches.get(key);
    this.#batches.set(key, {
      device,
      alerts: [...(before?.alerts ?? []), ...alerts].slice(-TEXTS_MAX),
      firstAt: before?.firstAt ?? now.monotonic,
      lastAt: now.monotonic,
      notBefore: Math.min(notBefore, before?.notBefore ?? Infinity),
      isThrottled: isThrottled && before?.isThrottled !== false,
      failures,
    });
  }
}
