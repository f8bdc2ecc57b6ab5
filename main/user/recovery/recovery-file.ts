/**
 * The recovery file: a device link for each group, and an X25519 key that decrypts the notes about groups joined later. It contains no
 * device's private key, so it can never be used to vote. It is encrypted with a key that scrypt derives from a six-word passphrase (66
 * bits).
 *
 * It is a text file with one block of base64, which survives mail programs and editors. The block's layout, with sizes in bytes:
 *
 *     version 1 · salt 16 · nonce 24 · secretbox of JSON · first 4 bytes of the SHA-256 of all that
 */
import { crypto } from '#platform/crypto';
import { RECOVERY_GROUPS_MAX } from '../../../shared/ipc/recovery.ts';
import { integer, key } from '../../../shared/ipc/schemas.ts';
import { TIME_MAX } from '../../../shared/model.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { base64Of, bytesOfBase64, latin1Of } from '../../../shared/util/base64.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { secureRandomBytes, sha256 } from '../../peer/keys/identity.ts';
import { parseDeviceLink } from '../../peer/keys/invite.ts';
import { SCRYPT_EFFORT } from '../../peer/keys/join-code.ts';
import { openWithKey, sealWithKey } from '../../peer/sealing/envelope.ts';
import { hasDhtAddress } from '../../util/addresses.ts';
import { concatBytes, hexOf } from '../../util/bytes.ts';
import { decodeNote } from '../common/note-format.ts';
import { wordlist } from '@scure/bip39/wordlists/english.js';
import * as v from 'valibot';

export const RECOVERY_WORDS = 6;
const VERSION = 1;
const SALT_BYTES = 16;
const CHECKSUM_BYTES = 4;
const LABEL = 'LOCKSTEP RECOVERY FILE';
const [BEGIN, END] = ['BEGIN', 'END'].map(
  (word) => new RegExp([word, ...LABEL.split(' ')].join('[^a-z]{1,8}'), 'i'),
) as [RegExp, RegExp];

export const recoveryEntry = v.object({
  /** The group's id before any fork, hex. */
  group: v.pipe(v.string(), v.regex(/^[\da-f]{32}$/)),
  title: v.string(),
  /** The user's name in the group. */
  name: v.string(),
  /** A device link with a recovery invite. */
  link: v.string(),
  /** See `GroupOffer.offeredBy`. */
  offeredBy: v.optional(v.array(key)),
  /** When the user chose to stay out, if they did so when the entry was made. */
  stayedOutAt: v.optional(integer(1, TIME_MAX)),
});

const contentSchema = v.object({
  madeAt: v.pipe(v.number(), v.minValue(0), v.maxValue(TIME_MAX)),
  /** The X25519 private key, hex. */
  secret: key,
  groups: v.pipe(v.array(recoveryEntry), v.maxLength(RECOVERY_GROUPS_MAX)),
});

export type RecoveryEntry = v.InferOutput<typeof recoveryEntry>;
export type RecoveryContent = v.InferOutput<typeof contentSchema>;

export type RecoveryProblem =
  | { readonly kind: 'no-file' | 'damaged' | 'newer' | 'wrong-words' }
  | WordsProblem;

export type WordsProblem =
  | { readonly kind: 'word-count'; readonly count: number }
  | { readonly kind: 'unknown-word'; readonly word: string };

/** Whether the group worked from anywhere when the entry was made, and the user took part in that. */
export function leadsToInternet({ link, stayedOutAt }: RecoveryEntry): boolean {
  const parsed = parseDeviceLink(link);
  if (!parsed.ok || stayedOutAt !== undefined) return false;
  return parsed.value.relays !== undefined || parsed.value.seeds.some(hasDhtAddress);
}

export function createRecoveryWords(): readonly string[] {
  const draw = (): string => wordlist[crypto.randomInt(0, wordlist.length)] as string;
  return Array.from({ length: RECOVERY_WORDS }, draw);
}

/** Case, numbering and separators do not matter. */
export function parseRecoveryWords(typed: string): Result<readonly string[], WordsProblem> {
  const words =
    typed
      .normalize('NFKC')
      .toLowerCase()
      .match(/\p{L}+/gu) ?? [];
  const word = words.find((typedWord) => !wordlist.includes(typedWord));
  if (word !== undefined) return err({ kind: 'unknown-word', word });
  return words.length === RECOVERY_WORDS
    ? ok(words)
    : err({ kind: 'word-count', count: words.length });
}

export function deriveKey(words: readonly string[], salt: Uint8Array): Promise<Uint8Array> {
  const parameters = { ...SCRYPT_EFFORT, length: KEY_BYTES };
  return crypto.scrypt(words.join(' '), `lockstep recovery ${hexOf(salt)}`, parameters);
}

/** `heading` says in the user's language what the file is for. */
export async function sealRecoveryFile(
  content: RecoveryContent,
  words: readonly string[],
  heading: string,
): Promise<string> {
  const salt = secureRandomBytes(SALT_BYTES);
  const sealed = sealWithKey(await deriveKey(words, salt), encodeUtf8(JSON.stringify(content)));
  const body = concatBytes(Uint8Array.of(VERSION), salt, sealed);
  const base64 = base64Of(concatBytes(body, sha256(body).subarray(0, CHECKSUM_BYTES)));
  const lines = base64.match(/.{1,64}/g) ?? [];
  return [heading, '', `-----BEGIN ${LABEL}-----`, ...lines, `-----END ${LABEL}-----`, ''].join(
    '\n',
  );
}

/** Extracts the encrypted part of a file. This needs no passphrase, so a wrong or damaged file is reported as such. */
export function readRecoveryFile(file: Uint8Array): Result<Uint8Array, RecoveryProblem> {
  // The block is ASCII, so dropping the zeros decodes UTF-16 as well.
  const text = latin1Of(file.filter((byte) => byte !== 0));
  const [, rest] = text.split(BEGIN, 2);
  if (rest === undefined) return err({ kind: END.test(text) ? 'damaged' : 'no-file' });
  const [block = ''] = rest.split(END, 1);
  const base64 = block.replaceAll(/[^A-Za-z\d+/]/g, '');
  if (base64.length % 4 === 1) return err({ kind: 'damaged' });
  const bytes = bytesOfBase64(base64);
  const body = bytes.subarray(0, -CHECKSUM_BYTES);
  const hasValidChecksum = bytesEqual(
    sha256(body).subarray(0, CHECKSUM_BYTES),
    bytes.subarray(-CHECKSUM_BYTES),
  );
  if (!hasValidChecksum || body.length <= SALT_BYTES) return err({ kind: 'damaged' });
  return body[0] === VERSION ? ok(body.subarray(1)) : err({ kind: 'newer' });
}

export async function openRecoveryFile(
  file: Uint8Array,
  typed: string,
): Promise<Result<RecoveryContent, RecoveryProblem>> {
  const body = readRecoveryFile(file);
  if (!body.ok) return body;
  const words = parseRecoveryWords(typed);
  if (!words.ok) return words;
  const salt = body.value.subarray(0, SALT_BYTES);
  const sealed = body.value.subarray(SALT_BYTES);
  const plain = openWithKey(await deriveKey(words.value, salt), sealed);
  if (plain === null) return err({ kind: 'wrong-words' });
  const content = decodeNote(contentSchema, plain);
  return content === null ? err({ kind: 'damaged' }) : ok(content);
}
