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

/** The words and phrases of a typed list, each as its tokens with single spaces. */
export function parseOwnWords(typed = ''): readonly string[] {
  return [...new Set(typed.split(SEPARATOR).map(tokensOf))].filter((phrase) => phrase !== '');
}

/** `phrases` come from {@link parseOwnWords}. */
export function hasOwnWord(text: string, phrases: readonly string[] = []): boolean {
  if (phrases.length === 0) return false;
  const tokens = ` ${tokensOf(concealSpoilers(text))} `;
  return phrases.some((phrase) => tokens.includes(` ${phrase} `));
}
