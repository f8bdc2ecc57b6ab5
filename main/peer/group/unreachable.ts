/** The warning for a seed address at which no member is reached. */
import type { JoinFailureCause, PeerError } from '../../../shared/model.ts';

const FAILURE_TEXTS: Readonly<Record<JoinFailureCause, string>> = {
  silent: 'does not answer',
  'kept-away':
    'is off, or macOS keeps this program from the local network (start it from Apple’s Terminal)',
  'no-peer': 'is no Lockstep peer',
  joining: 'has no group itself yet',
  'own-address': 'is the address of this computer itself',
  'other-group': 'belongs to somebody who does not let this peer in',
};

/** `why` is the system's error for an address that does not answer. */
export function unreachableError(
  address: string,
  joinFailure: JoinFailureCause,
  why: string,
): PeerError {
  const detail = joinFailure === 'silent' ? ` (${why})` : '';
  const message = `${address} ${FAILURE_TEXTS[joinFailure]}${detail}; still trying.`;
  return { code: 'UNREACHABLE', message, fatal: false, about: address, joinFailure };
}
