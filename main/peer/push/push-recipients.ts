/** The devices that this peer can send push notifications to: their subscriptions, whether they are online, and which records they hold. */
import { isLive, type PeerKey } from '../../../shared/model.ts';
import type { PushAlert, PushSubscriber } from '../../../shared/push/push-scheduler.ts';
import { type SignedSubscription, subscriptionIn } from '../../../shared/push/section.ts';
import { ringsWhileOpen } from '../../../shared/push/services.ts';
import { decodeSubscription, type Subscription } from '../../../shared/push/subscription.ts';
import type { SealedSubscription } from '../../../shared/push/directory.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
import { wallNow } from '../../util/clock.ts';
import type { MissingRecords } from '../group/missing-records.ts';
import type { Sealer } from '../sealing/envelope.ts';
import type { MailTopology, MailTopologyDeps } from '../mailbox/mail-topology.ts';
import type { ReadReceipts } from '../services/read-receipts.ts';
import type { PushRecordTracker } from './record-tracker.ts';
import type { MailPushState } from '../mailbox/mail-push-sender.ts';
import { programOf } from '../../../shared/sender.ts';

/** For this long after its last letter, a page may still be open. */
const RECENT_LETTER_MS = 120_000;

export interface PushRecipientsDeps extends Pick<
  MailTopologyDeps,
  'directories' | 'group' | 'status'
> {
  readonly missingRecords: Pick<MissingRecords, 'areRightsUnknown'>;
  readonly mail: MailPushState;
  /** See `PeerOptions.mayEndAbruptly`. */
  readonly mayEndAbruptly: boolean;
  readonly readReceipts: Pick<ReadReceipts, 'readBy'>;
  readonly records: PushRecordTracker;
  readonly topology: Pick<MailTopology, 'isForbiddenBrowser'>;
  readonly sealer: Pick<Sealer, 'open'>;
}

export class PushRecipients {
  /** See `JoinRequest.subscription`. Such a device publishes no other one until its page is opened again. */
  readonly fromJoinRequests = new Map<PeerKey, Subscription>();
  /** The subscriptions that can't be used: the push service has ended them, or their endpoint or keys are not acceptable. */
  readonly unusableSubscriptions = new WeakSet<Subscription>();
  readonly #deps: PushRecipientsDeps;
  readonly #decoded = new WeakMap<SignedSubscription | SealedSubscription, Subscription | null>();

  constructor(deps: PushRecipientsDeps) {
    this.#deps = deps;
  }

  all(): readonly PushSubscriber[] {
    const { directories, mail } = this.#deps;
    const keys = new Set([
      ...Object.keys(mail.subscriptions),
      ...directories.push.all.keys(),
      ...this.fromJoinRequests.keys(),
    ]);
    return [...keys]
      .filter((key) => key !== this.#deps.group.self)
      .flatMap((key) => {
        const subscription = this.#subscriptionOf(key);
        return subscription === null || this.unusableSubscriptions.has(subscription)
          ? []
          : this.#toPushSubscriber(key, subscription);
      });
  }

  /** The device's signed subscription from a letter; null if there is none. */
  signedBy(key: PeerKey): Subscription | null {
    return key in this.#deps.mail.subscriptions ? this.#subscriptionOf(key) : null;
  }

  /** Null also for a device that may not be notified. */
  #subscriptionOf(key: PeerKey): Subscription | null {
    const { directories, group, mail, topology } = this.#deps;
    if (this.#deps.missingRecords.areRightsUnknown) return null;
    if (!group.roster.isCurrentMember(key) || topology.isForbiddenBrowser(key)) return null;
    const source = mail.subscriptions[key] ?? directories.push.all.get(key);
    if (source === undefined) return this.fromJoinRequests.get(key) ?? null;
    if (!this.#decoded.has(source)) this.#decoded.set(source, this.#decode(source, key));
    return this.#decoded.get(source) ?? null;
  }

  #decode(source: SignedSubscription | SealedSubscription, key: PeerKey): Subscription | null {
    if ('content' in source) return subscriptionIn(source);
    const opened = this.#deps.sealer.open(source.envelope);
    return opened.ok ? decodeSubscription(opened.value.content, key) : null;
  }

  #toPushSubscriber(key: PeerKey, subscription: Subscription): PushSubscriber {
    const { group, mail, mayEndAbruptly, readReceipts, records, status } = this.#deps;
    const person = group.personOf(key);
    const siblings = group
      .devicesOf(key)
      .filter((device) => device !== key && group.roster.isAuthorised(device));
    const commit = status.current().peers.find((peer) => peer.key === key)?.commit ?? 0;
    const { ackRanges = [], coveredTo = 0, letterAt = 0 } = mail.members[key] ?? {};
    const knownTo = Math.max(
      commit,
      coveredTo,
      ...siblings.map((sibling) => readReceipts.readBy(sibling)),
    );
    return {
      key,
      person,
      subscription,
      pushedBy: key in mail.subscriptions ? 'claimant' : this.#elect(key, siblings),
      isConnected: this.#isOnline(key),
      mayRingOnScreen:
        !mayEndAbruptly &&
        Math.abs(wallNow() - letterAt) < RECENT_LETTER_MS &&
        ringsWhileOpen(subscription.target.endpoint),
      isOnlineElsewhere: siblings.some(
        (sibling) => sibling === group.self || this.#isOnline(sibling),
      ),
      blocks: (alert) =>
        subscription.blocked?.includes(shortKeyOf(group.personOf(alert.author))) === true &&
        !isUnasked(alert),
      knows: (alert) => {
        const { author, id } = alert;
        const isOwn =
          !isUnasked(alert) && group.personOf(author) === person && programOf(alert) === undefined;
        const ackRange = ackRanges.find((range) => range.author === author);
        const isDelivered = (): boolean =>
          mail.own.some((own) => own.id === id && own.deliveredTo.includes(shortKeyOf(key)));
        return id !== null && (isOwn || records.isCovered(id, knownTo, ackRange) || isDelivered());
      },
    };
  }

  /**
   * Elects the computer that sends a device's push notifications: among the connected computers, the
   * subscriber's own come first, then the lowest key.
   */
  #elect(key: PeerKey, siblings: readonly PeerKey[]): PushSubscriber['pushedBy'] {
    const { directories, group } = this.#deps;
    const rank = (computer: PeerKey): string => `${siblings.includes(computer) ? 0 : 1}${computer}`;
    const isAhead = (computer: PeerKey): boolean =>
      rank(computer) < rank(group.self) &&
      directories.mail.deviceOf(computer) !== null &&
      this.#isOnline(computer);
    return directories.push.all.get(key)?.recipients.some(isAhead) === false
      ? 'this-computer'
      : 'another-computer';
  }

  #isOnline(key: PeerKey): boolean {
    const { members, peers } = this.#deps.status.current();
    return (
      peers.some((peer) => peer.key === key && isLive(peer)) ||
      members.some((member) => member.key === key && member.isHeardOnlyByOthers === true)
    );
  }
}

/** A peer writes these by itself. They are news to its own user too, and to those who have blocked that user. */
function isUnasked(alert: PushAlert): boolean {
  return (
    alert.kind === 'text' && alert.personal !== undefined && alert.personal.kind !== 'appointment'
  );
}
