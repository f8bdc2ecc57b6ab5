/**
 * A peer's Web Push (docs/phone.md): a browser publishes its subscription, and computers notify it while its page is closed.
 * This is the API and the switch. It loads publisher and sender only when they are needed.
 */
import { sendPush } from '#platform/push';
import type { PeerKey, Seq } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import { wallNow } from '../clock.ts';
import type { PeerOptions } from '../node/peer-options.ts';
import type { PushPublisher, PushPublisherDeps } from './push-publisher.ts';
import type { DirectPush, PushSender, PushSenderDeps } from './push-sender.ts';

export type PushDeps = PushPublisherDeps &
  Omit<PushSenderDeps, 'readBy' | 'startedAt'> & { readonly presence: PeerOptions['presence'] };

export class Push {
  readonly #deps: PushDeps;
  readonly #receipts = new Map<PeerKey, Seq>();
  readonly #startedAt = wallNow();
  #publisher: Promise<PushPublisher> | null = null;
  #sender: Promise<PushSender> | null = null;

  constructor(deps: PushDeps) {
    this.#deps = deps;
  }

  /** Keeps this subscription in the log, sealed for the group's current computers; null withdraws it. Not persisted. */
  async publish(subscription: Subscription | null): Promise<void> {
    this.#publisher ??= import('./push-publisher.ts').then(
      ({ PushPublisher }) => new PushPublisher(this.#deps),
    );
    (await this.#publisher).want(subscription);
  }

  /** Takes a member's read receipt. */
  onReceipt(who: PeerKey, readTo: Seq): void {
    this.#receipts.set(who, readTo);
  }

  readonly #readBy = (device: PeerKey): Seq => {
    const { group, presence } = this.#deps;
    return (device === group.self ? presence?.readHere?.() : this.#receipts.get(device)) ?? 0;
  };

  /** Pushes the subscription's notice, in one attempt. A browser cannot. */
  async notifyAdmitted(subscription: Subscription): Promise<void> {
    const { declarativePush } = await import('../../../shared/push/notification.ts');
    const { log, status } = this.#deps;
    const { groupName } = status.current();
    const payload = declarativePush(
      { ...subscription, previews: false },
      { groupName, author: '', text: '' },
    );
    const { navigate: page, target } = subscription;
    const outcome = await sendPush?.({ target, payload, topic: 'admitted', page });
    if (outcome !== 'sent') log.info('push-not-sent', { outcome: outcome ?? 'forbidden' });
  }

  /** Tells a member's closed page about a direct chat with this user. A browser cannot. */
  notifyDirect(device: PeerKey, push: DirectPush): void {
    void this.#loadSender()?.then((sender) => sender.notifyDirect(device, push));
  }

  /** Called after each turn of the replica. */
  afterTurn({ delivered, events, status }: Ready): void {
    if (delivered.length === 0 && events.length === 0 && status === null) return;
    void this.#publisher?.then((publisher) => publisher.reconcile());
    const loading = this.#loadSender();
    if (loading === null) return;
    const pending = events.flatMap((event) =>
      event.kind === 'accepted' || event.kind === 'provisional' || event.kind === 'mailed'
        ? [event.message]
        : [],
    );
    const committed = delivered.filter((entry) => entry.kind === 'message');
    void loading.then((sender) => sender.hear([...committed, ...pending]));
  }

  /** Null in a browser, and while no member has a subscription. */
  #loadSender(): Promise<PushSender> | null {
    const send = sendPush;
    if (send === null || this.#deps.members.push.all.size === 0) return null;
    return (this.#sender ??= import('./push-sender.ts').then(
      ({ PushSender }) =>
        new PushSender({ ...this.#deps, readBy: this.#readBy, startedAt: this.#startedAt }, send),
    ));
  }
}
