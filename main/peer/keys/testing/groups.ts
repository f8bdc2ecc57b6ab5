/** Groups and invites for tests. */
import type { StoredGroup } from '../../storage/log-store.ts';
import { encodeRoots, type GroupIdentity, groupOf } from '../group-id.ts';
import { type Identity, identityFromPrivateKey } from '../identity.ts';
import { createInvite, type BearerInvite, bearerInviteOf } from '../invite.ts';

/** The founder of {@link testGroup}. */
export const founder: Identity = identityFromPrivateKey(new Uint8Array(32).fill(9));

/** A group with a fixed id. */
export const testGroup: GroupIdentity = groupOf({
  founder: founder.publicKey,
  salt: new Uint8Array(16).fill(8),
  fork: null,
});

/** A group as its founder stores it. */
export function stored({ origin, roots }: GroupIdentity): StoredGroup {
  return { id: origin, roots: encodeRoots(roots), credentials: new Uint8Array(0) };
}

/** An invite without expiry or limit of uses. */
export function ticketBy(maker: Identity): BearerInvite {
  return bearerInviteOf(maker, createInvite(maker, { until: 0, uses: 0 }));
}
