/** The chat archive: a chat imported from another messenger, and the text file format that stores it (README.md). Pure. */
import { truncateToLength } from '../markup/truncate.ts';
import { err, ok, type Result } from '../util/result.ts';
import { isLocalTime, type LocalTime } from './calendar.ts';
import { formatPeriods, type Period } from './coverage.ts';

/** Small enough that members download an archive automatically. */
export const ARCHIVE_BYTES_MAX = 64_000_000;
export const ARCHIVE_MESSAGES_MAX = 500_000;
/** In UTF-16 units. WhatsApp allows 65,536, and Telegram 4,096. */
export const MESSAGE_LENGTH_MAX = 200_000;
export const NAME_LENGTH_MAX = 128;

export const SOURCES = ['WhatsApp', 'Telegram', 'Slack'] as const;

export interface ArchivedMessage {
  readonly time: LocalTime;
  /** Empty for a notice of the messenger, such as “Ada left”. */
  readonly author: string;
  readonly text: string;
  /** The message had a photo or another file, which the archive lacks. */
  readonly hadAttachment: boolean;
  /** An answer in the thread of the nearest message above that is no reply. */
  readonly isReply?: true;
}

export interface Archive {
  readonly title: string;
  readonly source: (typeof SOURCES)[number];
  readonly messages: readonly ArchivedMessage[];
}

/** The times of the oldest and of the newest message. */
export type Dates = readonly [first: LocalTime, last: LocalTime];

export interface ArchiveHead extends Omit<Archive, 'messages'> {
  readonly count: number;
  readonly dates: Dates | null;
  /** Slack's id of the channel, or empty. */
  readonly channelId: string;
  /** What the import has brought of that channel, in this archive and its further parts. */
  readonly periods: readonly Period[];
}

/** Why an export or an archive is refused. Lines count from 1. */
export type ArchiveError =
  | { readonly kind: 'unknown-format' | 'empty' | 'too-large' | 'too-many' | 'html' | 'encoding' }
  | { readonly kind: 'damaged' | 'encrypted' | 'no-chat' | 'several-chats' | 'not-archive' }
  | { readonly kind: 'several-workspaces' }
  /** `name` is that of a list of users or channels in Slack's export. */
  | { readonly kind: 'bad-list' | 'long-list'; readonly name: string }
  | { readonly kind: 'bad-dates' | 'too-long' | 'bad-line'; readonly line: number };

export const SIGNATURE = 'Lockstep chat archive 1';
const NOTICE = 'A member brought this copy. The people whom it names have not signed it.';
const ATTACHMENT = ' [attachment left out]';
const REPLY = ' [reply]';

/** A name or a title as an archive can hold it: one line, without tabs and bidi controls. */
export function archivedName(name: string): string {
  const line = name.replaceAll(/[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g, '');
  const words = line.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim();
  const short = truncateToLength(words, NAME_LENGTH_MAX).trim();
  return detachedFrom(name.length, short);
}

/** An engine keeps a whole string in memory for as long as a slice of it lives. This copies a text that may be a small part of its source. */
export function detachedFrom(sourceLength: number, text: string): string {
  return sourceLength > 2 * text.length + 100 ? (JSON.parse(JSON.stringify(text)) as string) : text;
}

/** Splits a message whose text exceeds the archive's limit. */
export function splitToLimit(message: ArchivedMessage): readonly ArchivedMessage[] {
  const parts: ArchivedMessage[] = [];
  let rest = message;
  while (rest.text.length > MESSAGE_LENGTH_MAX) {
    const text =
      truncateToLength(rest.text.slice(0, MESSAGE_LENGTH_MAX + 2), MESSAGE_LENGTH_MAX) ||
      rest.text.slice(0, MESSAGE_LENGTH_MAX);
    parts.push({ ...rest, text });
    rest = { ...rest, text: rest.text.slice(text.length), hadAttachment: false };
  }
  return [...parts, rest];
}

export function datesWith(dates: Dates | null, time: LocalTime): Dates {
  const [first, last] = dates ?? [time, time];
  return [time < first ? time : first, time > last ? time : last];
}

export function* archiveLines({ messages, source, title }: Archive): Generator<string> {
  const dates = messages.reduce<Dates | null>((all, { time }) => datesWith(all, time), null);
  yield archiveHead({ title, source, count: messages.length, dates, channelId: '', periods: [] });
  for (const message of messages) yield linesOfArchived(message);
}

export function archiveHead(head: ArchiveHead): string {
  const optional = Object.entries({
    Dates: head.dates?.join(' to ') ?? '',
    Channel: head.channelId,
    Covers: formatPeriods(head.periods),
  }).map(([name, value]) => (value === '' ? '' : `${name}: ${value}\n`));
  return `${SIGNATURE}\nTitle: ${head.title}\nFrom: ${head.source}\nMessages: ${head.count}\n${optional.join('')}${NOTICE}\n\n`;
}

export function headFieldOf(line: string): readonly [name: string, value: string] {
  const [, name = '', value = ''] = /^(\w+): ?(.{0,1000})/.exec(line) ?? [];
  return [name, value];
}

export function linesOfArchived(message: ArchivedMessage): string {
  const { author, hadAttachment, isReply, text, time } = message;
  const marks = (isReply === true ? REPLY : '') + (hadAttachment ? ATTACHMENT : '');
  return `${time}${marks}\t${author === '' ? '' : `${author}:`}\t${text.replaceAll(/\r\n?|\n/g, '\n\t')}\n`;
}

const HEAD_LINES_MAX = 20;
const MESSAGE = /^([^\t]{16})( \[reply\])?( \[attachment left out\])?\t(?:([^\t]{1,128}):)?\t/;

/**
 * Reads an archive from another member, and passes on the messages that end in each batch of lines. It stops at the first line that
 * breaks the format or a limit, so only its result says whether the messages are those of a valid archive.
 */
export async function scanArchive(
  batches: AsyncIterable<readonly string[]>,
  onMessages: (messages: readonly ArchivedMessage[]) => Promise<void> | void,
): Promise<Result<Omit<Archive, 'messages'>, ArchiveError>> {
  const head = new Map<string, string>();
  const ended: ArchivedMessage[] = [];
  let last: { -readonly [Key in keyof ArchivedMessage]: ArchivedMessage[Key] } | undefined;
  // Joined once: appending line by line would keep an object for each of up to 32 million lines.
  const continuationLines: string[] = [];
  const endMessage = (): void => {
    if (last === undefined) return;
    if (continuationLines.length > 0) last.text += `\n${continuationLines.splice(0).join('\n')}`;
    ended.push(last);
  };
  let line = 0;
  let count = 0;
  let length = 0;
  let isInHead = true;
  for await (const batch of batches) {
    for (const text of batch) {
      line += 1;
      if (line === 1 && text !== SIGNATURE) return err({ kind: 'not-archive' });
      if (isInHead) {
        if (line > HEAD_LINES_MAX) return err({ kind: 'bad-line', line });
        head.set(...headFieldOf(text));
        isInHead = text !== '';
        continue;
      }
      if (text.startsWith('\t') && count > 0) {
        continuationLines.push(text.slice(1));
        length += text.length;
      } else {
        endMessage();
        const [start = '', time = '', reply, attachment, author = ''] = MESSAGE.exec(text) ?? [];
        if (!isLocalTime(time)) return err({ kind: 'bad-line', line });
        const hadAttachment = attachment !== undefined;
        last = { time, author, text: text.slice(start.length), hadAttachment };
        if (reply !== undefined) last.isReply = true;
        count += 1;
        length = text.length - start.length;
      }
      if (count > ARCHIVE_MESSAGES_MAX) return err({ kind: 'too-many' });
      if (length > MESSAGE_LENGTH_MAX) return err({ kind: 'too-long', line });
    }
    await onMessages(ended.splice(0));
  }
  endMessage();
  await onMessages(ended);
  const source = SOURCES.find((name) => name === head.get('From'));
  if (source === undefined) return err({ kind: 'not-archive' });
  if (head.get('Messages') !== String(count)) return err({ kind: 'damaged' });
  if (count === 0) return err({ kind: 'empty' });
  return ok({ title: archivedName(head.get('Title') ?? ''), source });
}
