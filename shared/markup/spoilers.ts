/**
 * Spoilers in a stored message: `||` U+2063, the hidden text, U+2064 `||`. The invisible characters distinguish a spoiler from a
 * literal `||`, which stays plain text. Pure.
 */

export const SPOILER_OPEN = '||\u2063';
const SPOILER_CLOSE = '\u2064||';

/** A spoiler without its closing mark ends with its line, so truncating a text uncovers nothing. */
const SPOILER = /\|\|\u2063([^\n\r\u2064]*)(?:\u2064\|{0,2})?/gu;

/** Replaces a spoiler where the user cannot reveal it. The word is the same in all languages of the app. */
export const CONCEALED = '[Spoiler]';

export function hasSpoiler(text: string): boolean {
  return text.includes(SPOILER_OPEN);
}

/** Marks each line of `words` as a spoiler. */
export function asSpoiler(words: string): string {
  return words.replaceAll(/\S(?:[^\n\r]*\S)?/gu, (line) => SPOILER_OPEN + line + SPOILER_CLOSE);
}

/** The visible runs at even indexes, and the hidden ones at odd indexes. */
export function splitAtSpoilers(text: string): readonly string[] {
  return text.split(SPOILER);
}

export function concealSpoilers(text: string): string {
  return hasSpoiler(text) ? text.replaceAll(SPOILER, CONCEALED) : text;
}

/** A stored text as its author would type it. */
export function withoutSpoilerMarks(text: string): string {
  return text.replaceAll(SPOILER, '||$1||');
}
