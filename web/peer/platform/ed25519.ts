/**
 * Cofactorless Ed25519 verification, as in OpenSSL, on noble's curve arithmetic. noble's own `verify` multiplies by the cofactor, and so
 * accepts signatures that the other peers reject; WebCrypto agrees with them, but is asynchronous and missing on plain
 * http.
 */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, bytesToNumberLE, equalBytes } from '@noble/curves/utils.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { hasSmallOrder } from '../../../main/util/small-order.ts';
import { createMemo } from './memo.ts';

const { Point } = ed25519;
const POINT_BYTES = 32;

/** Cached, because a check takes milliseconds and the same signature is checked repeatedly, as when a pending record becomes final. */
const verifyMemo = createMemo<boolean>(1_000);

/** A key gets a table after this many checks. For a rare signer, it would cost more than it saves. */
const CHECKS_BEFORE_TABLE = 3;
/** The window of a key's table, bits. */
const TABLE_WINDOW = 4;

interface KnownKey {
  /** Null if the bytes are not on the curve. */
  readonly point: typeof Point.BASE | null;
  checks: number;
}

/** The keys of recent signers. A few authors have written most messages, and a table of a key's multiples saves all doublings. */
const keyMemo = createMemo<KnownKey>(64);

/** Accepts if neither A nor R has small order, S is reduced, and [S]B − [k]A encodes to the very bytes of R. */
export function verify(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  if (publicKey.length !== POINT_BYTES || signature.length !== 2 * POINT_BYTES) return false;
  if (hasSmallOrder(publicKey) || hasSmallOrder(signature)) return false;
  const r = signature.subarray(0, POINT_BYTES);
  const digest = sha512.create().update(r).update(publicKey).update(message).digest();
  // The digest covers the key and the message.
  const key = bytesToHex(digest) + bytesToHex(signature);
  return verifyMemo(key, () => satisfiesEquation(publicKey, digest, signature));
}

function satisfiesEquation(
  publicKey: Uint8Array,
  digest: Uint8Array,
  signature: Uint8Array,
): boolean {
  const r = signature.subarray(0, POINT_BYTES);
  const s = bytesToNumberLE(signature.subarray(POINT_BYTES));
  const key = keyMemo(bytesToHex(publicKey), () => ({ point: decodeKey(publicKey), checks: 0 }));
  if (key.point === null || s >= Point.Fn.ORDER) return false;
  if (key.checks++ === CHECKS_BEFORE_TABLE) key.point.precompute(TABLE_WINDOW);
  const k = bytesToNumberLE(digest) % Point.Fn.ORDER;
  return equalBytes(
    Point.BASE.multiplyUnsafe(s).subtract(key.point.multiplyUnsafe(k)).toBytes(),
    r,
  );
}

/** Like OpenSSL, takes non-canonical encodings. Null if the bytes are not on the curve. */
function decodeKey(bytes: Uint8Array): typeof Point.BASE | null {
  try {
    return Point.fromBytes(bytes, true);
  } catch {
    return null;
  }
}
