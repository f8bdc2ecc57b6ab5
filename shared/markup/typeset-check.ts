/** Checks that a typeset formula shows every letter, digit and sign of its source, in order. Pure. */

/** An element, a text or a fragment of the typesetter's tree. */
export interface ShownNode {
  readonly type?: string;
  readonly text?: string;
  readonly children?: readonly ShownNode[];
}

const GROUP = String.raw`\s*\{[^{}]*\}`;
const OPTION = String.raw`(?:\s*\[[^\[\]]*\])?`;
const LENGTH = String.raw`\s*[-+]?[\d.]+\s*[a-z]{2}`;

/** Commands with the arguments that only steer the layout: names, columns, colours, lengths and empty delimiters. */
const LAYOUT = [
  String.raw`begin\s*\{(?:d?array|subarray|align(?:ed)?at\*?)\}${GROUP}`,
  String.raw`begin\s*\{[a-zA-Z]*matrix\*\}${OPTION}`,
  String.raw`(?:begin|end|hspace\*?|mspace|raisebox)${GROUP}`,
  String.raw`(?:color|textcolor|colorbox)${OPTION}${GROUP}`,
  String.raw`(?:fcolorbox|rule)${OPTION}${GROUP}${GROUP}`,
  String.raw`(?:m?kern|[hm]skip)${LENGTH}`,
  String.raw`\\\[${LENGTH}\]`,
  String.raw`(?:left|right|[bB]igg?[lr]?)\s*\.`,
  String.raw`(?:operatorname|tag)\*`,
].join('|');

/** The first alternative that matches counts. The groups hold what must be shown. */
const TOKEN = new RegExp(
  [
    String.raw`\\(?:${LAYOUT})`,
    String.raw`\\(?:sqrt|x[a-zA-Z]+|[op]?dv)\s*\[(?<option>[^\[\]]*)\]`,
    String.raw`\\(?<escaped>[{}%$&#_])`,
    String.raw`\\(?:[a-zA-Z]+|[^])`,
    // A tie beside a command is a space. Any other tilde was meant as a sign.
    String.raw`~+(?=\\)|(?<=[,}])~+|~+(?=\})`,
    // Braces around a list that are no argument were meant as a set: `A = {1, 2}`, `x \in {1, 2}`.
    String.raw`(?:(?<!\\[a-zA-Z]+\*?|[\^_}\]])|(?<=\\(?:in|notin|cup|cap|subset(?:eq)?|setminus)))\{(?<set>[^{}\\,]+,[^{}]*)\}`,
    String.raw`[{}^_&\s]`,
    '(?<sign>[^])',
  ].join('|'),
  'gu',
);

/** The arrows of `\ce`, each of which becomes one glyph, and their labels' brackets. */
const REACTION_ARROW = /(?:<=>>|<<=>|<-->|<=>|<->|->|<-)(?:\[([^\]]*)\])?(?:\[([^\]]*)\])?/g;

/** The glyphs that typesetting puts in place of typed signs. */
const TYPED_FORMS: Readonly<Record<string, string>> = {
  '−': '-',
  '–': '-',
  '∗': '*',
  '′': "'",
  '’': "'",
  '∣': '|',
  '∶': ':',
  '⋅': '·',
  '⁄': '/',
  '⟨': '<',
  '⟩': '>',
};

/** MathML has a fixed order for the parts of these, but TeX has not: `x^2_1`, `\sqrt[3]{x}`. */
const UNORDERED = /^m(?:subsup|underover|over|under|root|multiscripts)$/;

export function showsWholeSource(tex: string, root: ShownNode): boolean {
  const source = tex.includes('\\ce') ? tex.replaceAll(REACTION_ARROW, ' $1 $2 ') : tex;
  const typed = charactersOf(typedIn(source));
  let at = 0;
  for (const run of runsIn(root)) {
    const left = new Map<string | undefined, number>();
    for (const character of run) left.set(character, (left.get(character) ?? 0) + 1);
    for (let count; (count = left.get(typed[at]) ?? 0) > 0; at += 1) left.set(typed[at], count - 1);
  }
  return at === typed.length;
}

function typedIn(tex: string): string {
  return Array.from(tex.matchAll(TOKEN), ({ groups = {} }) => {
    const { escaped, option, set, sign } = groups;
    if (set !== undefined) return `{${typedIn(set)}}`;
    return option === undefined ? (escaped ?? sign ?? '') : typedIn(option);
  }).join('');
}

/** The visible characters in order. Those within one run may come in any order. */
function runsIn(node: ShownNode): readonly (readonly string[])[] {
  if (node.text !== undefined) return charactersOf(node.text).map((character) => [character]);
  if (node.type === 'mphantom' || !Array.isArray(node.children)) return [];
  const runs = (node.children as readonly ShownNode[]).flatMap(runsIn);
  return UNORDERED.test(node.type ?? '') ? [runs.flat()] : runs;
}

/** Without font variants, accents and spaces. */
function charactersOf(text: string): readonly string[] {
  const plain = text.normalize('NFKD').replaceAll(/[\s\p{M}\p{Cf}]/gu, '');
  return Array.from(plain, (character) => TYPED_FORMS[character] ?? character);
}
