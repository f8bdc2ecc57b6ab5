/** JSON commands for names, invites and members. Invites and members are identified by their public keys. */
import * as v from 'valibot';
import { USES_MAX } from '../../../../shared/record/membership.ts';
import {
  fieldlessCommand,
  type JsonCommand,
  jsonCommand,
  replyWith,
  reportRejection,
} from './command.ts';
import { onField, stringField } from './fields.ts';

const HOUR_MS = 3_600_000;
/** A hundred years. */
const HOURS_MAX = 876_000;

const BAD_LIMITS = '"uses" is a whole number, "hours" a number, and 0 means no limit';
const BAD_REVOKE = '"revoke" needs the key of an "invite"';
const BAD_REMOVE = '"remove" needs the key of a "member"';
const BAD_ADMIN = '"admin" needs the key of a "member"';

/** `revoke`, `remove` and `admin` all validate `endsInvites` and `on`, even where they ignore the value. */
const endsInvites = v.optional(v.boolean('"endsInvites" is true or false'), false);

export function jsonMembershipCommands(): Readonly<Record<string, JsonCommand>> {
  return {
    'name-self': jsonCommand(
      v.object({ name: stringField('"name-self" needs a "name"') }),
      (fields, context) =>
        reportRejection(context.peer.messages.nameSelf(fields, context.ref), context),
    ),
    'name-group': jsonCommand(
      v.object({ name: stringField('"name-group" needs a "name"') }),
      (fields, context) =>
        reportRejection(context.peer.messages.nameGroup(fields, context.ref), context),
    ),
    invite: jsonCommand(
      v.object({
        uses: v.optional(v.pipe(inviteLimit(USES_MAX), v.integer(BAD_LIMITS)), 1),
        hours: v.optional(inviteLimit(HOURS_MAX), 24),
      }),
      ({ hours, uses }, context) => {
        const until = hours === 0 ? 0 : Math.round(Date.now() + hours * HOUR_MS);
        return replyWith('invite', context.peer.membership.makeInvite({ uses, until }), context);
      },
    ),
    invites: fieldlessCommand(({ events, peer, ref }) =>
      events.reply('invites', { invites: peer.membership.invites() }, ref),
    ),
    revoke: jsonCommand(
      v.object({ endsInvites, invite: stringField(BAD_REVOKE), on: onField(BAD_REVOKE) }),
      ({ invite }, context) =>
        reportRejection(context.peer.membership.revokeInvite({ invite }, context.ref), context),
    ),
    code: fieldlessCommand((context) =>
      replyWith('code', context.peer.membership.makeCode(), context),
    ),
    'group-code': fieldlessCommand(({ events, peer, ref }) =>
      events.reply('group-code', peer.membership.groupCode(), ref),
    ),
    remove: jsonCommand(
      v.object({ endsInvites, member: stringField(BAD_REMOVE), on: onField(BAD_REMOVE) }),
      ({ endsInvites, member }, context) => {
        const removal = { who: member, endsInvites };
        reportRejection(context.peer.membership.removeMember(removal, context.ref), context);
      },
    ),
    admin: jsonCommand(
      v.object({ endsInvites, member: stringField(BAD_ADMIN), on: onField(BAD_ADMIN) }),
      ({ member, on }, context) => {
        const appointment = { who: member, isAdmin: on };
        reportRejection(context.peer.membership.appoint(appointment, context.ref), context);
      },
    ),
  };
}

function inviteLimit(max: number): v.GenericSchema<number> {
  return v.pipe(v.number(BAD_LIMITS), v.minValue(0, BAD_LIMITS), v.maxValue(max, BAD_LIMITS));
}
