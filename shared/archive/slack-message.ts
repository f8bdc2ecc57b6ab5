/** Converts one message of Slack's export to an archive's author and text. Pure. */
import { fieldsOf, type JsonFields, objectsIn, stringOf } from '../markup/slack-blocks.ts';
import { plainTextOfSlackMessage } from '../markup/slack-markup.ts';
import { type ArchivedMessage, archivedName } from './archive.ts';
import { usernameOf } from './slack-names.ts';
import type { ChannelPrivacy } from './slack-privacy.ts';

export type MessageContent = Omit<ArchivedMessage, 'time'>;

export interface MessageContext {
  /** The name of a person, a program or a user group. */
  readonly nameOf: (id: string) => string | undefined;
  /** The name to show for a program that posts under `name`. */
  readonly programName: (name: string) => string;
  /** Without it, no channel is withheld. */
  readonly privacy?: ChannelPrivacy;
}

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

/** A message's `ts`; null if it is no plausible time. */
export function secondsOf({ ts }: JsonFields): number | null {
  const seconds = Number(stringOf(ts));
  return seconds > 0 && seconds < 1e10 ? seconds : null;
}

export function showsAnything(message: JsonFields): boolean {
  return contentOfSlackMessage(message, { nameOf: String, programName: String }) !== null;
}

/** Null for a message that shows nothing. */
export function contentOfSlackMessage(
  message: JsonFields,
  context: MessageContext,
): MessageContent | null {
  const { nameOf, privacy } = context;
  const subtype = stringOf(message['subtype']);
  if (LOGGED_CHANGE.test(subtype)) return null;
  const author = withoutSecrets(authorOf(message, context), privacy) || '?';
  // A feed's post may consist of a preview alone.
  const hasText = stringOf(message['text']) !== '';
  const filtered = (holder: JsonFields): readonly (JsonFields | null)[] =>
    objectsIn(holder['attachments'])
      .filter((one) => !(hasText && isLinkPreview(one)))
      .map((one) => (privacy === undefined ? one : privacy.filterAttachment(one)));
  // A forwarded message has attachments and files of its own.
  const offered = filtered(message).flatMap((one) => [one, ...filtered(one ?? {})]);
  const attachments = offered.filter((one) => one !== null);
  const words = plainTextOfSlackMessage(
    { ...message, attachments },
    (id) => privacy?.nameOf(id) ?? nameOf(id),
  );
  // A comment on a file names that file, too.
  const files = [...(subtype === 'file_comment' ? [] : [message]), ...attachments].flatMap((one) =>
    objectsIn(one['files'] ?? [one['file'] ?? []].flat()),
  );
  const fileNames = files.map(nameOfFile);
  const lines = [words, ...fileNames].filter((line) => line !== '');
  const text = withoutSecrets(lines.join('\n'), privacy).replaceAll(/\r\n?/g, '\n');
  const hadAttachment =
    files.length > 0 || offered.includes(null) || (text === '' && lines.length > 0);
  if (text === '' && !hadAttachment) return null;
  if (!NOTICE.test(subtype)) return { author, text, hadAttachment };
  const namesNobody = subtype !== 'tombstone' && !text.startsWith('@');
  return { author: '', text: namesNobody ? `@${author} ${text}` : text, hadAttachment };
}

/** A program may post under another name each time. */
function authorOf(message: JsonFields, { nameOf, programName }: MessageContext): string {
  const { bot_id, bot_profile, comment, subtype, user } = message;
  const [id, botId] = [stringOf(user ?? fieldsOf(comment)['user']), stringOf(bot_id)];
  const postedAs = programName(
    archivedName(usernameOf(message) || stringOf(fieldsOf(bot_profile)['name'])),
  );
  // The notice that a person has added an integration has the ids of both.
  const isByProgram = id === '' || !NOTICE.test(stringOf(subtype));
  return archivedName(
    (subtype === 'bot_message' && postedAs) ||
      nameOf(id) ||
      postedAs ||
      (isByProgram && nameOf(botId)) ||
      id ||
      botId,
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
function withoutSecrets(text: string, privacy: ChannelPrivacy | undefined): string {
  return (privacy?.withoutTypedNames(text) ?? text)
    .replaceAll(URLS, (found, labelled?: string) => {
      const url = labelled ?? found;
      const isSecret = FILE_URL.test(url) || found.search(TOKENS) !== -1;
      return isSecret || privacy?.revealsName(url) === true ? '' : found;
    })
    .replaceAll(TOKENS, '')
    .trimEnd();
}
