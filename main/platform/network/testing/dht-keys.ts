/** Keys for the tests of the DHT transport. */
import { createIdentity, type Identity } from '../../../peer/keys/identity.ts';
import { memberKeyPairOf } from '../../../peer/keys/member-keys.ts';
import type { DhtKeys } from '../../../peer/network/combined-transport.ts';

/** A device's member key, and no link's. */
export function newDhtKeys(device: Identity = createIdentity()): DhtKeys {
  return { member: memberKeyPairOf(device, new Uint8Array(32)), links: [] };
}
