/** JSON commands for names, invites and members. Invites and members are identified by their public keys. */
import * as v from 'valibot';
import { HOUR_MS } from '../../../../shared/util/durations.ts';
import { INVITE_USES_MAX, type InviteView, type PeerError } from '../../../../shared/model.ts';
import { ok, type Result } from '../../../../shared/util/result.ts';
import { submit } from '../../../peer/commands/prepared.ts';
import { clubUrlOf } from '../../invite-url.ts';
import {
  awaitedCommand,
  blockingCommand,
  fieldlessCommand,
  type JsonCommandContext,
  type JsonCommandTable,
  recordCommand,
  replyWith,
} from './command.ts';
import { on, onField, stringField } from './fields.ts';

/** A hundred years. */
const HOURS_MAX = 876_000;

const BAD_LIMITS = '"uses" is a whole number, "hours" a number, and 0 means no limit';
const BAD_REVOKE = '"revoke" needs the key of an "invite"';
const BAD_REMOVE = '"remove" needs the key of a "member"';
const BAD_ADMIN = '"admin" needs the key of a "member"';

/** `revoke`, `remove` and `admin` all validate `endsInvites` and `on`, even where they ignore the value. */
const endsInvites = v.optional(v.boolean('"endsInvites" is true or false'), false);

const BAD_KEYS = '"remove", "dismiss", "retire" and "revoke" are lists of keys';
const keys = v.optional(v.array(v.string(BAD_KEYS), BAD_KEYS), []);

function replyConfirmed(
  outcome: Promise<Result<null, PeerError>>,
  context: JsonCommandContext,
): Promise<void> {
  const reply = outcome.then((settled) => (settled.ok ? ok({}) : settled));
  return replyWith('confirmed', reply, context);
}

function withUrl(invite: InviteView): InviteView & { readonly url?: string } {
  const url = clubUrlOf(invite.link);
  return url === null ? invite : { ...invite, url };
}

export function jsonMembershipCommands(): JsonCommandTable {
  return {
    'name-self': recordCommand(
      v.object({ name: stringField('"name-self" needs a "name"') }),
      (fields, { peer }) => peer.info.renameSelf(fields),
    ),
    'name-group': recordCommand(
      v.object({ name: stringField('"name-group" needs a "name"') }),
      (fields, { peer }) => peer.info.renameGroup(fields),
    ),
    invite: awaitedCommand(
      v.object({
        uses: v.optional(v.pipe(inviteLimit(INVITE_USES_MAX), v.integer(BAD_LIMITS)), 1),
        hours: v.optional(inviteLimit(HOURS_MAX), 24),
        asks: v.optional(v.boolean('"asks" is true or false'), false),
      }),
      async ({ asks, hours, uses }, context) => {
        const until = hours === 0 ? 0 : Math.round(Date.now() + hours * HOUR_MS);
        const prepared = await context.peer.membership.prepareInvite({ uses, until, asks });
        const invite = submit(prepared).then((made) => (made.ok ? ok(withUrl(made.value)) : made));
        const replied = replyWith('invite', invite, context);
        if (!prepared.ok) await replied;
      },
    ),
    invites: fieldlessCommand(({ events, peer, correlationId }) =>
      events.reply('invites', { invites: peer.membership.invites().map(withUrl) }, correlationId),
    ),
    revoke: recordCommand(
      v.object({ endsInvites, invite: stringField(BAD_REVOKE), on: onField(BAD_REVOKE) }),
      ({ invite: inviteKey }, { peer }) => peer.membership.revokeInvite({ inviteKey }),
    ),
    'restrict-invites': blockingCommand(v.object({ on }), ({ on }, { peer }) =>
      peer.membership.restrictInvites({ isOn: on }),
    ),
    code: fieldlessCommand((context) =>
      replyWith('code', context.peer.membership.makeJoinCode(), context),
    ),
    'group-code': fieldlessCommand(({ events, peer, correlationId }) =>
      events.reply('group-code', peer.membership.safetyNumber(), correlationId),
    ),
    remove: recordCommand(
      v.object({ endsInvites, member: stringField(BAD_REMOVE), on: onField(BAD_REMOVE) }),
      ({ endsInvites, member }, { peer }) =>
        peer.membership.removeMember({ who: member, revokesInvites: endsInvites }),
    ),
    'confirm-members': awaitedCommand(
      v.object({ remove: keys, dismiss: keys, retire: keys, revoke: keys }),
      (corrections, context) =>
        replyConfirmed(context.peer.confirmation.confirmMembers(corrections), context),
    ),
    'accept-members': awaitedCommand(
      v.object({ admin: stringField('"accept-members" needs the key of an "admin"') }),
      (fields, context) => replyConfirmed(context.peer.confirmation.acceptMembers(fields), context),
    ),
    admin: recordCommand(
      v.object({ endsInvites, member: stringField(BAD_ADMIN), on: onField(BAD_ADMIN) }),
      ({ member, on }, { peer }) => peer.membership.setAdmin({ who: member, isAdmin: on }),
    ),
  };
}

function inviteLimit(max: number): v.GenericSchema<number> {
  return v.pipe(v.number(BAD_LIMITS), v.minValue(0, BAD_LIMITS), v.maxValue(max, BAD_LIMITS));
}
