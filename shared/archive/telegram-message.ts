/** Converts one message of Telegram's JSON export. Any field may be missing or of another type. Pure. */
import { asSpoiler } from '../markup/spoilers.ts';
import { type ArchivedMessage, archivedName } from './archive.ts';
import { isLocalTime } from './calendar.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Telegram exports no name for such a sender, and shows this one. */
const NAMELESS = 'Deleted Account';

/** Null if it has no valid date. */
export function telegramMessage(value: unknown): ArchivedMessage | null {
  const message = fieldsOf(value);
  const time = stringOf(message['date']).slice(0, 16).replace('T', ' ');
  if (!isLocalTime(time)) return null;
  const hasFile = 'photo' in message || 'file' in message || 'media_type' in message;
  if (message['type'] === 'service') {
    return { time, author: '', text: noticeOf(message), hadAttachment: hasFile };
  }
  const content = lines(
    stringOf(message['sticker_emoji']) || stringOf(message['file_name']),
    thingsIn(message)
      .filter((line) => line !== '')
      .join('\n'),
    richText(message['text']),
  );
  // Without this line the words would seem to be the sender's own.
  const origin =
    'forwarded_from' in message ? `[forwarded from ${nameOf(message['forwarded_from'])}]` : '';
  // A message without anything readable had content of a kind that is unknown here, such as a game.
  const hadAttachment = hasFile || content === '';
  return { time, author: nameOf(message['from']), text: lines(origin, content), hadAttachment };
}

/** `Ada: invite members (Ben, Cy)` */
function noticeOf(message: Fields): string {
  const action = stringOf(message['action']).replaceAll('_', ' ');
  const details = [message['title'], message['new_title']]
    .map(stringOf)
    .filter((one) => one !== '');
  const about = [...details, ...listOf(message['members']).map(nameOf)].join(', ');
  const notice = `${nameOf(message['actor'])}: ${action}${about === '' ? '' : ` (${about})`}`;
  return lines(notice, richText(message['text']));
}

/** A poll, a checklist, a place or a contact, as lines of text. */
function thingsIn(message: Fields): readonly string[] {
  const [poll, tasks] = [fieldsOf(message['poll']), fieldsOf(message['todo_list'])];
  const answers = [...listOf(poll['answers']), ...listOf(tasks['answers'])].map(fieldsOf);
  const valuesOf = (name: string): readonly string[] =>
    Object.values(fieldsOf(message[name])).map(stringOf);
  return [
    ...[richText(poll['question']), richText(tasks['title'])],
    ...answers.map(({ text, voters }) =>
      typeof voters === 'number' ? `• ${richText(text)} (${voters})` : `• ${richText(text)}`,
    ),
    ...[stringOf(message['place_name']), stringOf(message['address'])],
    valuesOf('location_information').join(', '),
    valuesOf('contact_information').join(' ').trim(),
  ];
}

/** A string, or a list of strings and entities. A link keeps its address, and a spoiler its cover. */
function richText(value: unknown): string {
  if (!Array.isArray(value)) return stringOf(value);
  return value
    .map((part: unknown) => {
      if (typeof part === 'string') return part;
      const { href, text, type } = fieldsOf(part);
      if (type === 'spoiler') return asSpoiler(stringOf(text));
      return typeof href === 'string' && href !== text
        ? `${stringOf(text)} (${href})`
        : stringOf(text);
    })
    .join('');
}

function nameOf(value: unknown): string {
  if (typeof value !== 'string') return NAMELESS;
  // An empty author would make the message a notice.
  return archivedName(value) || '?';
}

function lines(...parts: readonly string[]): string {
  return parts
    .filter((part) => part !== '')
    .join('\n')
    .replaceAll(/\r\n?/g, '\n');
}

function stringOf(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}
