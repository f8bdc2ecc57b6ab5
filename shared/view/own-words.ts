/** The words that notify their user like a mention. They match whole words, as the search reads them: without case and accents. */
import { concealSpoilers } from '../markup/spoilers.ts';
import { normalizeForSearch } from './search-text.ts';

/** Of the text in which the user lists them, UTF-16 units. It has to fit into one synced value. */
export const OWN_WORDS_LENGTH_MAX = 2_000;

const SEPARATOR = /[,;\n，、،]/;
/** What `normalizeForSearch` leaves between tokens. */
const BETWEEN_TOKENS = /[\0-/:-@[-`{-\x7f]+/g;

function tokensOf(text: string): string {
  return normalizeForSearch(text).replaceAll(BETWEEN_TOKENS, ' ').trim();
}

export interface OwnWord {
  /** With single spaces between them. */
  readonly tokens: string;
  /** The word in lower case, if the text must also have its signs, as in `c++`; otherwise empty. */
  readonly spelling: string;
}

/** The words and phrases of a typed list. */
export function parseOwnWords(typed = ''): readonly OwnWord[] {
  return typed.split(SEPARATOR).flatMap((part) => {
    const word = part.trim().toLowerCase();
    const tokens = tokensOf(word);
    return tokens === '' ? [] : { tokens, spelling: /^\.|[+#]$/.test(word) ? word : '' };
  });
}

export function hasOwnWord(text: string, words: readonly OwnWord[] = []): boolean {
  if (words.length === 0) return false;
  const shown = concealSpoilers(text).toLowerCase();
  const all = ` ${tokensOf(shown)} `;
  return words.some(
    ({ spelling, tokens }) => all.includes(` ${tokens} `) && shown.includes(spelling),
  );
}
