/**
 * Builds and sends join pushes: prepared push notifications that tell a member's phone that a join request is waiting. The inviter puts
 * one into the invite's preview, and the joining peer sends it.
 */
import { DAY_MS } from '../../../shared/durations.ts';
import type { PeerKey } from '../../../shared/model.ts';
import { type JoinPush, tokenExpiries } from '../../../shared/push/join-push.ts';
import { declarativePush } from '../../../shared/push/notification.ts';
import { originOf } from '../../../shared/push/services.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import { base64UrlOf } from '../bytes.ts';
import { wallNow } from '../clock.ts';
import type { JoinPushes } from '../mailbox/ringing.ts';
import { encryptPush, vapidAuthorization } from './encryption.ts';
import type { Subscribers, SubscribersDeps } from './subscribers.ts';
import type { WebPushClient } from './web-push-client.ts';

/** The Web Push topic of join pushes: an undelivered join push is replaced by the next one, and by no other push. */
const TOPIC = 'doorbell';

export interface JoinPushesDeps extends Pick<SubscribersDeps, 'group' | 'mail' | 'status'> {
  readonly client: Pick<WebPushClient, 'ring'> | null;
  readonly subscribers: Pick<Subscribers, 'signedBy'>;
}

export function createJoinPushes({
  client,
  group,
  mail,
  status,
  subscribers,
}: JoinPushesDeps): JoinPushes {
  function willing(device: PeerKey): Subscription | [] {
    const found = subscribers.signedBy(device);
    const isWanted = found?.waiting !== undefined && (found.mutedUntil ?? 0) <= wallNow();
    return isWanted ? found : [];
  }

  /**
   * The phone to notify. Any member can admit a joining peer, so an inviter without a phone names the most recently active member who
   * wants every notification. Activity counts in days, since each change costs a post.
   */
  function chosenSubscription(): Subscription | null {
    // A direct chat's acceptance has its own push.
    if (group.roster?.direct) return null;
    const [own] = [group.self, ...group.everyDeviceOf(group.self)].flatMap(willing);
    if (own !== undefined) return own;
    const dayOf = (device: PeerKey): number =>
      Math.floor((mail.members[device]?.heardAt ?? 0) / DAY_MS);
    const others = Object.keys(mail.subscriptions).sort((a, b) => dayOf(b) - dayOf(a));
    return others.flatMap(willing).find(({ level }) => level === 'all') ?? null;
  }

  return {
    cacheKey() {
      const subscription = chosenSubscription();
      return subscription && JSON.stringify([subscription, status.current().groupName]);
    },
    make(inviteUntil) {
      const subscription = chosenSubscription();
      return subscription && seal(subscription, status.current().groupName, inviteUntil);
    },
    ring: async (joinPush) => (await client?.ring(joinPush)) === true,
  };
}

/** Null if an address or a key is invalid. */
function seal(subscription: Subscription, groupName: string, inviteUntil: number): JoinPush | null {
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
