/** Every typed letter, digit and sign is shown, typeset or as typed. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { texOf } from './formulas.ts';
import { parseText } from './parse-text.ts';
import type { TextNode } from './text-node.ts';
import type { ShownNode } from './typeset-check.ts';
import { typeset } from './typeset.ts';

const casesOf = ({ raw }: TemplateStringsArray): string[] => raw.join('').trim().split('\n');

function textOf({ children = [], text }: ShownNode): string {
  return text ?? children.map(textOf).join('');
}

test('a percent sign begins no comment', () => {
  expect(textOf(typeset(String.raw`80 - 25% = 60\% \\% 1`, false))).toBe('80−25%=60%%1');
});

test.each(casesOf`
\mathrm{PM10}
\pdv{x+y}{x}
\phantom{x}y
A = {1, 2}
x \in {1, 2}
X ~ N(0,1)
`)('%s is refused, since a character would be missing', (tex) => {
  expect(typeset(tex, false)).toBeNull();
});

test.each(casesOf`
x_{1,2} = \frac{-b \pm \sqrt{b^2-4ac}}{2a}
x^2_1 + \sqrt[3]{x} + \int^1_0 f''(x) * y\,dx
\overset{a}{=} \xrightarrow[u]{o} \underbrace{a+b}_{n}
\mathbb{R} \mathbf{v} \hat{x} \text{Größe} x² 3·4 \{1,2\} \$5 a \not= b
\left. x \right|_0^1 \left< a \right> \operatorname*{max}_x 1{,}5~\mathrm{m/s^2}
\begin{array}{c|c} 1&2\\[2pt] \hline 3&4\end{array}
\color{red} x \textcolor{#f00}{y} \hspace{1em} z
\ce{2H2 + O2 ->[heat] 2H2O}
`)('%s is typeset', (tex) => {
  expect(typeset(tex, true)).not.toBeNull();
});

/** A typed part, and what must be seen of it if it is typeset. */
const PARTS: readonly (readonly [string, string])[] = [
  ...[
    ...'axn0157%+-=/,.:;!?@#()[]|<>"\'€é'.split(''),
    'PM10',
    '25',
    '3.14',
    'kids',
    'HOME',
    ' ',
    ' ',
    '\n',
  ].map((part) => [part, part]),
  ['^2', '2'],
  ['_i', 'i'],
  ['*2', '*2'],
  ['\\mu ', 'μ'],
  ['\\%', '%'],
  ['\\frac{1}{20}', '120'],
  ['\\mathrm{PM10}', 'PM10'],
  ['\\mathbf{v12}', 'v12'],
  ['\\text{5% off}', '5%off'],
  ['\\pdv{x+y}{x}', 'x+yx'],
  ['{1,2}', '{1,2}'],
];

const partsOf = (maxLength: number) => fc.array(fc.constantFrom(...PARTS), { maxLength });
const DELIMITERS = [
  ['$', '$'],
  [' $', '$ '],
  [' $$', '$$ '],
  ['\n$$', '$$\n'],
  [' \\(', '\\) '],
  ['$', ''],
];

/** The signs as on the keyboard, without spaces. */
function plain(text: string): string {
  const forms = { '−': '-', '∗': '*', '′': "'", '∶': ':' };
  return text
    .normalize('NFKD')
    .replaceAll(/[−∗′∶]/g, (sign) => forms[sign])
    .replaceAll(/[\s\p{M}\p{Cf}]/gu, '');
}

/** What must be seen of a formula, by the table above. It knows nothing of the product's own check. */
function owedBy(tex: string): string {
  const compound = PARTS.filter(([typed, shown]) => typed !== shown);
  // An argument's braces are not owed.
  const bare = tex.replaceAll(/(?<=[}\]])\{1,2\}/g, '1,2');
  return compound.reduce((text, [typed, shown]) => text.replaceAll(typed.trim(), shown), bare);
}

function isSubsequence(part: string, whole: string): boolean {
  let at = 0;
  for (const character of whole) if (part.startsWith(character, at)) at += character.length;
  return at === part.length;
}

test('of random texts with dollar signs, each typed character is shown, typeset or as typed', () => {
  const span = fc.tuple(partsOf(2), fc.constantFrom(...DELIMITERS), partsOf(5));
  const typedOf = (parts) => parts.map(([typed]) => typed).join('');
  const texts = fc
    .array(span, { minLength: 1, maxLength: 3 })
    .map((spans) =>
      spans.map(
        ([before, [open, close], inner]) => typedOf(before) + open + typedOf(inner) + close,
      ),
    )
    .map((spans) => `Hi ${spans.join('')}`)
    // Quotes, lists, tables and spoilers are markup of their own.
    .filter((text) => !/^\s*[>*|:-]|\|\|/m.test(text));
  let typesetCount = 0;
  const sourceOf = (node: TextNode): string => {
    if (typeof node === 'string') return node;
    const source = node.children.map(sourceOf).join('');
    const { isDisplay, tex } = texOf(source);
    const math = node.tag === 'formula' ? typeset(tex, isDisplay) : null;
    if (math === null) return source;
    typesetCount += 1;
    // MathML has the subscript first.
    const owed = owedBy(tex.replaceAll(/((?:(?:\^2|')\s*)+)(_i)/g, '$2$1'));
    expect(isSubsequence(plain(owed), plain(textOf(math))), source).toBe(true);
    return source;
  };
  fc.assert(
    fc.property(texts, (typed) => {
      const nodes = parseText(typed);
      expect(nodes.map(sourceOf).join('').replaceAll(/\s/g, '')).toBe(typed.replaceAll(/\s/g, ''));
    }),
    { numRuns: 1_500 },
  );
  expect(typesetCount).toBeGreaterThan(100);
});
