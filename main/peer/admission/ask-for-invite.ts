/** The guest's side of an invite request, for the app and the headless peer. */
import { network } from '#platform/network';
import type { InviteRequestFailure } from '../../../shared/invites/invite-request.ts';
import type { PeerError } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { Address } from '../../util/addresses.ts';
import { formatInvite, parseInvite } from '../keys/invite.ts';
import type { InviteRequestOptions } from '../platform/network.ts';

const FAILURE_MESSAGES: Readonly<Record<InviteRequestFailure, string>> = {
  declined: 'The member has declined. Talk to them before you ask again.',
  unanswered: 'Nobody has answered the request. Tell the member, and ask again.',
  closed:
    'That peer takes no requests, or none from this network. Join with an invite link of a member.',
  busy: 'That peer has too many requests. Ask again in a minute.',
  unreachable:
    'The peer at that address does not answer any more. Check that it runs, and ask again.',
};

/** Asks at each place in turn, until a member has seen the request. Open the peer with the link and `isInviteRequested`. */
export async function askForInvite(
  places: readonly Address[],
  name: string,
  options: InviteRequestOptions,
): Promise<Result<string, InviteRequestFailure>> {
  let failure: InviteRequestFailure = 'unreachable';
  for (const place of places) {
    const answer = await network.requestInvite(place, name, options);
    if (answer.ok) {
      const link = groupInviteIn(answer.value);
      if (link !== null) return ok(link);
    } else if (answer.error === 'declined' || answer.error === 'unanswered') return answer;
    else if (answer.error !== 'unreachable') failure = answer.error;
  }
  return err(failure);
}

/**
 * The answer's invite for a new person; null for anything else, such as a device link. It loses its relays: the member is online,
 * and an impostor must not choose servers for the guest.
 */
export function groupInviteIn(answer: string): string | null {
  const parsed = parseInvite(answer);
  if (!parsed.ok || parsed.value.seeds.length === 0) return null;
  if (parsed.value.bearerInvite.invite.device !== undefined) return null;
  return formatInvite({ ...parsed.value, relays: [] });
}

const APPROVAL_MESSAGES = {
  declined:
    'An admin or the inviter has declined. If another of them has said yes, you are let in all the same: start again later, with the same link and data folder.',
  ended: 'This invite takes no request any more. Ask a member for a new one.',
};

/** The error of a headless peer whose request with an approval invite has ended. */
export function approvalError(state: 'declined' | 'ended'): PeerError {
  const message = APPROVAL_MESSAGES[state];
  return { ...inviteRequestError(state === 'declined' ? state : 'closed'), message };
}

export function inviteRequestError(requestFailure: InviteRequestFailure): PeerError {
  return {
    code: 'NOT_INVITED',
    message: FAILURE_MESSAGES[requestFailure],
    fatal: true,
    requestFailure,
  };
}
