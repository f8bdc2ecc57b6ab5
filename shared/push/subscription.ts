/**
 * A browser's push subscription, which it sends sealed to the other members: the push endpoint and keys, and its user's notification
 * settings.
 */
import type { PeerKey } from '../model.ts';
import { QUIET_HOURS, type TopicLevels } from '../mute.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import { LEAD_HOURS } from '../reminders.ts';
import * as v from 'valibot';

/** The most topics with a level of their own in a subscription, so that it fits an envelope. */
export const MUTED_MAX = 100;

/** The most blocked people in a subscription. */
export const BLOCKED_MAX = 100;

const text = (max: number) => v.pipe(v.string(), v.maxLength(max));
const base64Url = (length: number) => v.pipe(v.string(), v.length(length), v.regex(/^[\w-]*$/));
const url = (max: number) => v.pipe(text(max), v.regex(/^https?:\/\/[!#-[\]-~]+$/));

const topics = v.pipe(v.array(text(64)), v.maxLength(MUTED_MAX));

const target = v.object({
  endpoint: url(2_000),
  /** The browser's P-256 key and authentication secret (RFC 8291). */
  p256dh: base64Url(87),
  auth: base64Url(22),
  /** The private P-256 key that signs the VAPID tokens required by the push service (RFC 8292). The browser generates it. */
  vapidKey: base64Url(43),
});

/** A subscription in an old record or letter may lack the optional texts. */
const subscription = v.object({
  target,
  /** The web app's URL for this group, which a tap on the notification opens. */
  navigate: url(500),
  /** A notification replaces the one with the same tag. */
  tag: text(64),
  /** `calls`: only mentions and replies. */
  level: v.picklist(['all', 'calls']),
  /** The topics whose level is `calls`, `all` and `off`. */
  muted: topics,
  loud: v.optional(topics),
  silent: v.optional(topics),
  quiet: v.optional(v.object({ hours: v.pipe(v.string(), v.regex(QUIET_HOURS)), zone: text(64) })),
  /** The people whose messages and invitations are not pushed, by `shortKeyOf`. */
  blocked: v.optional(v.pipe(v.array(v.number()), v.maxLength(BLOCKED_MAX))),
  /** Nothing is pushed before this time, milliseconds since 1970. */
  mutedUntil: v.optional(v.pipe(v.number(), v.safeInteger())),
  previews: v.boolean(),
  /** “New message” in the user's language. */
  notice: text(64),
  /** Localised “# new messages” and “You are in!”. */
  several: v.optional(text(64)),
  admitted: v.optional(text(64)),
  /** The localised text of the notification that an invitee is waiting to join (the join push). */
  waiting: v.optional(text(64)),
  /** The localised texts for an invitation to a direct chat, and for its acceptance. */
  direct: v.optional(v.object({ invited: text(64), accepted: text(64) })),
  /** When and how the device is reminded of events. Missing if it wants no reminders. */
  reminder: v.optional(
    v.object({
      leadHours: v.picklist(LEAD_HOURS),
      zone: text(64),
      locale: text(35),
      notice: text(64),
    }),
  ),
  /** The localised “Incoming call”. */
  calling: v.optional(text(64)),
  /** The localised “You are an admin now” and “The seat is yours now”. */
  personal: v.optional(v.object({ appointment: text(64), 'seat-notice': text(64) })),
});

export type PushTarget = v.InferOutput<typeof target>;
export type Subscription = v.InferOutput<typeof subscription>;

/** The newest {@link MUTED_MAX} choices, as a subscription has them. */
export function topicListsOf(levels: TopicLevels): Pick<Subscription, 'loud' | 'muted' | 'silent'> {
  const newest = Object.entries(levels).slice(-MUTED_MAX);
  const [loud = [], muted = [], silent = []] = ['all', 'calls', 'off'].map((wanted) =>
    newest.flatMap(([topic, level]) => (level === wanted ? topic : [])),
  );
  return { muted, ...(loud.length > 0 && { loud }), ...(silent.length > 0 && { silent }) };
}

export function topicLevelsIn({ loud = [], muted, silent = [] }: Subscription): TopicLevels {
  return Object.fromEntries([
    ...loud.map((topic) => [topic, 'all'] as const),
    ...muted.map((topic) => [topic, 'calls'] as const),
    ...silent.map((topic) => [topic, 'off'] as const),
  ]);
}

/** The encoding names the subscriber, so that another member cannot publish a copy of the envelope as its own. */
export function encodeSubscription(value: Subscription, subscriber: PeerKey): Uint8Array {
  return encodeUtf8(JSON.stringify({ ...value, subscriber }));
}

/** Null if the bytes are malformed, or name a subscriber other than `author`. */
export function decodeSubscription(bytes: Uint8Array, author: PeerKey): Subscription | null {
  try {
    const json = JSON.parse(decodeUtf8(bytes) ?? '') as { readonly subscriber?: unknown };
    return json.subscriber === author ? v.parse(subscription, json) : null;
  } catch {
    return null;
  }
}
