/**
 * Sanitises untrusted names and addresses for embedding in the app's own sentences. The result cannot break the line,
 * overflow into other lines, reorder the surrounding text (bidi spoofing) or imitate another name with invisible
 * characters.
 */

/** Whitespace, line breaks and control characters. */
const BLANKS = /[\s\p{Cc}\u2800]+/gu;

/**
 * Invisible characters: bidi controls, and characters that make two names differ invisibly. The first alternative
 * matches the joiners that must be kept, in emoji sequences and Persian names.
 */
const INVISIBLE =
  /((?<=[\p{Extended_Pictographic}\p{Emoji_Modifier}\ufe0f])\u200d(?=\p{Extended_Pictographic})|(?<=\p{Extended_Pictographic})\ufe0f|(?<=\p{Script=Arabic})\u200c(?=\p{Script=Arabic}))|[\p{Cf}\p{Default_Ignorable_Code_Point}]/gu;

/** Stacks of more combining marks than any language uses ("Zalgo" text), which would cover adjacent lines. */
const STACKED_MARKS = /(\p{M}{4})\p{M}+/gu;

/** Right-to-left letters, which would reorder adjacent digits in the surrounding sentence. */
const RIGHT_TO_LEFT =
  /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** The text as a sanitised, bidi-isolated part of a line; empty if nothing visible remains. */
export function sanitizeLine(text: string): string {
  const line = text
    .replaceAll(INVISIBLE, '$1')
    .replaceAll(BLANKS, ' ')
    .normalize('NFC')
    .replaceAll(STACKED_MARKS, '$1')
    .replace(/^[\p{M}\s]+/u, '')
    .trimEnd();
  return bidiIsolate(line);
}

/** Bidi-isolates the text, so that its direction does not affect its surroundings. */
export function bidiIsolate(text: string): string {
  return RIGHT_TO_LEFT.test(text) ? `\u2068${text}\u2069` : text;
}
