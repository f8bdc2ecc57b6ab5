/**
 * Encrypts and decrypts the content of NOTE records. That content is a mailbox envelope (main/peer/sealing/envelope.ts) around
 * one channel byte and the note's bytes. It uses the devices' Ed25519 keys, converted to X25519 as by libsodium's
 * `crypto_sign_ed25519_pk_to_curve25519`. So a recipient need not publish an encryption key, and the record does not name its
 * recipients.
 */
import { crypto } from '#platform/crypto';
import type { PeerKey } from '../../../shared/model.ts';
import { bytesOfHex, concatBytes, hexOf } from '../../util/bytes.ts';
import type { Identity } from '../keys/identity.ts';
import { Sealer } from './envelope.ts';
import { ed25519 } from '@noble/curves/ed25519.js';

/** Every member stores a note permanently, so it gets less padding than mail. */
const SMALLEST_BYTES = 256;

export interface OpenedNote {
  readonly channel: number;
  readonly content: Uint8Array;
}

/** The X25519 public key of a private one, hex. */
export function x25519PublicKeyOf(secret: Uint8Array): string {
  return hexOf(crypto.x25519PublicKey(secret));
}

export class NoteSealer {
  readonly #sealer: Sealer;
  readonly #x25519Keys = new Map<PeerKey, string | null>();

  /** `secret` is an X25519 private key. */
  constructor(secret: Uint8Array) {
    this.#sealer = new Sealer({ box: x25519PublicKeyOf(secret), boxSecret: secret });
  }

  static of({ privateKey }: Identity): NoteSealer {
    return new NoteSealer(ed25519.utils.toMontgomerySecret(privateKey));
  }

  /** `to` are Ed25519 device keys, and `boxes` further X25519 public keys. Keys that are not on the curve, or of low order, are skipped. */
  seal(note: OpenedNote, to: readonly PeerKey[], boxes: readonly string[]): Uint8Array {
    const recipients = new Set([...to.flatMap((key) => this.#x25519KeyOf(key) ?? []), ...boxes]);
    const plain = concatBytes(Uint8Array.of(note.channel), note.content);
    return this.#sealer.seal(plain, [...recipients], { smallest: SMALLEST_BYTES });
  }

  /** Null unless `author` has sealed it for this key: a member cannot pass off another's note as its own. */
  open(author: PeerKey, sealed: Uint8Array): OpenedNote | null {
    const opened = this.#sealer.open(sealed);
    if (!opened.ok || opened.value.box !== this.#x25519KeyOf(author)) return null;
    const [channel] = opened.value.content;
    return channel === undefined ? null : { channel, content: opened.value.content.slice(1) };
  }

  #x25519KeyOf(key: PeerKey): string | null {
    let box = this.#x25519Keys.get(key);
    if (box === undefined) {
      try {
        box = hexOf(ed25519.utils.toMontgomery(bytesOfHex(key)));
      } catch {
        // The library refuses bytes that are no point of the curve.
        box = null;
      }
      this.#x25519Keys.set(key, box);
    }
    return box;
  }
}
