/** The notes with which devices signal a call. Each is JSON; a kind that this version does not know is ignored. */
import * as v from 'valibot';
import { TIME_MAX } from '../model.ts';

/** A description with a dozen candidates has 3 kB. */
export const SDP_LENGTH_MAX = 12_000;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(TIME_MAX));
const sdp = v.pipe(v.string(), v.maxLength(SDP_LENGTH_MAX));

/** `call` is the time at which the call began. A `session` is one stay of the author in it, and exceeds those of all who were there before. */
const stay = { call: count, session: count };

/** `to` is the recipient's session, and `attempt` counts the offerer's offers. */
const description = { ...stay, to: count, attempt: count, sdp };

export const callNoteSchema = v.variant('kind', [
  /** The author is in the call. */
  v.object({ kind: v.literal('here'), ...stay, renewal: count }),
  v.object({ kind: v.literal('leave'), ...stay }),
  v.object({ kind: v.literal('offer'), ...description }),
  v.object({ kind: v.literal('answer'), ...description }),
  /** `device` has stopped answering since this `here`. It refutes that with the next one. */
  v.object({
    kind: v.literal('lost'),
    device: v.pipe(v.string(), v.maxLength(64)),
    session: count,
    renewal: count,
  }),
  /** Why the author gets no link to this stay of `device`, which can't tell that from slow notes. */
  v.object({
    kind: v.literal('fault'),
    device: v.pipe(v.string(), v.maxLength(64)),
    session: count,
    fault: v.picklist(['no-path', 'error']),
  }),
  /** The author's browser is still describing a link to this stay of `device`. `count` grows with each such note. */
  v.object({
    kind: v.literal('describing'),
    device: v.pipe(v.string(), v.maxLength(64)),
    session: count,
    count,
  }),
  /** The author has tapped *Answer* and has yet to reply to a question, or has backed out. The note with the latest `time` counts. */
  v.object({ kind: v.literal('answering'), call: count, isOn: v.boolean(), time: count }),
  v.object({ kind: v.literal('decline'), call: count }),
]);

export type CallNote = v.InferOutput<typeof callNoteSchema>;
export type NoteOfKind<Kind extends CallNote['kind']> = Extract<CallNote, { kind: Kind }>;
