/**
 * The note that extends a recovery file to a group that the user joined after making the file. The author of a note can decrypt it
 * again, and so could the thief of that device. So the content is encrypted a second time, with an ephemeral key.
 */
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { secureRandomBytes } from '../../peer/keys/identity.ts';
import { Sealer } from '../../peer/sealing/envelope.ts';
import { x25519PublicKeyOf } from '../../peer/sealing/note-sealer.ts';
import { decodeNote, encodeNote } from '../common/note-format.ts';
import { type RecoveryEntry, recoveryEntry } from './recovery-file.ts';

/** The minimum padded size of the sealed content. The enclosing note is padded as well. */
const PADDED_BYTES_MIN = 384;

function sealerOf(boxSecret: Uint8Array): Sealer {
  return new Sealer({ box: x25519PublicKeyOf(boxSecret), boxSecret });
}

/** `box` is the file's X25519 public key, hex. */
export function sealRecoveryNote(entry: RecoveryEntry, box: string): Uint8Array {
  const ephemeral = sealerOf(secureRandomBytes(KEY_BYTES));
  return ephemeral.seal(encodeNote(entry), [box], { smallest: PADDED_BYTES_MIN });
}

/** Null if it is malformed, or for another file. */
export function openRecoveryNote(content: Uint8Array, secret: Uint8Array): RecoveryEntry | null {
  const opened = sealerOf(secret).open(content);
  return opened.ok ? decodeNote(recoveryEntry, opened.value.content) : null;
}
