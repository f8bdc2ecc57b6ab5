/**
 * Converts public keys between 64 lower-case hex digits in memory and 32 bytes in frames and on disk. As strings they
 * can be compared, used as map keys and printed directly.
 */

/** Length of an identity key in bytes (Ed25519). */
export const KEY_BYTES = 32;
export const SIGNATURE_BYTES = 64;

const TEXT_LENGTH = 2 * KEY_BYTES;

/** Value of a lower-case hex digit by character code, 255 for everything else. */
const DIGIT = new Uint8Array(128).fill(255);
for (let i = 0; i < 16; i++) DIGIT[i.toString(16).charCodeAt(0)] = i;

/** Character codes of the 16 digits. */
const CODE = Array.from('0123456789abcdef', (digit) => digit.charCodeAt(0));

/**
 * One-entry cache of the last key written. A few authors write most messages, and a copy takes an eighth of the time.
 */
const last = { text: '', bytes: new Uint8Array(KEY_BYTES) };

/** Writes the bytes of `text` at `at`. Returns false if it is not a valid key; the bytes written are then unspecified. */
export function writeKey(text: string, bytes: Uint8Array, at: number): boolean {
  if (text !== last.text) {
    last.text = '';
    if (!parseKey(text, last.bytes)) return false;
    last.text = text;
  }
  bytes.set(last.bytes, at);
  return true;
}

function parseKey(text: string, bytes: Uint8Array): boolean {
  if (text.length !== TEXT_LENGTH) return false;
  for (let i = 0; i < KEY_BYTES; i++) {
    const high = DIGIT[text.charCodeAt(2 * i)] ?? 255;
    const low = DIGIT[text.charCodeAt(2 * i + 1)] ?? 255;
    if ((high | low) > 15) return false;
    bytes[i] = (high << 4) | low;
  }
  return true;
}

/** The text of the 32 bytes at `at`, which must be there. */
export function readKey(bytes: Uint8Array, at: number): string {
  const codes: number[] = [];
  for (let i = 0; i < KEY_BYTES; i++) {
    const byte = bytes[at + i] as number;
    codes.push(CODE[byte >> 4] as number, CODE[byte & 15] as number);
  }
  // One call: a concatenated string would be flattened later, at a higher cost.
  return String.fromCharCode(...codes);
}
