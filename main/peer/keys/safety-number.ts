/**
 * The group's safety number, which people compare by phone or side by side. It is a hash of all members' names and
 * public keys, so if two screens show the same one, no man in the middle has substituted a key.
 */
import type { MemberDevice, PersonKey, SafetyNumber } from '../../../shared/model.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { safetyListOf } from '../../../shared/safety-check.ts';
import { hexOf } from '../../util/bytes.ts';
import { sha256 } from './identity.ts';
import { wordlist } from '@scure/bip39/wordlists/english.js';

/** The digits and the words each hold 99 bits: finding another group with the same number is infeasible. */
const DIGITS = 30;
const WORDS = 9;

/**
 * The safety number in digits and in words. The words are English in every language, so that all members can compare
 * them.
 */
export function safetyNumberOf(members: readonly MemberDevice[], self: PersonKey): SafetyNumber {
  const persons = safetyListOf(members);
  const lines = persons.map(({ key, name }) => `${key} ${name}`);
  const digest = sha256(encodeUtf8(['lockstep people', ...lines].join('\n')));
  const number = BigInt(`0x${hexOf(digest)}`);
  const digits = (number % 10n ** BigInt(DIGITS)).toString().padStart(DIGITS, '0');
  const words = Array.from({ length: WORDS }, (_, i) => {
    return wordlist[Number((number >> BigInt(11 * i)) & 2_047n)] ?? '';
  });
  const place = persons.findIndex(({ key }) => key === self) + 1;
  return { digits: digits.match(/\d{5}/g) ?? [], words, place };
}
