/**
 * A peer's Web Push (docs/phone.md): a browser publishes its subscription, and computers notify it while its page is closed.
 * This is the API and the switch. It loads publisher and sender only when they are needed.
 */
import { sendPush } from '#platform/push';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import type { PushPublisher, PushPublisherDeps } from './push-publisher.ts';
import type { PushSender, PushSenderDeps } from './push-sender.ts';

export type PushDeps = PushPublisherDeps & PushSenderDeps;

export class Push {
  readonly #deps: PushDeps;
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

  /** Called after each turn of the replica. */
  afterTurn({ delivered, events, status }: Ready): void {
    if (delivered.length === 0 && events.length === 0 && status === null) return;
    void this.#publisher?.then((publisher) => publisher.reconcile());
    const send = sendPush;
    if (send === null || this.#deps.members.push.all.size === 0) return;
    this.#sender ??= import('./push-sender.ts').then(
      ({ PushSender }) => new PushSender(this.#deps, send),
    );
    const pending = events.flatMap((event) =>
      event.kind === 'accepted' || event.kind === 'provisional' || event.kind === 'mailed'
        ? [event.message]
        : [],
    );
    const committed = delivered.filter((entry) => entry.kind === 'message');
    void this.#sender.then((sender) => sender.hear([...pending, ...committed]));
  }
}
