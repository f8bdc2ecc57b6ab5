/**
 * A device has another key in each group, and one more, whose public half is its id. With that one it signs which key is
 * its own in a group. So no other device, and no group that a thief has made up, can pass off a key as this device.
 */
import type { DeviceId } from '../../../../shared/ipc/devices.ts';
import type { PeerKey } from '../../../../shared/model.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { base64UrlOf, bytesOfBase64Url, bytesOfHex, concatBytes, hexOf } from '../../bytes.ts';
import { createIdentity, identityFromPrivateKey, verifySignature } from '../../keys/identity.ts';
import type { DeviceClaim } from './device-note.ts';

/** `secret` is the Ed25519 private key, hex. */
export interface DeviceKey {
  readonly id: DeviceId;
  readonly secret: string;
}

export function createDeviceKey(): DeviceKey {
  const { privateKey, publicKey } = createIdentity();
  return { id: publicKey, secret: hexOf(privateKey) };
}

/** `group` is `GroupRecord.group`. */
function signedBytes(group: string, key: PeerKey): Uint8Array {
  return concatBytes(encodeUtf8('lockstep device key\0'), bytesOfHex(key + group));
}

export function signClaim(secret: string, group: string, key: PeerKey): DeviceClaim {
  const { publicKey, sign } = identityFromPrivateKey(bytesOfHex(secret));
  return { id: publicKey, proof: base64UrlOf(sign(signedBytes(group, key))) };
}

export function isProven({ id, proof }: DeviceClaim, group: string, key: PeerKey): boolean {
  return verifySignature(id, signedBytes(group, key), bytesOfBase64Url(proof));
}
