/** Reads `result.json` of Telegram Desktop: the export of one chat, or of a whole account. Pure. */
import { err, ok, type Result } from '../util/result.ts';
import {
  type ArchivedMessage,
  type ArchiveError,
  archivedName,
  ARCHIVE_BYTES_MAX,
  ARCHIVE_MESSAGES_MAX,
  detachedFrom,
  splitToLimit,
} from './archive.ts';
import type { ReadExport } from './imported-chat.ts';
import { type JsonPath, JsonSplitter } from './json-splitter.ts';
import { parseTelegramJson } from './telegram-json.ts';
import { isPartial, telegramMessage } from './telegram-message.ts';

const CHATS_MAX = 100_000;

/** The export of an account begins with `about`, and its chats may come much later. */
export function beginsLikeTelegram(start: string): boolean {
  return start.startsWith('{') && /"(?:about"\s*:|chats"\s*:\s*\{|messages"\s*:\s*\[)/.test(start);
}

/**
 * Reads the chat with the id `wanted`. The id `''` selects the only chat of a single-chat export; for the export of an account, it
 * returns the list of chats.
 */
export async function readTelegram(
  chunks: AsyncIterable<string>,
  wanted: string,
): Promise<Result<ReadExport, ArchiveError>> {
  const splitter = new JsonSplitter((path) => chatIdOf(path) !== null);
  const chats = new Map<string, { id: string; title: string; messages: number }>();
  const messages: ArchivedMessage[] = [];
  const skipped: number[] = [];
  const partial: number[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    const values = splitter.feed(chunk);
    if (values === null) return err({ kind: 'damaged' });
    for (const { json, line, path } of values) {
      const id = chatIdOf(path) ?? '';
      const chat = chats.get(id) ?? { id, title: '', messages: 0 };
      if (chats.set(id, chat).size > CHATS_MAX) return err({ kind: 'too-large' });
      const isName = path.at(-1) === 'name';
      if (!isName) chat.messages += 1;
      if (!isName && id !== wanted) continue;
      const value = parseTelegramJson(json);
      if (isName) {
        chat.title = typeof value === 'string' ? archivedName(value) : '';
        continue;
      }
      const message = telegramMessage(value);
      if (message === null) skipped.push(line);
      else
        messages.push(
          ...splitToLimit({ ...message, text: detachedFrom(json.length, message.text) }),
        );
      if (message !== null && isPartial(value)) partial.push(line);
      length += message?.text.length ?? 0;
      if (messages.length + skipped.length > ARCHIVE_MESSAGES_MAX) return err({ kind: 'too-many' });
      if (length > ARCHIVE_BYTES_MAX) return err({ kind: 'too-large' });
    }
  }
  if (!splitter.isComplete) return err({ kind: 'damaged' });
  if (messages.length > 0) {
    const archive = {
      title: chats.get(wanted)?.title ?? '',
      source: 'Telegram',
      messages,
    } as const;
    const doubts = { skipped, keptAsText: [], outOfOrder: [], unclearName: [], partial };
    return ok({ kind: 'readings', readings: [{ archive, reading: null, doubts }] });
  }
  if (skipped.length > 0 || chats.size === 0) return err({ kind: 'unknown-format' });
  const listed = [...chats.values()].filter((chat) => chat.messages > 0);
  return listed.length > 0 ? ok({ kind: 'account', chats: listed }) : err({ kind: 'empty' });
}

/** The chat whose name or message is at this path; null for any other value. */
function chatIdOf(path: JsonPath): string | null {
  const isInList = (path[0] === 'chats' || path[0] === 'left_chats') && path[1] === 'list';
  const depth = isInList && typeof path[2] === 'number' ? 3 : 0;
  const isName = path.length === depth + 1 && path[depth] === 'name';
  const isMessage = path.length === depth + 2 && path[depth] === 'messages';
  return isName || isMessage ? path.slice(0, depth).join('.') : null;
}
