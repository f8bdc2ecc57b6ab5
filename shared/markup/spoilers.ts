/**
 * Spoilers. A message has them as they were typed, `||words||`. Whether bars make a spoiler depends on the text around them, so code
 * that cuts a message first converts it to the *marked form*: `||` U+2063, the hidden text, U+2064 `||`, for each line. Archives, and
 * messages that released builds have stored, are in that form already. Pure.
 */
import { replacerOutsideLiterals } from './literals.ts';
import { truncateToLength } from './truncate.ts';

const SPOILER_OPEN = '||\u2063';
const SPOILER_CLOSE = '\u2064||';

/** A spoiler without its closing mark ends with its line, so truncating a text uncovers nothing. */
const MARKED = /\|\|\u2063([^\n\r\u2064]*)(?:\u2064\|{0,2})?/gu;

/** No whitespace may follow the opening `||`, so `a || b || c` has no spoiler. */
const replaceTyped = replacerOutsideLiterals(String.raw`\|\|(?![\s|])(?:[^|]|\|(?!\|))+\|\|`);

/** The quote and list markers of a line, and the rest of it. */
export const LINE_PARTS = /^((?:>+ )*[ \t]*(?:(?:[-*+•]|\d{1,9}[.)]) +)?)([^]*)$/u;

/** Replaces a spoiler where the user cannot reveal it. The word is the same in all languages of the app. */
export const CONCEALED = '[Spoiler]';

/** Marks each line of `words` as a spoiler. */
export function asSpoiler(words: string): string {
  return words.replaceAll(/\S(?:[^\n\r]*\S)?/gu, (line) => SPOILER_OPEN + line + SPOILER_CLOSE);
}

/** A message's text in the marked form. Spoilers that are marked already stay so. */
export function withSpoilerMarks(text: string): string {
  if (!text.includes('||')) return text;
  let [marked, at] = ['', 0];
  for (const { 0: spoiler, index } of text.matchAll(MARKED)) {
    marked += markTyped(text.slice(at, index)) + spoiler;
    at = index + spoiler.length;
  }
  return marked + markTyped(text.slice(at));
}

/** The beginning of a message's text, in which a spoiler that is cut remains one. */
export function beginningOf(text: string, lengthMax: number): string {
  return text.length <= lengthMax ? text : truncateToLength(withSpoilerMarks(text), lengthMax);
}

/** The visible runs of a text in the marked form at even indexes, and the hidden ones at odd indexes. */
export function splitAtSpoilers(marked: string): readonly string[] {
  return marked.split(MARKED);
}

export function concealMarkedSpoilers(marked: string): string {
  return marked.includes(SPOILER_OPEN) ? marked.replaceAll(MARKED, CONCEALED) : marked;
}

export function concealSpoilers(text: string): string {
  return concealMarkedSpoilers(withSpoilerMarks(text));
}

/** A stored text as its author would type it. The marks stay if bars alone would not conceal the same words. */
export function withoutSpoilerMarks(text: string): string {
  const typed = text.replaceAll(MARKED, '||$1||');
  return typed === text || concealSpoilers(typed) === concealSpoilers(text) ? typed : text;
}

function markTyped(text: string): string {
  return replaceTyped(text, (spoiler) => asMultilineSpoiler(spoiler.slice(2, -2)));
}

/** The quote and list markers of continuation lines stay outside, so that the quote or list continues. */
function asMultilineSpoiler(words: string): string {
  return words
    .split('\n')
    .map((line, index) => {
      const [, markers = '', rest = ''] = LINE_PARTS.exec(line) ?? [];
      return index === 0 ? asSpoiler(line) : markers + asSpoiler(rest);
    })
    .join('\n');
}
