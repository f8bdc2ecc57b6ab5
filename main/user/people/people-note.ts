/** The notes of the channel `people`. They travel sealed, in a group that sender and addressee are both in. */
import { integer, key, link } from '../../../shared/ipc/schemas.ts';
import { TIME_MAX } from '../../../shared/model.ts';
import { PICTURE_BYTES_MAX } from '../../../shared/record/group-info-limits.ts';
import { memberNameError } from '../../peer/peer-options.ts';
import { NOTE_RECIPIENTS_MAX } from '../../peer/note.ts';
import { chatId } from '../direct/direct-note.ts';
import * as v from 'valibot';

/** The most ids or groups in one list, which keeps a note within its size. */
export const LISTED_MAX = 150;

const time = integer(0, TIME_MAX);
const name = v.pipe(
  v.string(),
  v.check((text) => memberNameError(text) === null),
);
/** A group's origin, or the random id of an invitation. */
export const hexId = chatId;

export const invitationSchema = v.object({
  id: hexId,
  /** The group's origin, by the sender's word. */
  group: hexId,
  /** Absent if the addressee is in that group already. */
  link: v.optional(link),
  until: time,
  /** In an invitation to come back: who the addressee was in that group. */
  earlier: v.optional(v.object({ person: key, name })),
  /** The group replaces the one that carries this note. */
  isSuccessor: v.optional(v.literal(true)),
});

/** Each field is a last-writer-wins register. */
export const profileSchema = v.object({
  name: v.optional(v.object({ value: name, at: time })),
  /** The file does not fit into a note. A device takes it from a group in which it is the user's picture. */
  picture: v.optional(
    v.object({
      file: v.nullable(v.object({ hash: key, size: integer(1, PICTURE_BYTES_MAX) })),
      at: time,
    }),
  ),
  /** By origin: whether the group keeps a name of its own. */
  ownNames: v.record(hexId, v.object({ isOn: v.boolean(), at: time })),
});

export const peopleNote = v.variant('kind', [
  v.object({ kind: v.literal('invitation'), ...invitationSchema.entries }),
  v.object({ kind: v.literal('withdrawal'), id: hexId }),
  /** To the sender's other devices: the invitations that the user has answered. */
  v.object({ kind: v.literal('answers'), ids: v.pipe(v.array(hexId), v.maxLength(LISTED_MAX)) }),
  /** To the sender's other devices. The sender copies the profile into `groups` itself. */
  v.object({
    kind: v.literal('profile'),
    profile: profileSchema,
    groups: v.pipe(v.array(hexId), v.maxLength(LISTED_MAX)),
  }),
  /** To the admins: the sender says that these devices are lost. */
  v.object({
    kind: v.literal('lost'),
    devices: v.pipe(v.array(key), v.maxLength(NOTE_RECIPIENTS_MAX)),
  }),
]);

export type PeopleNote = v.InferOutput<typeof peopleNote>;
export type Profile = v.InferOutput<typeof profileSchema>;
export type NoteOfKind<Kind> = Extract<PeopleNote, { kind: Kind }>;
