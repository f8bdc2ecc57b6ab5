/** The chat archive: a chat imported from another messenger, and the text file format that stores it (README.md). Pure. */
import { truncateToLength } from '../markup/truncate.ts';
import { err, ok, type Result } from '../util/result.ts';
import { isLocalTime, type LocalTime } from './calendar.ts';

/** Small enough that members download an archive automatically. */
export const ARCHIVE_BYTES_MAX = 64_000_000;
export const ARCHIVE_MESSAGES_MAX = 500_000;
/** In UTF-16 units. WhatsApp allows 65,536, and Telegram 4,096. */
export const MESSAGE_LENGTH_MAX = 200_000;
export const NAME_LENGTH_MAX = 128;

const SOURCES = ['WhatsApp', 'Telegram'] as const;

export interface ArchivedMessage {
  readonly time: LocalTime;
  /** Empty for a notice of the messenger, such as “Ada left”. */
  readonly author: string;
  readonly text: string;
  /** The message had a photo or another file, which the archive lacks. */
  readonly hadAttachment: boolean;
}

export interface Archive {
  readonly title: string;
  readonly source: (typeof SOURCES)[number];
  readonly messages: readonly ArchivedMessage[];
}

/** Why an export or an archive is refused. Lines count from 1. */
export type ArchiveError =
  | { readonly kind: 'unknown-format' | 'empty' | 'too-large' | 'too-many' | 'html' | 'encoding' }
  | { readonly kind: 'damaged' | 'encrypted' | 'no-chat' | 'several-chats' | 'not-archive' }
  | { readonly kind: 'bad-dates' | 'too-long' | 'bad-line'; readonly line: number };

const SIGNATURE = 'Lockstep chat archive 1';
const NOTICE = 'A member brought this copy. The people whom it names have not signed it.';
const ATTACHMENT = ' [attachment left out]';

/** A name or a title as an archive can hold it: one line, without tabs and bidi controls. */
export function archivedName(name: string): string {
  const line = name.replaceAll(/[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g, '');
  return truncateToLength(line.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim(), NAME_LENGTH_MAX).trim();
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

export function* archiveLines({ messages, source, title }: Archive): Generator<string> {
  yield `${SIGNATURE}\nTitle: ${title}\nFrom: ${source}\nMessages: ${messages.length}\n${NOTICE}\n\n`;
  for (const { author, hadAttachment, text, time } of messages) {
    const head = `${time}${hadAttachment ? ATTACHMENT : ''}\t${author === '' ? '' : `${author}:`}`;
    yield `${head}\t${text.replaceAll(/\r\n?|\n/g, '\n\t')}\n`;
  }
}

const HEAD_LINES_MAX = 20;
const MESSAGE = /^([^\t]{16})( \[attachment left out\])?\t(?:([^\t]{1,128}):)?\t/;

/** Reads an archive from another member. It stops at the first line that breaks the format or a limit. */
export async function readArchive(
  batches: AsyncIterable<readonly string[]>,
): Promise<Result<Archive, ArchiveError>> {
  const head = new Map<string, string>();
  const messages: { -readonly [Key in keyof ArchivedMessage]: ArchivedMessage[Key] }[] = [];
  // Joined once: appending line by line would keep an object for each of up to 32 million lines.
  const continuationLines: string[] = [];
  const flushContinuationLines = (): void => {
    const last = messages.at(-1);
    if (last !== undefined && continuationLines.length > 0)
      last.text += `\n${continuationLines.splice(0).join('\n')}`;
  };
  let line = 0;
  let length = 0;
  let isInHead = true;
  for await (const batch of batches) {
    for (const text of batch) {
      line += 1;
      if (line === 1 && text !== SIGNATURE) return err({ kind: 'not-archive' });
      if (isInHead) {
        if (line > HEAD_LINES_MAX) return err({ kind: 'bad-line', line });
        const [, name = '', value = ''] = /^(\w+): ?(.{0,1000})/.exec(text) ?? [];
        head.set(name, value);
        isInHead = text !== '';
        continue;
      }
      if (text.startsWith('\t') && messages.length > 0) {
        continuationLines.push(text.slice(1));
        length += text.length;
      } else {
        flushContinuationLines();
        const [start = '', time = '', attachment, author = ''] = MESSAGE.exec(text) ?? [];
        if (!isLocalTime(time)) return err({ kind: 'bad-line', line });
        const hadAttachment = attachment !== undefined;
        messages.push({ time, author, text: text.slice(start.length), hadAttachment });
        length = text.length - start.length;
      }
      if (messages.length > ARCHIVE_MESSAGES_MAX) return err({ kind: 'too-many' });
      if (length > MESSAGE_LENGTH_MAX) return err({ kind: 'too-long', line });
    }
  }
  flushContinuationLines();
  const source = SOURCES.find((name) => name === head.get('From'));
  if (source === undefined) return err({ kind: 'not-archive' });
  if (head.get('Messages') !== String(messages.length)) return err({ kind: 'damaged' });
  if (messages.length === 0) return err({ kind: 'empty' });
  return ok({ title: archivedName(head.get('Title') ?? ''), source, messages });
}
