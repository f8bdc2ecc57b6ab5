/** Converts one message of Slack's export to an archive's author and text. Pure. */
import { lazy } from '../util/lazy.ts';
import { fieldsOf, type JsonFields, objectsIn, stringOf } from '../markup/slack-blocks.ts';
import { plainTextOfSlackMessage } from '../markup/slack-markup.ts';
import { type ArchivedMessage, archivedName } from './archive.ts';
import { userNameOf } from './slack-workspace.ts';

/** Subtypes that Slack shows as a notice. */
const NOTICE =
  /^(?:(?:channel|group)_\w+|bot_(?:add|remove|enable|disable)|(?:un)?pinned_item|reminder_add|tombstone)$/;

/** A compliance export logs what was edited or deleted. Those words must not come back. */
const LOGGED_CHANGE = /^message_(?:changed|deleted)$/;

/** A URL, with the brackets in which it follows its label. */
const URLS = / \((https?:\/\/\S+)\)(?!\w)|https?:\/\/[^\s`]+/gi;
const FILE_URL =
  /^https?:\/\/(?:(?:(?:files[\w-]*|hooks)\.slack(?:-gov)?|slack-files)\.com\/|[\w.-]+\.slack(?:-gov)?\.com\/(?:docs|files(?:-\w+)?)\/)/i;

/** After its prefix, a token has numbers and a long secret. A browser's cookie and the oldest tokens have only the secret. */
const TOKENS =
  /(?:xoxe\.)?(?:(?:xox[a-z]|xapp)-(?=\d)(?:[A-Z\d]{1,20}-){0,4}(?:\d{9}|[a-zA-Z\d]{20})[\w%-]*|xox[adr]-[\w%+/=-]{30,})/g;

/** Null for a message that shows nothing. */
export function contentOfSlackMessage(
  message: JsonFields,
  names: ReadonlyMap<string, string>,
): Omit<ArchivedMessage, 'time'> | null {
  const subtype = stringOf(message['subtype']);
  if (LOGGED_CHANGE.test(subtype)) return null;
  const author = withoutFileUrls(authorOf(message, names)) || '?';
  // A feed's post may consist of a preview alone.
  const hasText = stringOf(message['text']) !== '';
  const attachments = objectsIn(message['attachments']).filter(
    (one) => !(hasText && isLinkPreview(one)),
  );
  const labels = lazy(() => labelsIn(message));
  const nameOf = (id: string): string | undefined => names.get(id) ?? labels().get(id);
  const words = plainTextOfSlackMessage({ ...message, attachments }, nameOf);
  // A comment on a file names that file, too.
  const files = objectsIn(
    subtype === 'file_comment' ? [] : (message['files'] ?? [message['file'] ?? []].flat()),
  );
  const fileNames = files.map(nameOfFile);
  const lines = [words, ...fileNames].filter((line) => line !== '');
  const text = withoutFileUrls(lines.join('\n')).replaceAll(/\r\n?/g, '\n');
  const hadAttachment = files.length > 0 || (text === '' && lines.length > 0);
  if (text === '' && !hadAttachment) return null;
  if (!NOTICE.test(subtype)) return { author, text, hadAttachment };
  const namesNobody = subtype !== 'tombstone' && !text.startsWith('@');
  return { author: '', text: namesNobody ? `@${author} ${text}` : text, hadAttachment };
}

/** The names that the message's `text` gives for ids. Its blocks have only the ids. */
function labelsIn({ text }: JsonFields): ReadonlyMap<string, string> {
  const labelled = stringOf(text).matchAll(/<(?:[@#]|!subteam\^)(\w+)\|[@#]?([^<>]+)>/g);
  return new Map(Array.from(labelled, ([, id = '', label = '']) => [id, label]));
}

/** A program may post under another name each time. People of other workspaces are only in their messages. */
function authorOf(message: JsonFields, names: ReadonlyMap<string, string>): string {
  const { bot_id, bot_profile, comment, subtype, user, user_profile, username } = message;
  const id = stringOf(user ?? fieldsOf(comment)['user']);
  const programName = stringOf(username) || stringOf(fieldsOf(bot_profile)['name']);
  const personName = names.get(id) ?? userNameOf(fieldsOf(user_profile));
  return archivedName(
    (subtype === 'bot_message' && programName) ||
      personName ||
      programName ||
      id ||
      stringOf(bot_id),
  );
}

/** A canvas or a snippet has its name in its title. */
function nameOfFile(file: JsonFields): string {
  const [name, title] = [stringOf(file['name']), stringOf(file['title'])];
  if (name.startsWith(title)) return name;
  return name.includes('.') ? `${title} (${name})` : title;
}

/** Slack's preview of a web page. A message that somebody has shared is content. */
function isLinkPreview({ from_url, is_msg_unfurl, is_share, original_url }: JsonFields): boolean {
  return (from_url ?? original_url) !== undefined && is_share !== true && is_msg_unfurl !== true;
}

/** The URL of a file in Slack may hold a token that opens all files of the workspace. People also paste tokens, and the URLs of hooks. */
function withoutFileUrls(text: string): string {
  return text
    .replaceAll(URLS, (found, labelled?: string) =>
      FILE_URL.test(labelled ?? found) || found.search(TOKENS) !== -1 ? '' : found,
    )
    .replaceAll(TOKENS, '')
    .trimEnd();
}
