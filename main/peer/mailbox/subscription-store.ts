/** Keeps each device's newest signed push subscription in the mailbox's state, from where letters pass it on. */
import { DEVICES_MAX } from '../../../shared/mailbox/directory.ts';
import { decodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { type SignedSubscription, subscriptionSignedBytes } from '../../../shared/push/section.ts';
import { encodeSubscription, type Subscription } from '../../../shared/push/subscription.ts';
import { bytesOfHex, hexOf } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import type { GroupState } from '../group/group-state.ts';
import { type Identity, verifySignature } from '../keys/identity.ts';
import type { MailStore } from './mail-store.ts';

export interface PushSubscriptionStoreDeps {
  readonly group: Pick<GroupState, 'roster'>;
  readonly identity: Identity;
  readonly mailStore: Pick<MailStore, 'scheduleSave' | 'data'>;
}

export class PushSubscriptionStore {
  readonly #deps: PushSubscriptionStoreDeps;

  constructor(deps: PushSubscriptionStoreDeps) {
    this.#deps = deps;
  }

  /** Signs this device's subscription if it has changed. Returns whether it did. */
  setOwn(subscription: Subscription | null): boolean {
    const { identity, mailStore } = this.#deps;
    const owner = identity.publicKey;
    const before = mailStore.data.subscriptions[owner];
    const content = (subscription && decodeUtf8(encodeSubscription(subscription, owner))) ?? '';
    if (content === (before?.content ?? '')) return false;
    const unsigned = { owner, content, version: Math.max(wallNow(), (before?.version ?? 0) + 1) };
    const signature = hexOf(identity.sign(subscriptionSignedBytes(unsigned)));
    mailStore.data.subscriptions[owner] = { ...unsigned, signature };
    mailStore.scheduleSave();
    return true;
  }

  /** A subscription may arrive before its owner's admission, so those of unknown devices are kept, up to a limit. */
  merge(received: readonly SignedSubscription[]): void {
    const { group, mailStore } = this.#deps;
    const { subscriptions } = mailStore.data;
    for (const signed of received) {
      const { owner, signature, version } = signed;
      const hasRoom =
        group.roster.isAuthorised(owner) || Object.keys(subscriptions).length < DEVICES_MAX;
      if (!hasRoom || version <= (subscriptions[owner]?.version ?? 0)) continue;
      if (!verifySignature(owner, subscriptionSignedBytes(signed), bytesOfHex(signature))) continue;
      subscriptions[owner] = signed;
      mailStore.scheduleSave();
    }
  }

  /** Forgets the subscriptions of former members. */
  prune(): void {
    const { group, mailStore } = this.#deps;
    const { subscriptions } = mailStore.data;
    for (const owner of Object.keys(subscriptions))
      if (group.roster.excluded.has(owner) || group.roster.departed.has(owner))
        Reflect.deleteProperty(subscriptions, owner);
  }
}
