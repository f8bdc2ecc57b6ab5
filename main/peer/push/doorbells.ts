/**
 * Builds and sends doorbells: prepared push notifications that tell an inviter's phone that a join request is waiting. The inviter puts
 * one into the invite's teaser, and the joining peer sends it.
 */
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { type Doorbell, doorbellPush, tokenExpiries } from '../../../shared/push/doorbell.ts';
import { declarativePush } from '../../../shared/push/notification.ts';
import { originOf } from '../../../shared/push/services.ts';
import { decodeSubscription, type Subscription } from '../../../shared/push/subscription.ts';
import type { PushTransport } from '../../../shared/push/transport.ts';
import { base64UrlOf } from '../bytes.ts';
import { wallNow } from '../clock.ts';
import type { MailData } from '../mailbox/mail-store.ts';
import type { Doorbells } from '../mailbox/ringing.ts';
import { encryptPush, vapidAuthorization } from './encryption.ts';
import type { SubscribersDeps } from './subscribers.ts';
import { isSent } from './web-push-client.ts';

/** The Web Push topic of doorbells: an undelivered doorbell push is replaced by the next one, and by no other push. */
const TOPIC = 'doorbell';

export interface DoorbellsDeps extends Pick<SubscribersDeps, 'group' | 'status'> {
  readonly mail: Pick<MailData, 'subscriptions'>;
  readonly transport: PushTransport | null;
}

export function createDoorbells({ group, mail, status, transport }: DoorbellsDeps): Doorbells {
  /**
   * The subscription of the first of the user's phones that wants a doorbell. Any of them can admit a joining peer, even with an invite
   * that the user's computer has made.
   */
  function ownSubscription(): Subscription | null {
    // A direct chat's acceptance has its own push.
    if (group.roster?.direct) return null;
    for (const device of [group.self, ...group.everyDeviceOf(group.self)]) {
      const content = mail.subscriptions[device]?.content ?? '';
      const found = content === '' ? null : decodeSubscription(encodeUtf8(content), device);
      const isWanted = found?.waiting !== undefined && (found.mutedUntil ?? 0) <= wallNow();
      if (isWanted && group.roster?.isMember(device) === true) return found;
    }
    return null;
  }

  async function ring(doorbell: Doorbell): Promise<boolean> {
    const push = doorbellPush(doorbell, wallNow());
    if (push === null || transport === null) return false;
    const { serverTime, statuses } = await transport([push]);
    if (statuses.some(isSent)) return true;
    // With a wrong clock, another token is the valid one.
    const other = serverTime === null ? null : doorbellPush(doorbell, serverTime);
    if (other === null || other.authorization === push.authorization) return false;
    return (await transport([other])).statuses.some(isSent);
  }

  return {
    source() {
      const subscription = ownSubscription();
      return subscription && JSON.stringify([subscription, status.current().groupName]);
    },
    make(inviteUntil) {
      const subscription = ownSubscription();
      return subscription && seal(subscription, status.current().groupName, inviteUntil);
    },
    ring,
  };
}

/** Null if an address or a key is invalid. */
function seal(subscription: Subscription, groupName: string, inviteUntil: number): Doorbell | null {
  const { navigate, target, waiting = '' } = subscription;
  const [aud, sub] = [originOf(target.endpoint), originOf(navigate)];
  if (aud === null || sub === null) return null;
  const payload = declarativePush(
    { ...subscription, notice: waiting, previews: false },
    { groupName, author: '', text: '' },
  );
  try {
    const tokens = tokenExpiries(wallNow(), inviteUntil).map((expiresAt) => ({
      expiresAt,
      authorization: vapidAuthorization(target.vapidKey, { aud, exp: expiresAt / 1_000, sub }),
    }));
    const body = base64UrlOf(encryptPush(target, payload));
    return { endpoint: target.endpoint, topic: TOPIC, body, tokens };
  } catch {
    return null;
  }
}
