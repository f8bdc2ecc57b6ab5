/**
 * Seals and opens envelopes. The content is encrypted with a random key (NaCl `crypto_secretbox`), and that key is boxed for each recipient
 * (NaCl `crypto_box`). There is no group key, so a removed member is simply left out.
 *
 *     version 1 · sender's X25519 key 32 · nonce 24 · count 1 · box 48 … · secretbox of (length 4 · content · padding)
 *
 * In an old envelope that waits on a relay, a box may use the nonce with its last bit flipped.
 */
import { crypto } from '#platform/crypto';
import { isLowOrderKey } from '../../../shared/mailbox/low-order-keys.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { assert } from '../../../shared/util/assert.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { bytesOfHex, concatBytes } from '../../util/bytes.ts';
import { yieldToEventLoop } from '../../util/clock.ts';
import { secureRandomBytes } from '../keys/identity.ts';
import { EVENT_BYTES_MAX } from '../network/nostr-relays.ts';
import type { MailIdentity } from './mail-identity.ts';
import { hsalsa, secretbox } from '@noble/ciphers/salsa.js';

const VERSION = 1;
const NONCE_BYTES = 24;
const TAG_BYTES = 16;
const BOX_BYTES = KEY_BYTES + TAG_BYTES;
const FIXED_BYTES = 1 + KEY_BYTES + NONCE_BYTES + 1 + TAG_BYTES + 4;
/** Envelopes are padded to a power of two, by default of at least this size, to hide the length of a text. */
const SMALLEST_BYTES = 2 * 1024;
/** The most keys to cache. It exceeds any group's devices, so only a flood of strangers' keys clears the cache. */
const SHARED_KEYS_MAX = 1_024;
const SIGMA = uint32sOf(encodeUtf8('expand 32-byte k'));

/** The room for content in an envelope of at most `size` bytes. */
export function envelopeCapacity(recipients: number, size = EVENT_BYTES_MAX): number {
  return size - FIXED_BYTES - recipients * BOX_BYTES;
}

/** The padding of an envelope with this much content. So much more content leaves its size as it is. */
export function paddingOf(
  contentBytes: number,
  recipients: number,
  smallest = SMALLEST_BYTES,
): number {
  let size = smallest;
  while (envelopeCapacity(recipients, size) < contentBytes) size *= 2;
  return envelopeCapacity(recipients, size) - contentBytes;
}

function uint32sOf(bytes: Uint8Array): Uint32Array {
  return new Uint32Array(Uint8Array.from(bytes).buffer);
}

function boxKeyOf(sharedSecret: Uint8Array): Uint8Array {
  const words = new Uint32Array(KEY_BYTES / 4);
  hsalsa(SIGMA, uint32sOf(sharedSecret), new Uint32Array(4), words);
  return new Uint8Array(words.buffer);
}

function flippedNonce(nonce: Uint8Array): Uint8Array {
  return nonce.map((byte, index) => (index === NONCE_BYTES - 1 ? byte ^ 1 : byte));
}

export interface SealOptions {
  /** The least size of the envelope, bytes. */
  readonly smallest?: number;
}

export interface OpenedEnvelope {
  /** The sender's X25519 key, hex. Only its holder can have boxed the key. */
  readonly box: string;
  /** The recipient's key that has opened it. */
  readonly openedWith: string;
  readonly content: Uint8Array;
}

/** The sender's X25519 key, hex; null if this is no envelope. */
export function senderBoxOf(envelope: Uint8Array): string | null {
  const r = new ByteReader(envelope);
  const [version, box] = [r.u8(), r.key()];
  return r.error === null && version === VERSION ? box : null;
}

/** Seals and opens with one device's X25519 key. */
export class Sealer {
  readonly #ownKeys: Pick<MailIdentity, 'box' | 'boxSecret'>;
  readonly #sharedKeyCache = new Map<string, Uint8Array | null>();
  /** The position of the last box that opened. Senders list the recipients in one order, so the next is nearby. */
  #lastPosition = 0;

  constructor(own: Pick<MailIdentity, 'box' | 'boxSecret'>) {
    this.#ownKeys = own;
  }

  /** `crypto_box_beforenm`. Null for a key of low order. */
  #sharedKey(box: string): Uint8Array | null {
    const cached = this.#sharedKeyCache.get(box);
    if (cached !== undefined) return cached;
    const secret = crypto.x25519SharedSecret(this.#ownKeys.boxSecret, bytesOfHex(box));
    const key = secret && boxKeyOf(secret);
    if (this.#sharedKeyCache.size >= SHARED_KEYS_MAX) this.#sharedKeyCache.clear();
    this.#sharedKeyCache.set(box, key);
    return key;
  }

  /** Computes the missing shared keys, each in a task of its own: in a browser one takes milliseconds, and a group may have 150 devices. */
  async prepare(recipients: readonly string[]): Promise<void> {
    for (const box of recipients.filter((one) => !this.#sharedKeyCache.has(one))) {
      await yieldToEventLoop();
      this.#sharedKey(box);
    }
  }

  /** `content` must fit {@link envelopeCapacity}. Recipients with a key of low order are left out. */
  seal(
    content: Uint8Array,
    recipients: readonly string[],
    { smallest = SMALLEST_BYTES }: SealOptions = {},
  ): Uint8Array {
    const shared = recipients.map((box) => this.#sharedKey(box)).filter((key) => key !== null);
    assert(content.length <= envelopeCapacity(shared.length), 'the content fits an envelope');
    const padding = paddingOf(content.length, shared.length, smallest);
    const padded = new Uint8Array(4 + content.length + padding);
    new DataView(padded.buffer).setUint32(0, content.length);
    padded.set(content, 4);
    const key = secureRandomBytes(KEY_BYTES);
    const nonce = secureRandomBytes(NONCE_BYTES);
    const w = new ByteWriter();
    w.u8(VERSION);
    w.key(this.#ownKeys.box);
    w.bytes(nonce);
    w.u8(shared.length);
    for (const secret of shared) w.bytes(secretbox(secret, nonce).seal(key));
    w.bytes(secretbox(key, nonce).seal(padded));
    return w.take();
  }

  /** `others` have further keys of this device. `not-for-us`: well-formed, but without a box for any of them. */
  open(
    envelope: Uint8Array,
    others: readonly Sealer[] = [],
  ): Result<OpenedEnvelope, 'malformed' | 'not-for-us'> {
    const box = senderBoxOf(envelope);
    const r = new ByteReader(envelope.subarray(1 + KEY_BYTES));
    const nonce = r.bytes(NONCE_BYTES);
    const boxes = Array.from({ length: r.count(r.u8(), BOX_BYTES) }, () => r.bytes(BOX_BYTES));
    if (box === null || r.error !== null || isLowOrderKey(box)) return err('malformed');
    const distanceOf = (position: number): number => Math.abs(position - this.#lastPosition);
    const nearestFirst = [...boxes.entries()].sort(([a], [b]) => distanceOf(a) - distanceOf(b));
    const attempts = [
      { boxNonce: nonce, sealers: [...others, this] },
      { boxNonce: flippedNonce(nonce), sealers: [this] },
    ];
    for (const { boxNonce, sealers } of attempts)
      for (const [position, boxedKey] of nearestFirst)
        for (const sealer of sealers) {
          const shared = sealer.#sharedKey(box);
          const key = shared && openSecretbox(shared, boxNonce, boxedKey);
          if (key === null) continue;
          this.#lastPosition = position;
          const content = unpadded(openSecretbox(key, nonce, r.bytes(r.remaining)));
          return content ? ok({ box, openedWith: sealer.#ownKeys.box, content }) : err('malformed');
        }
    return err('not-for-us');
  }
}

function unpadded(plaintext: Uint8Array | null): Uint8Array | null {
  if (plaintext === null) return null;
  const r = new ByteReader(plaintext);
  const content = r.bytes(r.u32());
  return r.error === null ? content : null;
}

function openSecretbox(key: Uint8Array, nonce: Uint8Array, sealed: Uint8Array): Uint8Array | null {
  try {
    return secretbox(key, nonce).open(sealed);
  } catch {
    return null;
  }
}

/** Symmetric encryption with a shared key: a random nonce, followed by the `crypto_secretbox` of the content. */
export function sealWithKey(key: Uint8Array, content: Uint8Array): Uint8Array {
  const nonce = secureRandomBytes(NONCE_BYTES);
  return concatBytes(nonce, secretbox(key, nonce).seal(content));
}

export function openWithKey(key: Uint8Array, sealed: Uint8Array): Uint8Array | null {
  return openSecretbox(key, sealed.subarray(0, NONCE_BYTES), sealed.subarray(NONCE_BYTES));
}
