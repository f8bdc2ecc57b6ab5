/** Requests to join at the terminal and for `lockstep admit`: their notices, `/admit` and `/decline`. */
import type { Applicant } from '../../../shared/status/applicants.ts';
import type { InviteRequest } from '../../peer/network/invite-requests.ts';
import type { JoinRequest, JoinRequests } from '../join-requests.ts';
import type { InviteRequestEvent } from '../user-interface.ts';
import { errorLine, type Lines, usageError } from './command.ts';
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
  if (event.kind === 'ask-ended' && event.outcome === 'admitted' && event.needsAdmin)
    return `-- ${who} is passed on to the admins, one of whom has to say yes`;
  if (event.outcome === 'admitted') return `-- ${who} is let in`;
  return event.outcome === 'declined' ? `-- ${who} is declined` : `-- ${who} no longer asks`;
}

/** The number comes first and the name is quoted, so that no name can pass for another number or a notice. */
function describe({ name, number }: InviteRequest<null>): string {
  return `${number} ${printable(JSON.stringify(name))}`;
}

/** The start of an applicant's key, by which a command names them: anybody can take any name. */
function tagOf({ key }: Applicant): string {
  return key.slice(0, 8);
}

/** The tag comes first and the applicant's words are quoted, so that they can't pass for another tag or a notice. */
function describeApplicant(applicant: Applicant): string {
  const { message, name } = applicant;
  const words = message === '' ? [name] : [name, message];
  return `${tagOf(applicant)} ${words.map((text) => printable(JSON.stringify(text))).join(': ')}`;
}

/** What an error offers as the request's argument. */
function labelOf(request: JoinRequest): string {
  return request.by === 'link' ? tagOf(request) : describe(request);
}

/** The arguments that choose this request. The empty argument chooses only a request with a number to compare. */
function namesOf(request: JoinRequest): readonly string[] {
  return [
    'all',
    labelOf(request),
    ...(request.by === 'link' ? [request.key] : ['', request.number]),
  ];
}

/**
 * `argument`: `all`; a number, with the name if two requests share it; an applicant's tag or key; or nothing, which answers the only
 * request with a number, and otherwise lists the applicants. A terminal prints outcomes as notices, and needs no `reportsOutcome`.
 */
export async function answerRequests(
  requests: JoinRequests,
  argument: string,
  command: string,
  { reportsOutcome = false } = {},
): Promise<Lines> {
  const { waiting } = requests;
  if (waiting.length === 0)
    return reportsOutcome && argument === ''
      ? ['-- nobody asks to join']
      : usageError('nobody asks to join');
  const chosen = waiting.filter((request) => namesOf(request).includes(argument));
  if (argument === '' && chosen.length === 0) return waiting.map((one) => `-- ${describeAny(one)}`);
  const isUnambiguous = chosen.length === 1 && (argument !== '' || !requests.hasJustLostOne);
  if (argument !== 'all' && !isUnambiguous)
    return usageError(`${command} takes all, or one of: ${waiting.map(labelOf).join(', ')}`);
  const isAccepted = command === '/admit';
  const answered = await requests.answer(
    chosen.map(({ id }) => id),
    isAccepted,
  );
  if (!answered.ok) return [errorLine(answered.error)];
  const outcome = isAccepted ? 'let in' : 'declined';
  return reportsOutcome ? chosen.map((one) => `-- ${describeAny(one, '')} is ${outcome}`) : [];
}

function describeAny(request: JoinRequest, message?: string): string {
  if (request.by === 'address') return describe(request);
  return describeApplicant({ ...request, message: message ?? request.message });
}
