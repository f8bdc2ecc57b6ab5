/** The payload of a push, in the declarative format: Safari shows it by itself, other browsers' service workers do. */
import { plainOwnText } from '../markup/plain-text.ts';
import { truncateToLength } from '../markup/truncate.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { bidiIsolate, sanitizeLine } from '../sanitize-line.ts';
import type { Subscription } from './subscription.ts';

/** The most that fits the 4,096 bytes which every push service accepts (RFC 8291, section 4). */
export const PAYLOAD_BYTES_MAX = 3_993;
/** In UTF-16 units. JSON takes at most six bytes for one, so with the subscription's limits a payload always fits. */
const NAME_LENGTH = 64;
const PREVIEW_LENGTH = 200;

export interface PushedMessage {
  readonly groupName: string;
  readonly author: string;
  readonly text: string;
  /** A direct chat has no name, and goes by the author's. */
  readonly isDirect?: boolean;
}

/** A step towards a direct chat, which has no subscription of its own until both people are in it. */
export type DirectNews = { readonly chat: string } & (
  | { readonly kind: 'invited' | 'accepted' }
  | { readonly kind: 'answered'; readonly text: string }
);

/** By the subscription for the group that both people are in. Without previews it names nobody. */
export function directPush(
  subscription: Subscription,
  author: string,
  news: DirectNews,
): Uint8Array {
  const { direct, navigate, notice, previews } = subscription;
  // The addressee of an invitation has no chat to open yet.
  const address =
    news.kind === 'invited' ? navigate : navigate.replace(/#group=.*$/, `#group=${news.chat}`);
  const [words, text] =
    news.kind === 'answered' ? [notice, news.text] : [direct?.[news.kind] ?? notice, ''];
  return declarativePush(
    { ...subscription, navigate: address, tag: news.chat, notice: previews ? words : notice },
    { groupName: '', author: previews ? author : '', text, isDirect: true },
  );
}

export function declarativePush(
  { navigate, notice, previews, tag }: Subscription,
  { author, groupName, isDirect = false, text }: PushedMessage,
): Uint8Array {
  const line = (name: string): string => sanitizeLine(truncateToLength(name, NAME_LENGTH));
  const words = plainOwnText(truncateToLength(text, PREVIEW_LENGTH)).trim();
  const preview = words === '' ? notice : bidiIsolate(words);
  const body = previews ? `${isDirect ? '' : `${line(author)}: `}${preview}` : notice;
  const title = line(isDirect ? author : groupName) || 'Lockstep';
  const notification = { title, body, navigate, tag };
  return encodeUtf8(JSON.stringify({ web_push: 8030, notification }));
}
