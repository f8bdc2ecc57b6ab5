/**
 * `Noise_NN_25519_ChaChaPoly_SHA256`, revision 34 of https://noiseprotocol.org/noise.html, with the specification's names.
 * NN is anonymous, like the peers' TLS: connection/handshake.ts authenticates them by signing the handshake hash.
 *
 *     -> e
 *     <- e, ee
 */
import { crypto } from '#platform/crypto';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { concatBytes } from '../../../util/bytes.ts';
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';

/** Exactly 32 bytes long, so Noise uses it unhashed as the initial `h`. */
const PROTOCOL_NAME = encodeUtf8('Noise_NN_25519_ChaChaPoly_SHA256');
const KEY_BYTES = 32;
const EMPTY = new Uint8Array(0);

/** The key and the nonce of one direction. */
export class CipherState {
  readonly #key: Uint8Array;
  #nonce = 0n;

  constructor(key: Uint8Array) {
    this.#key = key;
  }

  encrypt(plaintext: Uint8Array, associated: Uint8Array = EMPTY): Uint8Array {
    return chacha20poly1305(this.#key, this.#nextNonce(), associated).encrypt(plaintext);
  }

  /** Null if the message is not authentic; the session must end then. */
  decrypt(ciphertext: Uint8Array, associated: Uint8Array = EMPTY): Uint8Array | null {
    try {
      return chacha20poly1305(this.#key, this.#nextNonce(), associated).decrypt(ciphertext);
    } catch {
      return null;
    }
  }

  #nextNonce(): Uint8Array {
    const nonce = new Uint8Array(12);
    new DataView(nonce.buffer).setBigUint64(4, this.#nonce++, true);
    return nonce;
  }
}

export type NoiseRole = 'initiator' | 'responder';

export interface NoiseSession {
  readonly sending: CipherState;
  readonly receiving: CipherState;
  readonly handshakeHash: Uint8Array;
}

/** The initiator writes and then reads, the responder reads and then writes. Both call `split` last. */
export class HandshakeState {
  readonly #role: NoiseRole;
  readonly #ephemeral: Uint8Array;
  #chainingKey: Uint8Array = PROTOCOL_NAME;
  #hash: Uint8Array = PROTOCOL_NAME;
  #cipher: CipherState | null = null;
  #sharedSecret: Uint8Array = EMPTY;

  /** Only test vectors pass `ephemeral`. */
  constructor(
    role: NoiseRole,
    prologue: Uint8Array,
    ephemeral = crypto.randomFill(new Uint8Array(KEY_BYTES)),
  ) {
    this.#role = role;
    this.#ephemeral = ephemeral;
    this.#mixHash(prologue);
  }

  writeMessage(payload: Uint8Array = EMPTY): Uint8Array {
    const publicKey = crypto.x25519PublicKey(this.#ephemeral);
    this.#mixHash(publicKey);
    if (this.#role === 'responder') this.#mixKey(this.#sharedSecret);
    const ciphertext = this.#cipher?.encrypt(payload, this.#hash) ?? payload;
    this.#mixHash(ciphertext);
    return concatBytes(publicKey, ciphertext);
  }

  /** Returns the payload; null if the message is malformed or not authentic. */
  readMessage(message: Uint8Array): Uint8Array | null {
    const publicKey = message.subarray(0, KEY_BYTES);
    const ciphertext = message.subarray(KEY_BYTES);
    const sharedSecret = crypto.x25519SharedSecret(this.#ephemeral, publicKey);
    if (sharedSecret === null) return null;
    this.#sharedSecret = sharedSecret;
    this.#mixHash(publicKey);
    if (this.#role === 'initiator') this.#mixKey(this.#sharedSecret);
    const payload =
      this.#cipher === null ? ciphertext : this.#cipher.decrypt(ciphertext, this.#hash);
    this.#mixHash(ciphertext);
    return payload;
  }

  split(): NoiseSession {
    const [first, second] = hkdf(this.#chainingKey, EMPTY);
    const isInitiator = this.#role === 'initiator';
    return {
      sending: new CipherState(isInitiator ? first : second),
      receiving: new CipherState(isInitiator ? second : first),
      handshakeHash: this.#hash,
    };
  }

  #mixHash(bytes: Uint8Array): void {
    this.#hash = crypto.sha256(concatBytes(this.#hash, bytes));
  }

  #mixKey(material: Uint8Array): void {
    const [chainingKey, key] = hkdf(this.#chainingKey, material);
    this.#chainingKey = chainingKey;
    this.#cipher = new CipherState(key);
  }
}

function hkdf(chainingKey: Uint8Array, material: Uint8Array): readonly [Uint8Array, Uint8Array] {
  const key = crypto.hmacSha256(chainingKey, material);
  const first = crypto.hmacSha256(key, Uint8Array.of(1));
  return [first, crypto.hmacSha256(key, concatBytes(first, Uint8Array.of(2)))];
}
