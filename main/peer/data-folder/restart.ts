/**
 * Decides when a host closes its peer and opens it again by itself, so that the data folder can be changed in between. The app and the
 * headless peer differ only in how they carry that out.
 */
import type { PeerError } from '../../../shared/model.ts';
import type { PeerEvent } from '../peer-event.ts';
import type { ForkRequest, PeerOptions } from '../peer-options.ts';

export type Restart =
  /** The host stops the peer, and opens it with `PeerOptions.fork`. */
  | { readonly kind: 'fork'; readonly how: ForkRequest['kind'] }
  /** The host closes the peer, which has changed its folder by itself (rejoin.ts, services/healing.ts), and opens it again. */
  | { readonly kind: 'reopen' }
  /** The host opens the peer with `PeerOptions.damage`. */
  | { readonly kind: 'heal'; readonly damage: PeerError }
  /** Another member has this peer's id. A host that has drawn the id draws another; a typed one is an error. */
  | { readonly kind: 'new-id' };

/** The restart that an event calls for; null if there is none. */
export function restartAfter(event: PeerEvent): Restart | null {
  if (event.kind === 'repair-due') return { kind: 'fork', how: 'repair' };
  if (event.kind === 'takeover-due') return { kind: 'fork', how: 'create' };
  if (event.kind === 'fork-announced')
    return event.followsAutomatically ? { kind: 'fork', how: 'follow' } : null;
  if (event.kind === 'reopen-due') return { kind: 'reopen' };
  if (event.kind !== 'error') return null;
  if (event.error.code === 'CORRUPT') return { kind: 'heal', damage: event.error };
  if (event.error.code === 'ID_TAKEN') return { kind: 'new-id' };
  return event.error.code === 'ROLLED_BACK' ? { kind: 'reopen' } : null;
}

/** The damage to heal after an opening has failed; null if the failure is final, as it is if that opening was to heal the folder. */
export function damageToHeal(
  error: PeerError,
  { damage }: Pick<PeerOptions, 'damage'>,
): PeerError | null {
  return error.code === 'CORRUPT' && damage === undefined ? error : null;
}
