/**
 * Codes for joining by address that one can read out over the phone: 13 letters and digits, 65 bits. They are for one
 * person and a few minutes. Both ends make the same keys of the code, so each proves that it knows the code and says
 * nothing about it.
 */
import { crypto } from '#platform/crypto';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';

/** Crockford's alphabet: without letters that are mistaken for digits, or for each other. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const CODE_LENGTH = 13;

/** What a code looks like without its dashes. */
const CODE = new RegExp(`^[${ALPHABET}]{${CODE_LENGTH}}$`);

/** What somebody who reads or hears it badly may write instead. */
const MISREAD: Readonly<Record<string, string>> = { O: '0', I: '1', L: '1', U: 'V' };

/** Work for each guess: 60 ms and 32 MB. With 65 bits nobody gets through the codes that there are. */
const EFFORT = { N: 2 ** 15, r: 8, p: 1, length: 2 * KEY_BYTES };

/** What both ends make of a code. */
export interface CodeKeys {
  /** Opens the door, as the id of a group does. */
  readonly knock: Uint8Array;
  /** The private half of the invite. */
  readonly privateKey: Uint8Array;
}

/** A new code: `K7QF-M2XA-9RTBC`. */
export function createCode(): string {
  const signs = Array.from(
    { length: CODE_LENGTH },
    () => ALPHABET[crypto.randomInt(0, ALPHABET.length)],
  );
  return [signs.slice(0, 4), signs.slice(4, 8), signs.slice(8)].map((s) => s.join('')).join('-');
}

/** A code as somebody has typed it, in its one form; null for what is none. */
export function parseCode(text: string): string | null {
  const signs = text.toUpperCase().replaceAll(/[\s-]/g, '');
  const code = signs.replaceAll(/[OILU]/g, (sign) => MISREAD[sign] ?? sign);
  return CODE.test(code) ? code : null;
}

/** The keys of a code in the form of {@link parseCode}. */
export async function keysOfCode(code: string): Promise<CodeKeys> {
  const keys = await crypto.scrypt(code, 'lockstep code', EFFORT);
  return { knock: keys.slice(0, KEY_BYTES), privateKey: keys.slice(KEY_BYTES) };
}
