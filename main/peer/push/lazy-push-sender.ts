/** Loads the `PushSender`, with its cryptography, once the mailbox starts. Until then this peer sends no pushes. */
import type { PeerKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import { type PushSubscriber } from '../../../shared/push/push-scheduler.ts';
import { wallNow } from '../../util/clock.ts';
import type { MailPushSenderOwner } from '../mailbox/mail-push-sender.ts';
import type { DirectPush, PushSender, PushSenderDeps } from './push-sender.ts';

export class LazyPushSender {
  readonly #deps: PushSenderDeps;
  #sender: Promise<PushSender> | null = null;
  #loaded: PushSender | null = null;
  /** The newest push for each device and chat that was asked for before the mailbox had started. */
  readonly #early = new Map<string, readonly [PeerKey, DirectPush]>();

  constructor(deps: Omit<PushSenderDeps, 'startedAt'>) {
    this.#deps = { ...deps, startedAt: wallNow() };
  }

  readonly load = (owner: MailPushSenderOwner): Promise<PushSender> =>
    (this.#sender ??= import('./push-sender.ts').then(({ PushSender }) => {
      const sender = new PushSender(this.#deps, owner);
      for (const [device, push] of this.#early.values()) sender.notifyDirect(device, push);
      this.#early.clear();
      return (this.#loaded = sender);
    }));

  subscribers(): readonly PushSubscriber[] {
    return this.#loaded?.subscribers() ?? [];
  }

  /** Notifies a member's closed tab of a direct chat with this user. Repeat it while it is due: it rings once, also across restarts. */
  notifyDirect(device: PeerKey, push: DirectPush): void {
    if (this.#sender === null) this.#early.set(`${device} ${push.news.chat}`, [device, push]);
    this.#deps.guard(() => this.#sender?.then((sender) => sender.notifyDirect(device, push)));
  }

  afterTurn({ committed, events, status }: Ready): void {
    if (committed.length === 0 && events.length === 0 && status === null) return;
    if (this.#deps.directories.push.all.size === 0) return;
    const pending = events.flatMap((event) =>
      event.kind === 'durable' || event.kind === 'provisional' || event.kind === 'mailed'
        ? [event.message]
        : [],
    );
    const final = committed.filter((entry) => entry.kind === 'message');
    this.#deps.guard(() =>
      this.#sender?.then((sender) => sender.handleReplicaRecords([...final, ...pending])),
    );
  }
}
