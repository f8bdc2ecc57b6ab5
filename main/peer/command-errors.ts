/** The errors with which commands are rejected. */
import type { PeerError, CommandRejection, SendOutcome } from '../../shared/model.ts';
import { err, type Result } from '../../shared/util/result.ts';

/** The rejection for a request that arrives while the peer is closing. */
export const CLOSED_BEFORE_STORED: PeerError = {
  code: 'NOT_READY',
  message: 'This peer closed before the message was stored. It was not sent.',
  fatal: false,
};

export function badCommand(why: string | CommandRejection): Result<never, PeerError> {
  const rejection = typeof why === 'string' ? { message: why } : why;
  return err({ code: 'BAD_COMMAND', ...rejection, fatal: false });
}

export function onlyAdminsCan(action: string): SendOutcome {
  return badCommand({ reason: 'not-admin', message: `only admins can ${action}` });
}
