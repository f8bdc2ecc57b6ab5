/**
 * Besides its key in each group, a device has a device key, whose public half is its id. It signs a proof of each of
 * its group keys, so that neither another device nor a group forged by a thief can impersonate it. There are two such
 * keys: that of the installation id, for the user's own devices, and that of the device id, for all members (../people/).
 */
import type { PeerKey } from '../../../shared/model.ts';
import { deviceProofSignedBytes } from '../../../shared/record/device-proof.ts';
import { base64UrlOf, bytesOfBase64Url } from '../../../shared/util/base64.ts';
import {
  createIdentity,
  identityFromPrivateKey,
  verifySignature,
} from '../../peer/keys/identity.ts';
import { bytesOfHex, hexOf } from '../../util/bytes.ts';
import type { DeviceProof } from './device-note.ts';

/** `secret` is the Ed25519 private key, hex. */
export interface DeviceKey {
  readonly id: string;
  readonly secret: string;
}

export function createDeviceKey(): DeviceKey {
  const { privateKey, publicKey } = createIdentity();
  return { id: publicKey, secret: hexOf(privateKey) };
}

/** `origin` is `GroupSettings.origin`. */
function signedBytes(origin: string, key: PeerKey): Uint8Array {
  return deviceProofSignedBytes(bytesOfHex(origin), key);
}

export function signDeviceProof(secret: string, origin: string, key: PeerKey): DeviceProof {
  const { publicKey, sign } = identityFromPrivateKey(bytesOfHex(secret));
  return { id: publicKey, proof: base64UrlOf(sign(signedBytes(origin, key))) };
}

export function isValidDeviceProof(
  { id, proof }: DeviceProof,
  origin: string,
  key: PeerKey,
): boolean {
  return verifySignature(id, signedBytes(origin, key), bytesOfBase64Url(proof));
}
