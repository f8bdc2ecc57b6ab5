/**
 * Join codes, short enough to read out over the phone: 13 letters and digits, 65 bits, valid for one person and a few
 * minutes. Both sides derive the same keys from the code with scrypt, so each proves that it knows the code without
 * revealing it.
 */
import { crypto } from '#platform/crypto';
import { asciiDigits } from '../../../shared/util/digits.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';

/** Crockford's base32, which has no letters that are mistaken for digits or for each other. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const CODE_LENGTH = 13;

/** A code without its dashes. */
const CODE = new RegExp(`^[${ALPHABET}]{${CODE_LENGTH}}$`);

/** Corrections of common misreadings. */
const MISREAD: Readonly<Record<string, string>> = { O: '0', I: '1', L: '1', U: 'V' };

/** Each guess costs 60 ms and 32 MB, which with 65 bits rules out brute force. */
export const SCRYPT_EFFORT = { N: 2 ** 15, r: 8, p: 1, length: 2 * KEY_BYTES };

export interface JoinCodeKeys {
  /** The KNOCK key, in place of a group id. */
  readonly knock: Uint8Array;
  /** The invite's private key. */
  readonly privateKey: Uint8Array;
}

/** A new code: `K7QF-M2XA-9RTBC`. */
export function createJoinCode(): string {
  const chars = Array.from(
    { length: CODE_LENGTH },
    () => ALPHABET[crypto.randomInt(0, ALPHABET.length)],
  );
  return [chars.slice(0, 4), chars.slice(4, 8), chars.slice(8)]
    .map((part) => part.join(''))
    .join('-');
}

/** Normalises a typed code; null if it is invalid. */
export function parseJoinCode(text: string): string | null {
  const chars = asciiDigits(text)
    .normalize('NFKC')
    .toUpperCase()
    .replaceAll(/[\s\p{Pd}\p{Cf}]/gu, '');
  const code = chars.replaceAll(/[OILU]/g, (char) => MISREAD[char] ?? char);
  return CODE.test(code) ? code : null;
}

/** `code` must be normalised by {@link parseJoinCode}. */
export async function deriveJoinCodeKeys(code: string): Promise<JoinCodeKeys> {
  const keys = await crypto.scrypt(code, 'lockstep code', SCRYPT_EFFORT);
  return { knock: keys.slice(0, KEY_BYTES), privateKey: keys.slice(KEY_BYTES) };
}
