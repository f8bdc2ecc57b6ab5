/** The members' DHT keys against the library with which HyperDHT checks them. */
import sodium from 'sodium-native';
import { expect, test } from 'vitest';
import { identityFromPrivateKey } from '../../peer/keys/identity.ts';
import { memberKeyOf, memberKeyPairOf, tweakNameOf } from '../../peer/keys/member-keys.ts';
import { bytesOfHex, hexOf } from '../../util/bytes.ts';

test.each([1, 2, 3, 4])('a member key is the tweak that sodium computes, with seed %i', (seed) => {
  const device = identityFromPrivateKey(Buffer.alloc(32, seed));
  const secret = Buffer.alloc(48, 0x80 + seed);
  const [tweaked, ofScalar] = [Buffer.alloc(32), Buffer.alloc(32)];
  const name = tweakNameOf(device.publicKey, secret);
  sodium.extension_tweak_ed25519_pk(tweaked, bytesOfHex(device.publicKey), name);
  const { publicKey, scalar } = memberKeyPairOf(device, secret);
  sodium.crypto_scalarmult_ed25519_base_noclamp(ofScalar, scalar);
  expect([memberKeyOf(device.publicKey, secret), publicKey, hexOf(ofScalar)]).toEqual(
    Array(3).fill(hexOf(tweaked)),
  );
});

test('a device key that is no point has no member key', () => {
  expect(memberKeyOf('f'.repeat(64), new Uint8Array(48))).toBeNull();
});
