/** Requests with approval invites, at the terminal and for `lockstep admit`. */
import type { Applicant } from '../../../shared/status/applicants.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { errorLine, type Lines, usageError } from './command.ts';
import { printable } from './status-lines.ts';

/** The start of an applicant's key, by which a command names them: anybody can take any name. */
export function tagOf({ key }: Applicant): string {
  return key.slice(0, 8);
}

/** The tag comes first and the applicant's words are quoted, so that they can't pass for another tag or a notice. */
export function describeApplicant(applicant: Applicant): string {
  const { message, name } = applicant;
  const words = message === '' ? [name] : [name, message];
  return `${tagOf(applicant)} ${words.map((text) => printable(JSON.stringify(text))).join(': ')}`;
}

/** `argument`: a tag, a key, or `all`. Without one, the applicants are listed. */
export async function answerApplicants(
  peer: Peer,
  argument: string,
  command: string,
): Promise<Lines> {
  const { applicants = [] } = peer.status();
  if (argument === '')
    return applicants.length === 0
      ? ['-- nobody asks to join']
      : applicants.map((applicant) => `-- ${describeApplicant(applicant)}`);
  const chosen = applicants.filter((one) => ['all', tagOf(one), one.key].includes(argument));
  if (applicants.length === 0) return usageError('nobody asks to join');
  if (chosen.length !== 1 && argument !== 'all')
    return usageError(`${command} takes all, or one of: ${applicants.map(tagOf).join(', ')}`);
  const isAccepted = command === '/admit';
  const keys = chosen.map(({ key }) => key);
  const answered = await peer.approvals.answerApplicants({ applicants: keys, isAccepted });
  if (!answered.ok) return [errorLine(answered.error)];
  const outcome = isAccepted ? 'let in' : 'declined';
  return chosen.map((one) => `-- ${describeApplicant({ ...one, message: '' })} is ${outcome}`);
}
