/** This device's push subscription: how it reaches the other members, and when it has to be replaced. */
import { type InviteKey, isInviteUsable } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import { wallNow } from '../../util/clock.ts';
import type { Guard } from '../../util/guard.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';
import type { PushRecordPublisher, PushRecordPublisherDeps } from './record-publisher.ts';

export type OwnSubscriptionDeps = PushRecordPublisherDeps & {
  readonly guard: Guard;
  readonly mailbox: Pick<Mailbox, 'setSubscription'>;
};

export class OwnSubscription {
  /** Other members may send pushes to this device. */
  isPublished = false;
  readonly #deps: OwnSubscriptionDeps;
  #publisher: Promise<PushRecordPublisher> | null = null;

  constructor(deps: OwnSubscriptionDeps) {
    this.#deps = deps;
  }

  /** Gives this device's subscription to the other members, or, while joining, to the admitting member. Null withdraws it. */
  async publish(subscription: Subscription | null): Promise<void> {
    this.isPublished = subscription !== null;
    this.#deps.mailbox.setSubscription(subscription);
    this.#publisher ??= import('./record-publisher.ts').then(
      ({ PushRecordPublisher }) => new PushRecordPublisher(this.#deps),
    );
    (await this.#publisher).setSubscription(subscription);
  }

  /** The invites that were revoked. Their holders may still have a join push for this device. */
  revokedInvites(): readonly InviteKey[] {
    const { group } = this.#deps;
    return [...group.roster.invites.values()].flatMap(({ device, isRevoked, key }) =>
      isRevoked && device === undefined ? key : [],
    );
  }

  /**
   * Whether to replace the push subscription that this device's join request exposed to all holders of the invite. True once the invite has
   * ended, and at once if the invite never expires. Never in a direct chat, whose invite only the other member holds.
   */
  isJoinSubscriptionDue(): boolean {
    const { ownAdmission: admission, roster } = this.#deps.group;
    if (admission === null || roster.direct !== null) return false;
    // Until the log has the invite, only its terms are known.
    const { invite } = admission;
    return (
      invite.until === 0 ||
      !isInviteUsable(
        roster.invites.get(invite.key) ?? { ...invite, isRevoked: false, used: 1 },
        wallNow(),
      )
    );
  }

  afterTurn({ committed, events, status }: Ready): void {
    if (committed.length > 0 || events.length > 0 || status !== null)
      this.#deps.guard(() => this.#publisher?.then((publisher) => publisher.reconcile()));
  }
}
