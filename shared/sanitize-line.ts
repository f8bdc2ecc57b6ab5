/**
 * Names and addresses of other people as a part of our own sentences. They may be any text: nothing in them may
 * break a line, reach beyond it, turn our words round, or look like somebody else's name. Pure.
 */

/** All that leaves a gap or ends a line. */
const BLANKS = /[\s\p{Cc}\u2800]+/gu;

/**
 * What is not seen: commands for the direction of writing, and signs that make two names differ in secret. First those
 * that are missed where they are missing: they hold an emoji together, and part the letters of Persian names.
 */
const UNSEEN =
  /((?<=[\p{Extended_Pictographic}\p{Emoji_Modifier}\ufe0f])\u200d(?=\p{Extended_Pictographic})|(?<=\p{Extended_Pictographic})\ufe0f|(?<=\p{Script=Arabic})\u200c(?=\p{Script=Arabic}))|[\p{Cf}\p{Default_Ignorable_Code_Point}]/gu;

/** Accents in a heap, more than any language has, would cover the lines around them. */
const HEAPS = /(\p{M}{4})\p{M}+/gu;

/** Letters that are written from right to left; in the middle of a sentence they would take its figures along. */
const LEFTWARD = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** The text as a part of a line, isolated from what stands beside it; empty if nobody would see anything. */
export function oneLine(text: string): string {
  const line = text
    .replaceAll(UNSEEN, '$1')
    .replaceAll(BLANKS, ' ')
    .normalize('NFC')
    .replaceAll(HEAPS, '$1')
    .replace(/^[\p{M}\s]+/u, '')
    .trimEnd();
  return isolated(line);
}

/** The same text, so that its direction changes nothing beside it. */
export function isolated(text: string): string {
  return LEFTWARD.test(text) ? `\u2068${text}\u2069` : text;
}
