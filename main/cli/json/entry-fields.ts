/** The JSON fields of a log entry, shared by the `final`, `provisional` and `history` events and by the JSON export. */
import { assertNever } from '../../../shared/assert.ts';
import type { InfoChange } from '../../../shared/group-info/records.ts';
import type { PersonKey } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import type { Attachment } from '../../../shared/record/attachment.ts';
import type { List } from '../../../shared/record/list.ts';
import { assignedTopicIn, type Payload, payloadOf } from '../../../shared/record/payload.ts';
import { textIn } from '../../../shared/record/record.ts';
import { type TopicAssignments, topicOf } from '../../../shared/record/topic.ts';
import { votersIn } from '../../peer/replica-host/runtime/status.ts';
import { type JsonBytes, safeJson } from './json-writer.ts';

/**
 * Writes an entry's fields without the enclosing braces. Hot path, run for every final entry: it builds no intermediate
 * object. Ids are hex digits and dashes, so they need no escaping. A `person` of null leaves out that field.
 */
export function writeEntryFields(bytes: JsonBytes, entry: Entry, person: PersonKey | null): void {
  bytes.ascii('"seq":');
  bytes.integer(entry.seq);
  bytes.ascii(',"epoch":[');
  bytes.integer(entry.epoch.number);
  bytes.ascii(',');
  bytes.integer(entry.epoch.leader);
  bytes.ascii('],"kind":"');
  bytes.ascii(entry.kind);
  bytes.ascii('","message":"');
  bytes.ascii(entry.id);
  bytes.ascii('","author":"');
  bytes.ascii(entry.author);
  if (person !== null) {
    bytes.ascii('","person":"');
    bytes.ascii(person);
  }
  bytes.ascii('","text":');
  const text = entry.kind === 'message' ? textIn(entry.body) : null;
  if (text !== null) bytes.string(text);
  else if (entry.kind === 'message') writePayload(bytes, payloadOf(entry.body));
  else bytes.ascii('null');
  bytes.ascii(',"sentAt":');
  bytes.integer(entry.sentAt);
  bytes.ascii(',"hash":"');
  bytes.hex(entry.hash);
  bytes.ascii('"');
  if (entry.kind === 'voters') bytes.raw(`,"voters":${safeJson(votersIn(entry))}`);
}

/** Adds the `topic` field to a message that has a topic. Call it for every entry, in log order. */
export function writeTopic(
  bytes: JsonBytes,
  topicAssignments: TopicAssignments,
  entry: Entry,
): void {
  const topic =
    entry.kind === 'message'
      ? topicOf(topicAssignments, entry, assignedTopicIn(entry.body))
      : undefined;
  if (topic !== undefined) bytes.ascii(`,"topic":"${topic}"`);
}

/** Writes the value of `text` and the other fields of a message that is not plain text. */
function writePayload(bytes: JsonBytes, payload: Payload): void {
  const { text = null, ...others } = payloadFields(payload);
  bytes.raw(safeJson(text));
  for (const [name, value] of Object.entries(others)) {
    if (value !== undefined) bytes.raw(`,"${name}":${safeJson(value)}`);
  }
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

/** The fields of each kind of payload, as ../README.md documents them. */
export function payloadFields(payload: Payload): {
  readonly text?: string;
  readonly [name: string]: unknown;
} {
  switch (payload.kind) {
    case 'text': {
      const { file, list, mentions, re, text } = payload;
      return { text, re, mentions, file: fileFields(file), list: listFields(list) };
    }
    case 'pick':
      return { picks: { message: payload.message, option: payload.option, on: payload.isOn } };
    case 'option': {
      const { kind: _, ...addsOption } = payload;
      return { addsOption };
    }
    case 'closing':
      return { closes: { message: payload.message, asAdmin: payload.asAdmin } };
    case 'topic-assignment':
      return { nextTopic: payload.topic };
    case 'move':
      return {
        moves: { message: payload.message, topic: payload.topic, asAdmin: payload.asAdmin },
      };
    case 'topic': {
      const { kind: _, ...topicAct } = payload;
      return { topicAct };
    }
    case 'edit': {
      const { kind: _, ...edits } = payload;
      return { edits };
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
      return { deletes: payload.message };
    case 'hiding':
      return { hides: { message: payload.message, on: payload.isHidden } };
    case 'group-info':
      return { ...infoFields(payload.change), ...(payload.asAdmin && { asAdmin: true }) };
    case 'member-picture':
      return { memberPicture: payload.picture };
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
    case 'retirement':
    case 'appointment':
    case 'learner':
    case 'browsers':
      return { belonging: payload.kind };
    case 'mailbox':
      return { mailbox: 'relays', relays: payload.relays };
    case 'file-servers':
      return { mailbox: 'file-servers', servers: payload.servers };
    case 'blob-pointer':
      return { mailbox: 'blob' };
    case 'mailbox-key':
      return { mailbox: 'key' };
    case 'checkpoint':
      return { mailbox: 'checkpoint' };
    case 'features':
      return { features: payload.features };
    case 'erased':
    case 'unknown':
    case 'opaque':
      return {};
    default:
      return assertNever(payload, 'record');
  }
}

function infoFields(change: InfoChange): Readonly<Record<string, unknown>> {
  switch (change.verb) {
    case 'pin':
    case 'unpin':
      return { pins: { message: change.message, on: change.verb === 'pin' } };
    case 'describe':
      return { description: change.text };
    case 'picture':
      return { groupPicture: change.picture };
    case 'restrict':
      return { restrictsInfo: change.isOn };
  }
}
