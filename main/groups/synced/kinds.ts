/** Every kind of value that the user's devices and recovery files share. A name is stored and sent, so it never changes its meaning. */
import * as v from 'valibot';
import {
  integer,
  key,
  message,
  notificationLevel,
  settings,
  topic,
} from '../../../shared/ipc/schemas.ts';
import { TIME_MAX } from '../../../shared/model.ts';
import { PICTURE_BYTES_MAX } from '../../../shared/record/group-info-limits.ts';
import { memberNameError } from '../../peer/peer-options.ts';

/** A kind with a single value has it under this id. */
export const ONLY = '';

interface Kind<Value = unknown> {
  /** A value about a group travels only in that group. */
  readonly about: 'group' | 'person';
  readonly schema: v.GenericSchema<unknown, Value>;
  readonly ids: v.GenericSchema<string>;
}

function about<Value>(
  subject: Kind['about'],
  schema: Kind<Value>['schema'],
  ids: Kind['ids'] = v.literal(ONLY),
): Kind<Value> {
  return { about: subject, schema, ids };
}

const number = v.pipe(v.number(), v.finite());
const hexId = v.pipe(v.string(), v.regex(/^[\da-f]{32}$/));
const memberName = v.pipe(
  v.string(),
  v.check((text) => memberNameError(text) === null),
);
const mutedUntil = v.optional(integer(0, TIME_MAX));
/** The member's key, or `partner` in a chat of two, then a space and the name. */
const namesake = v.pipe(v.string(), v.regex(/^(?:partner|[\da-f]{64}) ./s));
/** The groups into which the device that has made the change copies it, each as {@link shortIdOf}. */
const copiedInto = v.array(v.string());
/** The file does not fit into a note. A device takes it from a group in which it is the user's picture. */
export const pictureFile = v.nullable(v.object({ hash: key, size: integer(1, PICTURE_BYTES_MAX) }));
export const origin = v.pipe(v.string(), v.regex(/^[\da-f]{1,64}$/));

export const closingSchema = v.variant('kind', [
  /** A direct chat that a block has closed at `since`, for good. `isOn`: the block still holds. */
  v.object({ kind: v.literal('block'), isOn: v.boolean(), at: number, since: number }),
  /** A group that the one with the origin `successor` replaces. Without `isOn` the user has opened it again. */
  v.object({ kind: v.literal('succession'), isOn: v.boolean(), at: number, successor: origin }),
]);

export function shortIdOf(groupOrigin: string): string {
  return groupOrigin.slice(0, 8);
}

/** Fields of the app's `Settings`. */
const SETTINGS = {
  readReceipts: about('person', settings.entries.readReceipts),
  typingIndicators: about('person', settings.entries.typingIndicators),
  linkPreviews: about('person', settings.entries.linkPreviews),
  ownWords: about('person', settings.entries.ownWords),
  quietHours: about('person', settings.entries.quietHours),
};

export const SYNCED_SETTINGS = Object.keys(SETTINGS) as [keyof typeof SETTINGS];

/** The offer of a group carries these, so that a new device has them before its first read receipt or notification. */
export const OFFERED_KINDS = {
  ...SETTINGS,
  mute: about('group', v.object({ notificationLevel: v.nullable(notificationLevel), mutedUntil })),
  /** Only in stored data. True stands for the `topicLevel` `calls`, unless the topic has one. */
  mutedTopic: about('group', v.boolean(), topic),
  /** Null for the group's level. */
  topicLevel: about('group', v.nullable(notificationLevel), topic),
  /** The group's place in the list. Pinned groups are ordered by the time of this value. */
  listPlace: about('group', v.nullable(v.picklist(['pinned', 'archived']))),
  /** A device has said *Stay out*. False changes no other device: it only keeps the no from devices that have yet to hear of it. */
  staysOut: about('group', v.boolean()),
  /** A device has the user's yes to public servers. Only a group that works from anywhere says so. */
  publicServers: about('group', v.literal(true)),
  /** A device has given a namesake this number. The first one stays, since a new device numbers everybody before it has read any note. */
  label: about('group', integer(1, 1_000_000), namesake),
};

/** These are not believed in a group that the thief of a device may have made up. */
export const PROFILE_KINDS = {
  name: about('person', v.object({ name: memberName, copiedInto })),
  picture: about('person', v.object({ file: pictureFile, copiedInto })),
  /** The user's name in the group is a nickname. */
  keepsName: about('group', v.boolean()),
};

const KINDS = {
  ...OFFERED_KINDS,
  ...PROFILE_KINDS,
  starredTopic: about('group', v.boolean(), topic),
  /** When to remind the user of a saved message; null once they have removed the reminder. */
  reminder: about('group', v.nullable(integer(0, TIME_MAX)), message),
  block: about('group', v.boolean(), key),
  /** By the origin of the closed chat or group, which carries no note any more. */
  closing: about('person', closingSchema, hexId),
  /** By the chat's origin: the answer to an invitation that this group has carried. */
  chatAnswer: about('group', v.picklist(['ignored', 'closed']), hexId),
  /** By the id of an invitation to a group that this group has carried. */
  isAnswered: about('group', v.literal(true), hexId),
};

export type KindName = keyof typeof KINDS;
export type ValueOf<Name extends KindName> = v.InferOutput<(typeof KINDS)[Name]['schema']>;

/** Undefined for a kind of a later version. */
export function kindNamed(name: string): Kind | undefined {
  return Object.hasOwn(KINDS, name) ? KINDS[name as KindName] : undefined;
}
