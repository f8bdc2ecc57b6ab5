/** Invite requests at the terminal: their notices, `/admit` and `/decline`. */
import type { Peer } from '../../peer/assembly/peer.ts';
import type { InviteRequest } from '../../peer/network/invite-requests.ts';
import type { HeadlessActions, InviteRequestEvent } from '../user-interface.ts';
import { answerApplicants, describeApplicant, tagOf } from './applicants.ts';
import { hasError, type Lines, usageError } from './command.ts';
import { printable } from './status-lines.ts';

export function inviteRequestLine(event: InviteRequestEvent): string {
  if (event.kind === 'asking')
    return `-- you have asked to join; tell the member your number: ${event.number}`;
  if (event.kind === 'ask-lost') return '-- the member does not answer any more; asking again';
  if (event.kind === 'applied')
    return '-- you have asked to join; somebody there has to let you in';
  if (event.kind === 'applicant') {
    const tag = tagOf(event.applicant);
    return `-- ${describeApplicant(event.applicant)} asks to join with a link: /admit ${tag}, or else /decline ${tag}`;
  }
  const who =
    'applicant' in event
      ? describeApplicant({ ...event.applicant, message: '' })
      : describe(event.request);
  if (event.kind === 'asks')
    return `-- ${who} asks to join; if their screen shows that number: /admit, or else /decline`;
  if (event.outcome === 'admitted') return `-- ${who} is let in`;
  return event.outcome === 'declined' ? `-- ${who} is declined` : `-- ${who} no longer asks`;
}

/** The number comes first and the name is quoted, so that no name can pass for another number or a notice. */
function describe({ name, number }: InviteRequest<null>): string {
  return `${number} ${printable(JSON.stringify(name))}`;
}

/** `/admit` and `/decline`. An applicant's outcome is printed when the status shows it. */
export async function answerRequests(
  { inviteRequests }: Pick<HeadlessActions, 'inviteRequests'>,
  peer: Peer,
  argument: string,
  command: string,
): Promise<Lines> {
  const { applicants = [] } = peer.status();
  const isForApplicant = applicants.some((one) => tagOf(one) === argument);
  if (!isForApplicant && (inviteRequests.pending.length > 0 || applicants.length === 0)) {
    const lines = answerInviteRequests(inviteRequests, argument, command);
    if (argument !== 'all' || applicants.length === 0) return lines;
  }
  const lines = await answerApplicants(peer, argument, command);
  return argument === '' || hasError(lines) ? lines : [];
}

/** `argument`: nothing for the only request, `all`, or a number, with the name if two requests share it. */
export function answerInviteRequests(
  requests: HeadlessActions['inviteRequests'],
  argument: string,
  command: string,
): Lines {
  const { pending } = requests;
  if (pending.length === 0) return usageError('nobody asks to join');
  const chosen = pending.filter((request) =>
    ['', 'all', request.number, describe(request)].includes(argument),
  );
  const isUnambiguous = chosen.length === 1 && (argument !== '' || !requests.hasJustLostOne);
  if (argument !== 'all' && !isUnambiguous)
    return usageError(`${command} takes all, or one of: ${pending.map(describe).join(', ')}`);
  for (const { id } of chosen) requests.settle(id, command === '/admit' ? 'admitted' : 'declined');
  return [];
}
