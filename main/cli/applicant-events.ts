/** Turns the changes of a peer's applicants into the events of invite requests. */
import type { Applicant } from '../../shared/status/applicants.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import type { InviteRequestEvent } from './user-interface.ts';

/** An applicant is announced again when their first message arrives. */
export function applicantEvents(
  before: readonly Applicant[],
  now: readonly Applicant[],
  approvals: Pick<Peer['approvals'], 'outcomeFor'> | undefined,
): readonly InviteRequestEvent[] {
  const ended = before.filter(({ key }) => now.every((other) => other.key !== key));
  const fresh = now.filter(({ key, message }) =>
    before.every((other) => other.key !== key || other.message !== message),
  );
  return [
    ...ended.map((applicant): InviteRequestEvent => {
      const outcome = approvals?.outcomeFor(applicant) ?? 'unanswered';
      return { kind: 'applicant-gone', applicant, outcome };
    }),
    ...fresh.map((applicant) => ({ kind: 'applicant', applicant }) as const),
  ];
}
