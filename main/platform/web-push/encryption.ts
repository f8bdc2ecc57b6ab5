/** Message encryption (RFC 8291) and VAPID (RFC 8292). Both throw on a key that is not on the curve. */
import {
  createCipheriv,
  createECDH,
  createPrivateKey,
  hkdfSync,
  randomBytes,
  sign,
} from 'node:crypto';
import type { PushTarget } from '../../../shared/push/subscription.ts';

const CURVE = 'prime256v1';
const RECORD_BYTES = 4_096;
const LAST_RECORD = Uint8Array.of(2);
/** Half of what push services allow, which leaves room for a wrong clock. */
const TOKEN_SECONDS = 12 * 3_600;

function hkdf(secret: Buffer, salt: Buffer, info: Buffer | string, length: number): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, salt, info, length));
}

/** `fixed` replaces the random values, for the RFC's test vector. */
export function encryptPush(
  { auth, p256dh }: Pick<PushTarget, 'auth' | 'p256dh'>,
  payload: Uint8Array,
  fixed?: { readonly privateKey: Buffer; readonly salt: Buffer },
): Buffer {
  const ephemeral = createECDH(CURVE);
  if (fixed === undefined) ephemeral.generateKeys();
  else ephemeral.setPrivateKey(fixed.privateKey);
  const salt = fixed?.salt ?? randomBytes(16);
  const [receiver, sender] = [Buffer.from(p256dh, 'base64url'), ephemeral.getPublicKey()];
  const info = Buffer.concat([Buffer.from('WebPush: info\0'), receiver, sender]);
  const secret = hkdf(ephemeral.computeSecret(receiver), Buffer.from(auth, 'base64url'), info, 32);
  const cipher = createCipheriv(
    'aes-128-gcm',
    hkdf(secret, salt, 'Content-Encoding: aes128gcm\0', 16),
    hkdf(secret, salt, 'Content-Encoding: nonce\0', 12),
  );
  const lengths = Buffer.alloc(5);
  lengths.writeUInt32BE(RECORD_BYTES);
  lengths.writeUInt8(sender.length, 4);
  const record = [cipher.update(payload), cipher.update(LAST_RECORD), cipher.final()];
  return Buffer.concat([salt, lengths, sender, ...record, cipher.getAuthTag()]);
}

/** The value of the Authorization header. */
export function vapidAuthorization(vapidKey: string, audience: string, subject: string): string {
  const pair = createECDH(CURVE);
  pair.setPrivateKey(vapidKey, 'base64url');
  const point = pair.getPublicKey();
  const [x, y] = [point.toString('base64url', 1, 33), point.toString('base64url', 33)];
  const jwk = { kty: 'EC', crv: 'P-256', d: vapidKey, x, y };
  const claims = {
    aud: audience,
    exp: Math.floor(Date.now() / 1_000) + TOKEN_SECONDS,
    sub: subject,
  };
  const signed = [{ typ: 'JWT', alg: 'ES256' }, claims]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  const key = createPrivateKey({ format: 'jwk', key: jwk });
  const signature = sign('sha256', Buffer.from(signed), { key, dsaEncoding: 'ieee-p1363' });
  return `vapid t=${signed}.${signature.toString('base64url')}, k=${point.toString('base64url')}`;
}
