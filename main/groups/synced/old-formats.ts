/** Translates into rows what earlier versions have sent to the user's devices, and have stored in the tables of their services. */
import * as v from 'valibot';
import { key, notificationLevel } from '../../../shared/ipc/schemas.ts';
import { peekDocument } from '../store/split-table.ts';
import type { UserStore } from '../store/user-store.ts';
import { closingSchema, ONLY, pictureFile, shortIdOf } from './kinds.ts';
import { PERSON, type Row, rowOf } from './synced-values.ts';

/** `SyncedValues.merge` checks the ids, values and times of the rows. */
const at = v.pipe(v.number(), v.finite());
const ids = v.array(v.string());
const isOff = v.optional(v.object({ isOff: v.boolean(), at }));
const privacy = v.object({ readReceipts: isOff, typingIndicators: isOff, linkPreviews: isOff });
const blocks = v.array(v.object({ person: key, isOn: v.boolean(), at }));

/** In a `state` note, an offer, and a group's row of the devices' table. */
export const oldChoices = v.object({
  mute: v.optional(
    v.object({ announced: v.nullable(notificationLevel), mutedUntil: v.optional(at), at }),
  ),
  topics: v.record(v.string(), v.object({ isMuted: v.boolean(), at })),
  stayedOutAt: v.optional(at),
  privacy: v.optional(privacy),
  allowsPublicServers: v.optional(v.literal(true)),
});

const profile = v.object({
  name: v.optional(v.object({ value: v.string(), at })),
  picture: v.optional(v.object({ file: pictureFile, at })),
  ownNames: v.record(v.string(), v.object({ isOn: v.boolean(), at })),
});

export const oldDirectNote = v.object({
  kind: v.literal('answers'),
  blocks,
  ignored: ids,
  closed: ids,
  closings: v.optional(v.array(v.tuple([v.string(), closingSchema]))),
});

export const oldPeopleNotes = [
  v.object({ kind: v.literal('answers'), ids }),
  v.object({ kind: v.literal('profile'), profile, groups: ids }),
] as const;

export function rowsOfChoices(origin: string, choices?: v.InferOutput<typeof oldChoices>): Row[] {
  if (choices === undefined) return [];
  const { allowsPublicServers, mute, stayedOutAt, topics } = choices;
  const rows = Object.entries(topics).map(([id, { at, isMuted }]) =>
    rowOf(origin, 'mutedTopic', id, { value: isMuted, at }),
  );
  if (mute !== undefined) {
    const { announced: notificationLevel, at, mutedUntil } = mute;
    const value = { notificationLevel, ...(mutedUntil !== undefined && { mutedUntil }) };
    rows.push(rowOf(origin, 'mute', ONLY, { value, at }));
  }
  if (stayedOutAt !== undefined)
    rows.push(rowOf(origin, 'staysOut', ONLY, { value: true, at: stayedOutAt }));
  if (allowsPublicServers) rows.push(rowOf(origin, 'publicServers', ONLY, { value: true, at: 1 }));
  for (const name of v.keyof(privacy).options) {
    const choice = choices.privacy?.[name];
    if (choice) rows.push(rowOf(PERSON, name, ONLY, { value: !choice.isOff, at: choice.at }));
  }
  return rows;
}

/** An answer had no time, and `closed` overruled `ignored`. */
export function rowsOfDirectNote(
  origin: string,
  { blocks, closed, closings = [], ignored }: Omit<v.InferOutput<typeof oldDirectNote>, 'kind'>,
): Row[] {
  return [
    ...blocks.map(({ at, isOn, person }) => rowOf(origin, 'block', person, { value: isOn, at })),
    ...ignored.map((chat) => rowOf(origin, 'chatAnswer', chat, { value: 'ignored', at: 1 })),
    ...closed.map((chat) => rowOf(origin, 'chatAnswer', chat, { value: 'closed', at: 2 })),
    ...closings.map(([id, value]) => rowOf(PERSON, 'closing', id, { value, at: value.at })),
  ];
}

export function rowsOfPeopleNote(
  origin: string,
  note: v.InferOutput<(typeof oldPeopleNotes)[number]>,
): Row[] {
  if (note.kind === 'answers')
    return note.ids.map((id) => rowOf(origin, 'isAnswered', id, { value: true, at: 1 }));
  const { name, ownNames, picture } = note.profile;
  const copiedInto = note.groups.map(shortIdOf);
  const rows = Object.entries(ownNames).map(([group, { at, isOn }]) =>
    rowOf(group, 'keepsName', ONLY, { value: isOn, at }),
  );
  if (name)
    rows.push(
      rowOf(PERSON, 'name', ONLY, { value: { name: name.value, copiedInto }, at: name.at }),
    );
  if (picture) {
    const value = { file: picture.file, copiedInto };
    rows.push(rowOf(PERSON, 'picture', ONLY, { value, at: picture.at }));
  }
  return rows;
}

/** Only an old inbox has `told`. */
const told = v.optional(ids);

const oldDevices = v.object({
  privacy: v.optional(privacy),
  groups: v.record(v.string(), v.object({ choices: v.optional(oldChoices) })),
});

const oldDirect = v.object({
  inboxes: v.record(
    v.string(),
    v.object({
      blocks: v.optional(blocks, []),
      invitations: v.array(v.object({ chat: v.string(), state: v.string() })),
      told,
    }),
  ),
  closings: v.optional(v.record(v.string(), closingSchema), {}),
});

const oldPeople = v.object({
  inboxes: v.record(
    v.string(),
    v.object({ invitations: v.array(v.object({ id: v.string(), isOpen: v.boolean() })), told }),
  ),
});

/** Call it before the services load their tables: their schemas lack the old fields, so their next write drops those. */
export function rowsOfOldTables(
  store: UserStore,
  stored: readonly { readonly origin: string; readonly ref: string }[],
): Row[] {
  const from = <Old>(
    table: string,
    schema: v.GenericSchema<unknown, Old>,
    translate: (old: Old) => Row[][],
  ): Row[] => {
    const parsed = v.safeParse(schema, peekDocument(store, table));
    return parsed.success ? translate(parsed.output).flat() : [];
  };
  const none = { blocks: [], ignored: [], closed: [] };
  return [
    ...from('devices', oldDevices, ({ groups, privacy }) => [
      rowsOfChoices(PERSON, { topics: {}, privacy }),
      ...stored.map(({ origin, ref }) => rowsOfChoices(origin, groups[ref]?.choices)),
    ]),
    ...from('direct', oldDirect, ({ closings, inboxes }) => [
      rowsOfDirectNote(PERSON, { ...none, closings: Object.entries(closings) }),
      ...Object.entries(inboxes).map(([origin, { blocks, invitations, told }]) => {
        const chatsIn = (wanted: string): string[] =>
          invitations.flatMap(({ chat, state }) => (told && state === wanted ? chat : []));
        return rowsOfDirectNote(origin, {
          blocks,
          ignored: chatsIn('ignored'),
          closed: chatsIn('closed'),
        });
      }),
    ]),
    ...from('people', oldPeople, ({ inboxes }) =>
      Object.entries(inboxes).map(([origin, { invitations, told }]) => {
        const ids = invitations.flatMap(({ id, isOpen }) => (told && !isOpen ? id : []));
        return rowsOfPeopleNote(origin, { kind: 'answers', ids });
      }),
    ),
    ...from('profile', v.object({ profile }), ({ profile }) => {
      const groups = stored.map(({ origin }) => origin).slice(0, 150);
      return [rowsOfPeopleNote(PERSON, { kind: 'profile', profile, groups })];
    }),
  ];
}
