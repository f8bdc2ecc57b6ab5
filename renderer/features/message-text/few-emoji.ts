/** Recognises emoji by their grammar (Unicode's UTS #51). `\p{RGI_Emoji}` lists thousands of sequences, and compiling it is a long task. */

const FLAG = String.raw`\p{RI}{2}|\u{1F3F4}[\u{E0061}-\u{E007A}]{2,6}\u{E007F}`;
const KEYCAP = String.raw`[#*\d]\uFE0F\u20E3`;
const PICTURE = String.raw`(?:\p{EBase}\p{EMod}|\p{ExtPict}\uFE0F|(?!\p{RI}|\p{EBase}\p{EMod})\p{EPres})`;

const FEW_EMOJI = new RegExp(
  String.raw`^(?:(?:${FLAG}|${KEYCAP}|${PICTURE}(?:\u200D${PICTURE}){0,3})\s*){1,5}$`,
  'u',
);

/** Whether a text has one to five emoji and nothing else. Such a text is shown large. */
export function isFewEmoji(text: string): boolean {
  return !/[a-z]/i.test(text) && FEW_EMOJI.test(text);
}
