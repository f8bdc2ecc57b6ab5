/** The JSON fields of a log entry, shared by the `final`, `provisional` and `history` events and by the JSON export. */
import { publishedFeaturesOf } from '../../shared/features.ts';
import type { Attachment } from '../../shared/files/attachment.ts';
import type { Mention, PersonKey } from '../../shared/model.ts';
import { UNNAMED_PROTOCOL } from '../../shared/protocol-number.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { HASH_BYTES, votersIn } from '../../shared/protocol/wire/entry-codec.ts';
import type { Text } from '../../shared/record/contents.ts';
import type { PictureFile } from '../../shared/record/group-info.ts';
import type { List } from '../../shared/record/list.ts';
import {
  topicNamingIn,
  type Payload,
  payloadOf,
  type PayloadOfKind,
} from '../../shared/record/payload.ts';
import { isExpiredForm } from '../../shared/record/expiry.ts';
import { expiryOf, textIn } from '../../shared/record/record.ts';
import { allowedTopicAt, type Rulings } from '../../shared/record/roster/rulings.ts';
import { isHole } from '../../shared/holes/holes.ts';
import { type TopicAction, type TopicAssignments, topicOf } from '../../shared/record/topic.ts';
import { assertNever } from '../../shared/util/assert.ts';
import { isoScheduleOf } from './iso-schedule.ts';
import { safeJson } from './json-writer.ts';

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
/** Reused, since allocating a Buffer per entry costs more than the conversion to hex. */
const hashBuffer = Buffer.alloc(HASH_BYTES);

/**
 * An entry's fields without the enclosing braces. Hot path, run for every final entry. Ids are hex digits and dashes, so
 * they need no escaping. A `person` of null leaves out that field.
 */
export function entryFields(entry: Entry, person: PersonKey | null): string {
  const { author, epoch, hash, id, kind, sentAt, seq } = entry;
  hashBuffer.set(hash);
  return (
    `"seq":${seq},"epoch":[${epoch.number},${epoch.leader}],"kind":"${kind}"` +
    `,"message":"${id}","author":"${author}"` +
    (person === null ? '' : `,"person":"${person}"`) +
    `,${contentFields(entry)}${expiryFields(entry)},"sentAt":${sentAt},"hash":"${hashBuffer.toString('hex')}"` +
    (kind === 'voters' ? `,"voters":${safeJson(votersIn(entry))}` : '')
  );
}

/** The `topic` field with its leading comma; empty without a topic. Call it for every entry, in log order. */
export function topicField(
  topicAssignments: TopicAssignments,
  entry: Entry,
  rulings: Rulings,
): string {
  if (entry.kind !== 'message') return '';
  const assigned = topicOf(topicAssignments, entry, topicNamingIn(entry.body));
  const topic = assigned && allowedTopicAt(rulings, entry, assigned);
  return topic === undefined ? '' : `,"topic":"${topic}"`;
}

/** An entry's content as JSON fields: always `text`, plus those of its payload. Invalid UTF-8 in a plain text becomes U+FFFD. */
function contentFields(entry: Entry): string {
  const { body, kind } = entry;
  if (kind !== 'message') return '"text":null';
  if (isHole(entry)) return '"text":null,"hole":true';
  const plain = textIn(body);
  if (plain !== null) return `"text":${safeJson(decoder.decode(plain))}`;
  const { text = null, ...others } = payloadFields(payloadOf(body));
  return safeJson({ text, ...others }).slice(1, -1);
}

/** With a leading comma; empty for a record that stays. */
function expiryFields({ body, kind }: Entry): string {
  const expiresAt = kind === 'message' ? expiryOf(body) : null;
  if (expiresAt === null) return '';
  return `,"expiresAt":${expiresAt}${isExpiredForm(body) ? ',"expired":true' : ''}`;
}

/** Omits the thumbnail, which only the app displays. */
function fileFields(file: Attachment | undefined): object | undefined {
  if (file === undefined) return undefined;
  const { digest, media, name, size } = file;
  return { name, size, media, digest };
}

/** The list as created, without later options and picks. */
function listFields(list: List | undefined): object | undefined {
  if (list === undefined) return undefined;
  const options = list.options.map(({ label, number, seats }) => ({ number, label, seats }));
  return { look: list.style, single: list.isSingle, options };
}

function mentionFields(mentions: readonly Mention[] | undefined): object | undefined {
  return mentions?.map(({ name, who }) => ({ name, who }));
}

function textFields(payload: Text): Record<string, unknown> {
  const { file, isThreadOnly, list, mentions, program, replyTo, text, thread } = payload;
  return {
    text,
    // An answer in a thread that quotes nothing answers the root.
    re: replyTo ?? thread,
    mentions: mentionFields(mentions),
    file: fileFields(file),
    list: listFields(list),
    thread,
    threadOnly: isThreadOnly,
    program,
  };
}

function topicActionFields(action: TopicAction): object {
  return { topic: action.topic, verb: action.verb, ...('name' in action && { name: action.name }) };
}

function pickFields({
  isOn: on,
  message,
  occurrence,
  option,
  since,
}: PayloadOfKind<'pick'>): object {
  const everyTime = since !== undefined && { everyTimeFrom: new Date(since).toISOString() };
  return { message, occurrence, option, on, ...everyTime };
}

function optionFields({ label, message, option, seats }: PayloadOfKind<'option'>): object {
  return { message, option, label, seats };
}

function pictureFields(picture: PictureFile | null): object | null {
  return picture && { digest: picture.digest, size: picture.size };
}

/**
 * The fields of each kind of payload, as ../cli/README.md documents them. Their order must not depend on a record's layout, since
 * the verifier compares an export's fields as text.
 */
export function payloadFields(payload: Payload): {
  readonly text?: string;
  readonly [name: string]: unknown;
} {
  switch (payload.kind) {
    case 'text':
      return textFields(payload);
    case 'pick':
      return { picks: pickFields(payload) };
    case 'option':
      return { addsOption: optionFields(payload) };
    case 'closing':
      return { closes: { message: payload.message, asAdmin: payload.asAdmin } };
    case 'schedule': {
      const { asAdmin, isCancelled: cancelled, message, occurrence } = payload;
      const schedule = isoScheduleOf(payload.schedule, payload.endsWith);
      return { schedules: { message, occurrence, ...schedule, cancelled, asAdmin } };
    }
    case 'call': {
      const { outcome, reason, seconds } = payload;
      return { call: { outcome, seconds, ...(reason && { reason }) } };
    }
    case 'seat-notice':
      return {
        movedUp: { message: payload.message, occurrence: payload.occurrence, who: payload.who },
      };
    case 'topic-assignment':
      return { nextTopic: payload.topic };
    case 'move':
      return {
        moves: { message: payload.message, topic: payload.topic, asAdmin: payload.asAdmin },
      };
    case 'topic':
      return { topicAct: topicActionFields(payload) };
    case 'edit': {
      const { mentions, message, text } = payload;
      return { edits: { text, mentions: mentionFields(mentions), message } };
    }
    case 'reaction':
      return { reacts: { message: payload.message, emoji: payload.emoji, on: payload.isOn } };
    case 'link-preview': {
      const { address, site, title } = payload.preview;
      return { previews: { message: payload.message, address, title, site } };
    }
    case 'reduced-picture':
      return { reduces: { message: payload.message, size: payload.picture.length } };
    case 'deletion':
      return { deletes: payload.message, ...(payload.asAdmin && { asAdmin: true }) };
    case 'hiding':
      return { hides: { message: payload.message, on: payload.isHidden } };
    case 'group-info':
    case 'description':
      return { ...infoFields(payload), ...(payload.asAdmin && { asAdmin: true }) };
    case 'member-picture':
      return { memberPicture: pictureFields(payload.picture) };
    case 'group-name':
      return { groupName: payload.name };
    case 'member-name':
      return { memberName: payload.name };
    case 'departure':
      return { departs: true };
    case 'invite':
    case 'admission':
    case 'revocation':
    case 'removal':
    case 'replacement':
    case 'retirement':
    case 'appointment':
    case 'learner':
    case 'browsers':
      return { belonging: payload.kind };
    case 'mailbox':
      return { mailbox: 'relays', relays: payload.relays };
    case 'file-servers':
      return { mailbox: 'file-servers', servers: payload.servers };
    case 'reach':
      return { reach: payload.isAnywhere ? 'anywhere' : 'local' };
    case 'invite-restriction':
      return { restrictsInvites: payload.isOn };
    case 'lifetime':
      return { disappear: payload.seconds };
    case 'blob-pointer':
      return { mailbox: 'blob' };
    case 'mailbox-key':
      return { mailbox: 'key' };
    case 'checkpoint':
      return { mailbox: 'checkpoint' };
    case 'features':
      return {
        features: publishedFeaturesOf(payload.features, payload.protocol),
        ...(payload.protocol !== UNNAMED_PROTOCOL && { protocol: payload.protocol }),
      };
    case 'erased':
    case 'unknown':
    case 'opaque':
      return {};
    default:
      return assertNever(payload, 'record');
  }
}

function infoFields(
  payload: PayloadOfKind<'description' | 'group-info'>,
): Readonly<Record<string, unknown>> {
  if (payload.kind === 'description') return { description: payload.text };
  const { change } = payload;
  switch (change.verb) {
    case 'pin':
    case 'unpin':
      return { pins: { message: change.message, on: change.verb === 'pin' } };
    case 'adopt':
      return { adoptsDescription: change.description };
    case 'describe':
      return { description: change.text };
    case 'picture':
      return { groupPicture: pictureFields(change.picture) };
    case 'restrict':
      return { restrictsInfo: change.isOn };
  }
}
