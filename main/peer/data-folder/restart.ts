/**
 * Decides when a host closes its peer and opens it again by itself, so that the data folder can be changed in between. The app and the
 * headless peer differ only in how they carry that out.
 */
import type { PeerEvent } from '../peer-event.ts';
import type { ForkRequest } from '../peer-options.ts';

export type Restart =
  /** The host stops the peer, and opens it with `PeerOptions.fork`. */
  | { readonly kind: 'fork'; readonly how: ForkRequest['kind'] }
  /** The peer closes by itself, and has marked its folder or stored a new id there (rejoin.ts). */
  | { readonly kind: 'reopen' }
  /** Another member has this peer's id. A host that has drawn the id draws another; a typed one is an error. */
  | { readonly kind: 'new-id' };

/** The restart that an event calls for; null if there is none. The error of a failed opening counts as an `error` event. */
export function restartAfter(event: PeerEvent): Restart | null {
  if (event.kind === 'repair-due') return { kind: 'fork', how: 'repair' };
  if (event.kind === 'takeover-due') return { kind: 'fork', how: 'create' };
  if (event.kind === 'fork-announced')
    return event.followsAutomatically ? { kind: 'fork', how: 'follow' } : null;
  if (event.kind !== 'error') return null;
  if (event.error.code === 'ID_TAKEN') return { kind: 'new-id' };
  return event.error.code === 'ROLLED_BACK' ? { kind: 'reopen' } : null;
}
