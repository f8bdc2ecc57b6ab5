/** The kinds of work that a tap can leave. `group` is a group's origin, except in an acceptance and a founding, where it is the carrier's. */
import { group, key } from '../../../shared/ipc/schemas.ts';
import { joinSchema } from '../../groups/settings/settings-schema.ts';
import * as v from 'valibot';

const origin = v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/));
const place = v.object({ group: origin, person: key });

const join = v.object({
  ...joinSchema.entries,
  seeds: v.pipe(v.array(v.string()), v.readonly()),
});

export const jobSchema = v.variant('kind', [
  v.object({
    kind: v.literal('lock-out'),
    ...place.entries,
    /** Who is invited to come back as that person. */
    heir: v.optional(v.object({ ...place.entries, name: v.string(), passesRights: v.boolean() })),
  }),
  /** Repeats a lock-out until `until`: the log may still bring a device that a thief has linked just before. */
  v.object({ kind: v.literal('keep-out'), ...place.entries, until: v.number() }),
  /** Withdraws the invitations that a lost device could still accept, and dismisses the warnings that the user needs no more. */
  v.object({
    kind: v.literal('distrust'),
    invitations: v.array(v.string()),
    warnings: v.array(v.string()),
  }),
  v.object({
    kind: v.literal('removal'),
    ...place.entries,
    revokesInvites: v.optional(v.boolean()),
  }),
  /** Tells the admins of a group in which the user can't act. */
  v.object({ kind: v.literal('report'), ...place.entries }),
  v.object({
    kind: v.literal('founding'),
    group: origin,
    ref: group,
    groupName: v.string(),
    name: v.optional(v.string()),
    people: v.array(place),
    /** The origin of the group that the new one replaces. */
    succeeds: v.optional(origin),
  }),
  v.object({ kind: v.literal('acceptance'), group: origin, invitation: v.string() }),
  v.object({ kind: v.literal('chat-founding'), ...place.entries, ref: group }),
  v.object({ kind: v.literal('chat-acceptance'), group: origin, chat: origin }),
  v.object({
    kind: v.literal('leaving'),
    ref: group,
    mode: v.picklist(['depart', 'depart-as-person']),
    /** `withdrawing`: the withdrawal of `join` has yet to leave. `announcing`: notes tell the user's devices and a chat's partner. `departing`: the departure has yet to leave. `deleting`: nothing is owed. */
    stage: v.picklist(['withdrawing', 'announcing', 'departing', 'deleting']),
    /** Present if the user has cancelled joining. */
    join: v.optional(join),
    /** The user has chosen to go without the proof that another device or a relay has everything. */
    isProofWaived: v.optional(v.boolean()),
  }),
  /** The user has agreed to be `person` again, and has yet to say so in that group. `until` is the invitation's. */
  v.object({
    kind: v.literal('claim'),
    ref: group,
    person: key,
    name: v.string(),
    until: v.number(),
  }),
  /** Sends an invitation of the people's `sent`, and withdraws it in the end. It leads to `target`, and `group` carries it. */
  v.object({
    kind: v.literal('invitation'),
    invitation: v.string(),
    ...place.entries,
    target: origin,
  }),
  /** Sets the user's name in one group; with null, to that of the profile. */
  v.object({ kind: v.literal('renaming'), ref: group, name: v.nullable(v.string()) }),
  /** Cleans up after this device's stay in a call. Its notes from `since` on may hold addresses. */
  v.object({
    kind: v.literal('call'),
    ref: group,
    since: v.number(),
    /** The conversation's line, while no other device in the call would write it. */
    summary: v.optional(
      v.object({
        call: v.number(),
        outcome: v.picklist(['held', 'missed', 'failed']),
        seconds: v.number(),
        reason: v.optional(v.picklist(['cancelled', 'declined'])),
      }),
    ),
  }),
  /** Revokes the invites of an ended passkey's file. */
  v.object({ kind: v.literal('revocation'), group: origin, invites: v.array(v.string()) }),
  /** Stores the passkey's file on the club server, and reads it back. */
  v.object({ kind: v.literal('passkey-upload') }),
  /** Takes the steps of the group's `clubMove`. */
  v.object({ kind: v.literal('club-move'), ref: group }),
]);

export type Job = v.InferOutput<typeof jobSchema>;
export type JobOf<Kind extends Job['kind']> = Extract<Job, { readonly kind: Kind }>;
