/** Message encryption (RFC 8291) and VAPID (RFC 8292). Both throw on a key that is not on the curve. */
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import type { PushTarget } from '../../../shared/push/subscription.ts';
import { base64UrlOf, bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { concatBytes } from '../../util/bytes.ts';
import { gcm } from '@noble/ciphers/aes.js';
import { p256 } from '@noble/curves/nist.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { randomBytes } from '@noble/hashes/utils.js';

/** The record size of 4,096 as a uint32, and the length of the sender's key. */
const LENGTHS = Uint8Array.of(0, 0, 16, 0, 65);
const LAST_RECORD = Uint8Array.of(2);

/** Encrypts a payload for a subscription. Only the test with the RFC's vector passes `ephemeralKey` and `salt`. */
export function encryptPush(
  { auth, p256dh }: Pick<PushTarget, 'auth' | 'p256dh'>,
  payload: Uint8Array,
  ephemeralKey: Uint8Array = p256.utils.randomSecretKey(),
  salt: Uint8Array = randomBytes(16),
): Uint8Array {
  const receiver = bytesOfBase64Url(p256dh);
  const sender = p256.getPublicKey(ephemeralKey, false);
  const sharedX = p256.getSharedSecret(ephemeralKey, receiver).subarray(1);
  const info = concatBytes(encodeUtf8('WebPush: info\0'), receiver, sender);
  const secret = hkdf(sha256, sharedX, bytesOfBase64Url(auth), info, 32);
  const key = hkdf(sha256, secret, salt, encodeUtf8('Content-Encoding: aes128gcm\0'), 16);
  const nonce = hkdf(sha256, secret, salt, encodeUtf8('Content-Encoding: nonce\0'), 12);
  const record = gcm(key, nonce).encrypt(concatBytes(payload, LAST_RECORD));
  return concatBytes(salt, LENGTHS, sender, record);
}

export interface VapidClaims {
  /** The push service's origin. */
  readonly aud: string;
  /** Seconds since 1970. */
  readonly exp: number;
  /** The sender's contact. */
  readonly sub: string;
}

/** The value of the Authorization header. Equal arguments give an equal token (RFC 6979). */
export function vapidAuthorization(vapidKey: string, claims: VapidClaims): string {
  const key = bytesOfBase64Url(vapidKey);
  const signed = [{ typ: 'JWT', alg: 'ES256' }, claims]
    .map((part) => base64UrlOf(encodeUtf8(JSON.stringify(part))))
    .join('.');
  const signature = base64UrlOf(p256.sign(encodeUtf8(signed), key, { extraEntropy: false }));
  return `vapid t=${signed}.${signature}, k=${base64UrlOf(p256.getPublicKey(key, false))}`;
}
