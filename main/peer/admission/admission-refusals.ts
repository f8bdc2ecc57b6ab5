/** The refusals with which a member answers a peer that it does not admit. */
import { BROWSER_POLICY, MAILBOX } from '../../../shared/record/record-types.ts';
import type { AdmissionProblem } from '../../../shared/record/roster/roster.ts';
import type { Refusal } from '../network/connections.ts';

/** A temporary refusal: an honest peer retries, and is accepted once its admission has arrived. */
export const WAIT: Refusal = { code: 'WAIT', message: 'the admission is not decided yet' };

/**
 * The refusal that a browser gets if an admin has forbidden browsers. Its code is NOT_INVITED. The evidence is an
 * unsigned marker, so the refused peer reports the ban but does not treat it as fatal.
 */
export const BROWSERS_FORBIDDEN_REFUSAL: Refusal = {
  code: 'NOT_INVITED',
  message: 'an admin has forbidden browsers',
  evidence: Uint8Array.of(BROWSER_POLICY),
};

export function isBrowserBanRefusal({ code, evidence }: Refusal): boolean {
  return (
    code === BROWSERS_FORBIDDEN_REFUSAL.code &&
    evidence?.length === 1 &&
    evidence[0] === BROWSER_POLICY
  );
}

/** The mailbox has no room for another device. It has a known code and an unsigned marker, like {@link BROWSERS_FORBIDDEN_REFUSAL}. */
export const GROUP_FULL_REFUSAL: Refusal = {
  code: 'NOT_INVITED',
  message: 'the group is full',
  evidence: Uint8Array.of(MAILBOX),
};

export function isGroupFullRefusal({ code, evidence }: Refusal): boolean {
  return code === GROUP_FULL_REFUSAL.code && evidence?.length === 1 && evidence[0] === MAILBOX;
}

/** What became of a request with an approval invite. `later`: this peer could not record it now. */
export type ApprovalVerdict = 'recorded' | 'declined' | 'withdrawn' | 'full' | 'later';

export const ASKING_ENDED: Refusal = { code: 'ASKING_ENDED', message: 'the invite has ended' };

export const APPROVAL_REFUSALS: Readonly<Record<ApprovalVerdict, Refusal>> = {
  recorded: { code: 'ASKED', message: 'the request waits for an answer' },
  declined: { code: 'DECLINED', message: 'the request was declined' },
  withdrawn: ASKING_ENDED,
  full: GROUP_FULL_REFUSAL,
  later: WAIT,
};

/** The refusal for each reason why the roster rejects an admission. */
export const REFUSALS: Readonly<Record<AdmissionProblem, Refusal>> = {
  invalid: { code: 'NOT_INVITED', message: 'the invite is damaged, or not from a member' },
  'inviter-removed': {
    code: 'NOT_INVITED',
    message: 'an admin has removed the member who made the invite',
  },
  unknown: {
    code: 'NOT_INVITED',
    message: 'the member who made the invite does not belong to the group',
  },
  expired: { code: 'INVITE_EXPIRED', message: 'the invite has expired' },
  revoked: { code: 'INVITE_REVOKED', message: 'the invite was revoked' },
  used: { code: 'INVITE_USED', message: 'the invite has reached its use limit' },
  'needs-admin': { code: 'NOT_INVITED', message: 'only admins let people in' },
  removed: { code: 'REMOVED', message: 'an admin has removed this peer' },
};

export const NOT_INVITED: Refusal = {
  code: 'NOT_INVITED',
  message: 'this peer has no proof of admission',
};
