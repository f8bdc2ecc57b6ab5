/**
 * The DHT keys of members: a device's Ed25519 key with an additive tweak, as sodium-native's `extension_tweak_ed25519_pk` computes it.
 * A holder of the secret derives the public key, and only the device the private one. Import it lazily: the curve is slow to load.
 */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToNumberLE } from '@noble/curves/utils.js';
import { sha512 } from '@noble/hashes/sha2.js';
import type { PeerKey } from '../../../shared/model.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { bytesOfHex, concatBytes } from '../../util/bytes.ts';
import type { Identity } from './identity.ts';

const { Point } = ed25519;

/** An Ed25519 key pair that has a scalar, but no seed. */
export interface TweakedKeyPair {
  /** In hex. */
  readonly publicKey: string;
  readonly scalar: Uint8Array;
}

/** What sodium calls the tweak's namespace. */
export function tweakNameOf(device: PeerKey, secret: Uint8Array): Uint8Array {
  return concatBytes(encodeUtf8('lockstep member\0'), bytesOfHex(device), secret);
}

function tweakOf(device: PeerKey, secret: Uint8Array): bigint {
  const hash = bytesToNumberLE(sha512(tweakNameOf(device, secret)));
  return Point.Fn.create(BigInt.asUintN(255, hash));
}

/** In hex. Null if the device's key is no point of the curve. */
export function memberKeyOf(device: PeerKey, secret: Uint8Array): string | null {
  const tweak = Point.BASE.multiply(tweakOf(device, secret));
  try {
    return Point.fromBytes(bytesOfHex(device)).add(tweak).toHex();
  } catch {
    return null;
  }
}

export function memberKeyPairOf(device: Identity, secret: Uint8Array): TweakedKeyPair {
  const { scalar: own } = ed25519.utils.getExtendedPublicKey(device.privateKey);
  const scalar = Point.Fn.add(own, tweakOf(device.publicKey, secret));
  return { publicKey: Point.BASE.multiply(scalar).toHex(), scalar: Point.Fn.toBytes(scalar) };
}
