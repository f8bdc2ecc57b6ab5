/** Builds push payloads in the Declarative Web Push format. Safari displays them natively; in other browsers the service worker does. */
import { isVoice } from '../files/attachment.ts';
import { messageSummaryOf } from '../i18n/row-text.ts';
import { truncateToLength } from '../markup/truncate.ts';
import type { MessageId } from '../model.ts';
import { previewOf, tagOf } from '../notifications.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { sanitizeLine } from '../util/sanitize-line.ts';
import { type DirectNews, type DuePush, isMention, type TextAlert } from './push-scheduler.ts';
import type { Subscription } from './subscription.ts';
import { t } from '../i18n/texts.ts';
import { describeStart } from '../reminders.ts';

/** The most that fits the 4,096 bytes which every push service accepts (RFC 8291, section 4). */
export const PAYLOAD_BYTES_MAX = 3_993;
/** In UTF-16 units. A unit takes at most six bytes in JSON, so with the subscription's limits a payload always fits. */
const NAME_LENGTH = 64;

export interface PushedMessage {
  readonly groupName: string;
  readonly author: string;
  readonly text: string;
  /** A line above the preview, such as “12 new messages”. */
  readonly summary?: string | undefined;
  /** A direct chat has no group name, so the author's name is the title. */
  readonly isDirect?: boolean;
}

/** The tag that the page gives the same notification (notifications.ts), so that it can correct and withdraw it. */
export function tagOfPush({ shown, subscriber }: DuePush): string {
  const { tag } = subscriber.subscription;
  if (shown.kind === 'direct')
    return shown.news.kind === 'calling' ? tagOf(tag, 'call') : shown.news.chat;
  if (shown.kind === 'admission') return tagOf(tag, 'admission');
  if (shown.personal?.kind === 'appointment') return tagOf(tag, 'appointment');
  if (shown.personal?.kind === 'approval-request') return tagOf(tag, 'request');
  if (shown.personal !== undefined) return tagOf(tag, `list ${shown.personal.message}`);
  return tagOf(tag, isMention(shown, subscriber) ? messageOf(shown) : undefined);
}

function messageOf({ edits, id }: TextAlert): MessageId {
  return edits ?? id;
}

export function payloadOfPush(push: DuePush, names: Omit<PushedMessage, 'text'>): Uint8Array {
  const { alerts, shown, subscriber } = push;
  const subscription = { ...subscriber.subscription, tag: tagOfPush(push) };
  const { admitted, navigate, notice, previews, several } = subscription;
  if (shown.kind === 'direct') return directPush(subscription, names.author, shown.news);
  if (shown.kind === 'admission')
    return declarativePush(
      { ...subscription, notice: admitted ?? notice, previews: false },
      { ...names, text: '' },
    );
  const { personal } = shown;
  const text = (shown.expiresAt ?? null) === null ? summaryOf(shown) : '';
  if (personal?.kind === 'approval-request') return guestPush(subscription, names.groupName);
  if (personal !== undefined) {
    const { locale = '', notice: reminder = '', zone = '' } = subscription.reminder ?? {};
    const words =
      personal.kind === 'reminder'
        ? `${reminder} · ${describeStart(personal, locale, zone)}`
        : (subscription.personal ?? t.rows.personal)[personal.kind];
    const unread = personal.kind === 'reminder' ? reminder : notice;
    return declarativePush(
      {
        ...subscription,
        ...('message' in personal && { navigate: `${navigate}&message=${personal.message}` }),
        notice: previews ? words : unread,
        previews: previews && text !== '',
      },
      { groupName: names.groupName, author: words, text },
    );
  }
  const { size } = new Set(
    alerts.map((alert) => (alert.kind === 'text' ? messageOf(alert) : alert)),
  );
  const summary = size > 1 ? several?.replace('#', String(size)) : undefined;
  return declarativePush(
    {
      ...subscription,
      navigate: `${navigate}&message=${messageOf(shown)}`,
      notice: previews ? notice : (summary ?? notice),
    },
    { ...names, text, summary },
  );
}

/** A message's summary, after an emoji for the kind of its file. “Photo” is in the sender's language, as a caption would be. */
function summaryOf(message: TextAlert): string {
  const { file, text } = message;
  if (file === undefined) return text;
  const icon = file.media === 'picture' ? '📷' : '📎';
  return `${isVoice(file) ? '🎤' : icon} ${messageSummaryOf(message)}`;
}

/** The push about a direct chat, sent through the subscription of a group that both people are in. With previews off it has no name. */
export function directPush(
  subscription: Subscription,
  author: string,
  news: DirectNews,
): Uint8Array {
  const { direct, navigate, notice, previews } = subscription;
  if (news.kind === 'calling')
    return declarativePush(
      { ...subscription, notice: subscription.calling ?? notice },
      { groupName: '', author: previews ? author : '', text: '', isDirect: true },
    );
  // The addressee of an invitation has no chat to open yet.
  const address =
    news.kind === 'invited' || news.kind === 'added'
      ? navigate
      : navigate.replace(/#group=.*$/, `#group=${news.chat}`);
  const words =
    news.kind === 'invited' || news.kind === 'accepted' ? (direct?.[news.kind] ?? notice) : notice;
  const text = news.kind === 'answered' ? news.text : '';
  return declarativePush(
    { ...subscription, navigate: address, tag: news.chat, notice: previews ? words : notice },
    { groupName: '', author: previews ? author : '', text, isDirect: true },
  );
}

/** The push that says that somebody wants to join. It names nobody, since strangers choose their own names. */
export function guestPush(subscription: Subscription, groupName: string): Uint8Array {
  const notice = subscription.waiting ?? subscription.notice;
  return declarativePush(
    { ...subscription, notice, previews: false },
    { groupName, author: '', text: '' },
  );
}

/** The push about a guest's greeting. Guests choose their own names, so the author is marked as one. */
export function greetingPush(subscription: Subscription, greeting: PushedMessage): Uint8Array {
  const author = `${truncateToLength(greeting.author, NAME_LENGTH / 2)} (${t.joining.early.guest})`;
  return declarativePush(subscription, { ...greeting, author });
}

export function declarativePush(
  { navigate, notice, previews, tag }: Subscription,
  { author, groupName, isDirect = false, summary, text }: PushedMessage,
): Uint8Array {
  const nameLine = (name: string): string => sanitizeLine(truncateToLength(name, NAME_LENGTH));
  const preview = previewOf(text) || notice;
  const newest = isDirect ? preview : `${nameLine(author)}: ${preview}`;
  const body = previews ? [summary ?? [], newest].flat().join('\n') : notice;
  const title = nameLine(isDirect ? author : groupName) || 'Lockstep';
  const notification = { title, body, navigate, tag };
  return encodeUtf8(JSON.stringify({ web_push: 8030, notification }));
}
