/** The errors with which commands are rejected. */
import type { PeerError, RejectionReason } from '../../shared/model.ts';
import { err } from '../../shared/util/result.ts';

/** The rejection for a request that arrives while the peer is closing. */
export const CLOSED_BEFORE_STORED: PeerError = {
  code: 'NOT_READY',
  message: 'This peer closed before the message was stored. It was not sent.',
  fatal: false,
};

export const OUTCOME_UNKNOWN: PeerError = {
  code: 'NOT_READY',
  message: 'This peer ended before it knew that the message was stored. It may still be sent.',
  fatal: false,
};

export interface Rejected {
  readonly ok: false;
  readonly error: PeerError;
}

/** The constructor of all `BAD_COMMAND` errors. Programs rely on both arguments, so neither changes once it is released. */
export function badCommand(reason: RejectionReason, message: string): Rejected {
  return err({ code: 'BAD_COMMAND', reason, message, fatal: false });
}

export const MEMBERS_UNCONFIRMED = badCommand(
  'members-unconfirmed',
  'the history here was damaged: wait until a member has given it back, or an admin has confirmed the members',
);

export function onlyAdminsCan(action: string): Rejected {
  return badCommand('not-admin', `only admins can ${action}`);
}
