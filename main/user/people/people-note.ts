/** The notes of the channel `people`. They travel sealed, in a group that sender and addressee are both in. */
import { integer, key, link } from '../../../shared/ipc/schemas.ts';
import { TIME_MAX } from '../../../shared/model.ts';
import { memberNameError } from '../../peer/peer-options.ts';
import { NOTE_RECIPIENTS_MAX } from '../../peer/note.ts';
import { chatId } from '../direct/direct-note.ts';
import { oldPeopleNotes } from '../../groups/synced/old-formats.ts';
import * as v from 'valibot';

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

export const peopleNote = v.variant('kind', [
  v.object({ kind: v.literal('invitation'), ...invitationSchema.entries }),
  v.object({ kind: v.literal('withdrawal'), id: hexId }),
  ...oldPeopleNotes,
  /** To the admins: the sender says that these devices are lost. */
  v.object({
    kind: v.literal('lost'),
    devices: v.pipe(v.array(key), v.maxLength(NOTE_RECIPIENTS_MAX)),
  }),
]);

export type PeopleNote = v.InferOutput<typeof peopleNote>;
export type NoteOfKind<Kind> = Extract<PeopleNote, { kind: Kind }>;
