/**
 * Builds and sends join pushes: prepared push notifications that tell a member's phone that a join request is waiting. The inviter puts
 * them on the relays, and the joining peer sends them. The joining peer also notifies the other guests of its greetings.
 */
import type { PeerKey } from '../../../shared/model.ts';
import { isMutedForNow } from '../../../shared/mute.ts';
import { windowNamesOf } from '../../../shared/names.ts';
import { JOIN_PUSHES_MAX, type JoinPush, tokenExpiries } from '../../../shared/push/join-push.ts';
import { greetingPush, guestPush } from '../../../shared/push/notification.ts';
import { originOf } from '../../../shared/push/services.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import type { Invite } from '../../../shared/record/membership.ts';
import { base64UrlOf } from '../../../shared/util/base64.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallNow } from '../../util/clock.ts';
import type { JoinPushes } from '../mailbox/mail-push-sender.ts';
import { encryptPush, vapidAuthorization } from './encryption.ts';
import type { PushRecipients, PushRecipientsDeps } from './push-recipients.ts';
import { pushRequestFor, type WebPushClient } from './web-push-client.ts';

/** The Web Push topic of join pushes: an undelivered join push is replaced by the next one, and by no other push. */
const TOPIC = 'doorbell';

export interface JoinPushesDeps extends Pick<PushRecipientsDeps, 'group' | 'mail' | 'status'> {
  readonly client: Pick<WebPushClient, 'send' | 'sendJoinPushes'> | null;
  readonly subscribers: Pick<PushRecipients, 'signedBy'>;
}

interface Addressee {
  /** Empty but for the inviter, and for an approval invite: every holder of the link can read it. */
  readonly name: string;
  readonly subscription: Subscription;
}

export function createJoinPushes({
  client,
  group,
  mail,
  status,
  subscribers,
}: JoinPushesDeps): JoinPushes {
  function recipientIfSubscribed(
    device: PeerKey,
  ): { device: PeerKey; subscription: Subscription } | [] {
    const subscription = subscribers.signedBy(device);
    if (subscription?.waiting === undefined || isMutedForNow(subscription, wallNow())) return [];
    return { device, subscription };
  }

  /**
   * The recipients of join pushes, one device per person: the inviter first, then the most recently active members whose level is `all`,
   * since any member can admit. For an invite that only asks, only those who may answer. Activity is rounded to days, because each change of the list costs a post.
   */
  function addressees(invite: Invite): readonly Addressee[] {
    // A direct chat needs no join push: its acceptance is notified by a separate push (`notifyDirect`).
    if (group.roster.direct) return [];
    const dayOf = (device: PeerKey): number =>
      Math.floor((mail.members[device]?.heardAt ?? 0) / DAY_MS);
    const hasJoined = (device: PeerKey): number => Number(mail.members[device]?.hasJoined === true);
    const others = Object.keys(mail.subscriptions).sort(
      (a, b) => hasJoined(b) - hasJoined(a) || dayOf(b) - dayOf(a),
    );
    const names = windowNamesOf(status.current().members);
    const answerers = group.roster.onlyAsks(invite) ? group.roster.answerersOf(invite.key) : null;
    const phones = [
      ...[group.self, ...group.devicesOf(group.self)].flatMap(recipientIfSubscribed),
      ...others
        .flatMap(recipientIfSubscribed)
        .filter(({ subscription }) => answerers !== null || subscription.level === 'all'),
    ].map(({ device, subscription }) => ({ device, subscription, person: group.personOf(device) }));
    return phones
      .filter((phone) => phone === phones.find(({ person }) => person === phone.person))
      .filter(({ person }) => answerers?.includes(person) ?? true)
      .slice(0, JOIN_PUSHES_MAX)
      .map(({ device, person, subscription }) => {
        const isNamed = answerers === null && person === group.personOf(group.self);
        return { subscription, name: isNamed ? (names.get(device) ?? '') : '' };
      });
  }

  return {
    cacheKey(invite) {
      const chosen = addressees(invite);
      return chosen.length === 0 ? null : JSON.stringify([chosen, status.current().groupName]);
    },
    make: (invite) =>
      addressees(invite).flatMap(
        (addressee) => seal(addressee, status.current().groupName, invite.until) ?? [],
      ),
    send: async (pushes) => (await client?.sendJoinPushes(pushes.slice(0, JOIN_PUSHES_MAX))) ?? [],
    async notifyGuests(guests, greeting) {
      const guestsToNotify = guests.filter(
        (guest) => guest.level === 'all' && !isMutedForNow(guest, wallNow()),
      );
      await client?.send(
        guestsToNotify.map((guest) => pushRequestFor(guest, greetingPush(guest, greeting))),
      );
    },
  };
}

/** Null if an address or a key is invalid. */
function seal(
  { name, subscription }: Addressee,
  groupName: string,
  inviteUntil: number,
): JoinPush | null {
  const { navigate, target } = subscription;
  const aud = originOf(target.endpoint);
  const sub = originOf(navigate);
  if (aud === null || sub === null) return null;
  const payload = guestPush(subscription, groupName);
  try {
    const tokens = tokenExpiries(wallNow(), inviteUntil).map((expiresAt) => ({
      expiresAt,
      authorization: vapidAuthorization(target.vapidKey, { aud, exp: expiresAt / 1_000, sub }),
    }));
    const body = base64UrlOf(encryptPush(target, payload));
    return { name, endpoint: target.endpoint, topic: TOPIC, body, tokens };
  } catch {
    return null;
  }
}
