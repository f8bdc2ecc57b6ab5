/** The cryptographic primitives that a platform provides, imported as `#platform/crypto`. */

export interface SigningKey {
  /** Raw Ed25519 public key, 32 bytes. */
  readonly publicKey: Uint8Array;
  /** Returns 64 bytes. */
  readonly sign: (message: Uint8Array) => Uint8Array;
}

/** The cost parameters of RFC 7914, and the length of the result in bytes. */
export interface ScryptOptions {
  readonly N: number;
  readonly r: number;
  readonly p: number;
  readonly length: number;
}

/** An AEAD with a key and a nonce. The tag follows the ciphertext, and `output` may begin where the input does. */
export interface Aead {
  readonly encrypt: (plaintext: Uint8Array, output: Uint8Array) => Uint8Array;
  /** Throws if the tag is wrong, and then leaves `output` unchanged. */
  readonly decrypt: (sealed: Uint8Array, output: Uint8Array) => Uint8Array;
}

/** Synchronous wherever the protocol's hot path needs it. Results never share memory with anything else. */
export interface Crypto {
  /** Writes the digest into `into` if that is given, and returns it. */
  readonly sha256: (bytes: Uint8Array, into?: Uint8Array) => Uint8Array;
  /** For large inputs: it does not block the calling thread where the platform can avoid that. */
  readonly sha256Async: (bytes: Uint8Array) => Promise<Uint8Array>;
  readonly hmacSha256: (key: Uint8Array, bytes: Uint8Array) => Uint8Array;
  /** The native cipher, which is several times as fast as one in JavaScript. Browsers and Electron have none. */
  readonly chacha20poly1305: ((key: Uint8Array, nonce: Uint8Array) => Aead) | null;
  /** The Ed25519 key with this raw 32-byte seed. */
  readonly signingKey: (seed: Uint8Array) => SigningKey;
  /** Ed25519 by OpenSSL's rule (cofactorless). False for a malformed key or signature, and for a key or R of small order; never throws. */
  readonly verify: (publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean;
  /** The X25519 public key of a raw 32-byte private key. */
  readonly x25519PublicKey: (secret: Uint8Array) => Uint8Array;
  /** RFC 7748. Null for a malformed public key, and for one of low order, whose shared secret any eavesdropper knows. */
  readonly x25519SharedSecret: (secret: Uint8Array, publicKey: Uint8Array) => Uint8Array | null;
  /** Constant-time comparison. The lengths may differ, and are not kept secret. */
  readonly timingSafeEqual: (a: Uint8Array, b: Uint8Array) => boolean;
  /** Fills `bytes` from the system's CSPRNG, and returns it. */
  readonly randomFill: (bytes: Uint8Array) => Uint8Array;
  /** Uniform in `min <= n < max`. */
  readonly randomInt: (min: number, max: number) => number;
  readonly randomUuid: () => string;
  readonly scrypt: (password: string, salt: string, options: ScryptOptions) => Promise<Uint8Array>;
}

export declare const crypto: Crypto;
