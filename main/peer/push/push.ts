/** The API of a peer's Web Push (README.md). Its parts are loaded once the group uses the mailbox. */
import { isInviteUsable, type PeerKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import { wallNow } from '../../util/clock.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';
import type { OpenRinging } from '../mailbox/ringing.ts';
import type { DirectPush, PushSender, PushSenderDeps } from './push-sender.ts';
import type { PushRecordPublisher, PushRecordPublisherDeps } from './record-publisher.ts';

export type PushDeps = PushRecordPublisherDeps &
  Omit<PushSenderDeps, 'startedAt'> & {
    readonly mailbox: Pick<Mailbox, 'setSubscription'>;
  };

export class Push {
  readonly #deps: PushDeps;
  readonly #startedAt = wallNow();
  #publisher: Promise<PushRecordPublisher> | null = null;
  #sender: Promise<PushSender> | null = null;

  constructor(deps: PushDeps) {
    this.#deps = deps;
  }

  /** Gives this device's subscription to the other members, or, while joining, to the admitting member. Null withdraws it. */
  async publish(subscription: Subscription | null): Promise<void> {
    this.#deps.mailbox.setSubscription(subscription);
    this.#publisher ??= import('./record-publisher.ts').then(
      ({ PushRecordPublisher }) => new PushRecordPublisher(this.#deps),
    );
    (await this.#publisher).setSubscription(subscription);
  }

  /** The invites that were revoked. Their holders may still have a join push for this device. */
  revokedInvites(): readonly PeerKey[] {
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

  /** Sends a push notification about a direct chat with this user to a member's browser whose tab is closed. */
  notifyDirect(device: PeerKey, push: DirectPush): void {
    void this.#sender?.then((sender) => sender.notifyDirect(device, push));
  }

  readonly openRinging: OpenRinging = (owner) =>
    (this.#sender ??= import('./push-sender.ts').then(
      ({ PushSender }) => new PushSender({ ...this.#deps, startedAt: this.#startedAt }, owner),
    ));

  /** Called after each turn of the replica. */
  afterTurn({ committed, events, status }: Ready): void {
    if (committed.length === 0 && events.length === 0 && status === null) return;
    void this.#publisher?.then((publisher) => publisher.reconcile());
    if (this.#deps.directories.push.all.size === 0) return;
    const pending = events.flatMap((event) =>
      event.kind === 'accepted' || event.kind === 'provisional' || event.kind === 'mailed'
        ? [event.message]
        : [],
    );
    const final = committed.filter((entry) => entry.kind === 'message');
    void this.#sender?.then((sender) => sender.handleReplicaRecords([...final, ...pending]));
  }
}
