/** Tables and formulas: what becomes one, what stays as typed, and their limits. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseText } from './parse-text.ts';
import { copiedText, plainText } from './plain-text.ts';
import { withReferences } from './references.ts';
import { TABLE_CELLS_MAX, TABLE_ROWS_MAX, tableSourceOf } from './tables.ts';
import type { TextNode, TextTag } from './text-node.ts';

function show(nodes: readonly TextNode[]): string {
  return nodes
    .map((node) => (typeof node === 'string' ? node : `${node.tag}(${show(node.children)})`))
    .join('');
}

/** The content of each element with one of these tags. */
function all(nodes: readonly TextNode[], ...tags: readonly TextTag[]): readonly string[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return [];
    return tags.includes(node.tag) ? [show(node.children)] : all(node.children, ...tags);
  });
}

const HEAD = 'a | b\n--|--\n';
const SHOWN_HEAD = 'thead(tr(th(a)th(b)))';

test.each([
  [
    `up\n${HEAD}*1* | $x$\ndown`,
    `p(up)table(${SHOWN_HEAD}tbody(tr(td(sign(*)em(1)sign(*))td(formula($x$)))))p(down)`,
  ],
  [`${HEAD}1 | 2\n3 | 4 | 5`, `table(${SHOWN_HEAD}tbody(tr(td(1)td(2))))p(3 | 4 | 5)`],
  [`${HEAD}\\*1\\* \\| | C:\\x`, `table(${SHOWN_HEAD}tbody(tr(td(*1* |)td(C:\\x))))`],
  ['> a | b\n> --|--\n> 1 |', `blockquote(table(${SHOWN_HEAD}tbody(tr(td(1)td()))))`],
  ['so $a_1 * b_2$, ($x$)', 'p(so formula($a_1 * b_2$), (formula($x$)))'],
  ['**$x$** $$y$$.', 'p(strong(formula($x$)) formula($$y$$).)'],
  ['a\n$$\n- x \\\\\n> y\n$$\nb', 'p(a)p(formula($$\n- x \\\\\n> y\n$$))p(b)'],
  ['$$ x $$', 'p(formula($$ x $$))'],
  ['a\n\\[\nA = r^2\n\\]\nb', 'p(a)p(formula(\\[\nA = r^2\n\\]))p(b)'],
  [
    `${HEAD}$\\ln|x|$ | $P(A|B)$`,
    `table(${SHOWN_HEAD}tbody(tr(td(formula($\\ln|x|$))td(formula($P(A|B)$)))))`,
  ],
  ['$|x|$ | b\n--|--\n$x|y$', 'table(thead(tr(th(formula($|x|$))th(b)))tbody(tr(td($x)td(y$))))'],
  ['*Only* $5, _or_ $10', 'p(sign(*)em(Only)sign(*) $5, sign(_)em(or)sign(_) $10)'],
  ['_so_ $x$, `$y`', 'p(sign(_)em(so)sign(_) formula($x$), code($y))'],
  ['**Set** $HOME', 'p(strong(Set) $HOME)'],
  ['$5, or CO$_2$', 'p($5, or COformula($_2$))'],
  ['$5 or `a$`', 'p($5 or code(a$))'],
])('%j', (text, shown) => {
  expect(show(parseText(text))).toBe(shown);
});

test.each([
  '$5 and $10',
  '$5-$10',
  '5$ or 10$',
  '5$/10$',
  'US$5 or CA$',
  '$HOME/$USER',
  'more $$ and less $$',
  '$$$$$',
  '$$\n$$',
  '$$\nnever closed',
  '\\$a$',
  '$a\nb$',
  `$${'x'.repeat(2_001)}$`,
  `${'|a'.repeat(51)}\n${'|-'.repeat(51)}\n|b`,
])('%j stays as typed', (text) => {
  expect(show(parseText(text))).toBe(`p(${text})`);
});

const linesOf = ({ raw }: TemplateStringsArray): string[] =>
  raw.join('').replaceAll('＄', '$').trim().split('\n');

test.each(linesOf`
$10 for kids, 15$ for adults
Budget ($): 400, spent ($): 250
$20-30$ each
$5k-10k$ a year
$10/day-15$
de $5 a 10$
$5/h, 7$/h
$1 = 1.35$
$5元，10$
$1 = 1.35 CAD$
$2 *3* 4$ each
$5 + tax = 6$
$9.99/mo = 120$ a year
echo $(pwd) 10$ ＄{a} * 5$
cp "$src" "$@"
echo "$name"; echo "$?"
echo '$a' '$@'
echo $a$b $a/$? $a,$# $a_$b $x＄{y} $a$(b)
find . -name "*$ext*" -o -name "_＄{a}_"
$ ls *a* ~b~
printf "$a\t$b\n$"
grep '^a$' | grep 'b$'
kill $$; echo $$
=SUM($A$1:$B$2)
Dear $name$,
$$ big money $$
find . \( -name a -o -name b \)
sed 's/\(a\)/\1/'
grep '\(a\)' x
see \[1\] and \[ERROR\]
\[ERROR\]
`)('%s is shown as typed', (text) => {
  expect(all(parseText(text), 'formula')).toEqual([]);
  expect(plainText(text)).toBe(text);
});

test.each(linesOf`
⟦$5$⟧ ⟦$-1$⟧ ⟦$2x+1$⟧ ⟦$2k-1$⟧ ⟦$2 + 2 = 4$⟧ ⟦$F = m a$⟧ ⟦$PV = nRT$⟧ ⟦$ABC$⟧
⟦$f'(x)$⟧, ⟦$[0, 1)$⟧, ⟦$x^*$⟧, ⟦$Na^+$⟧, ⟦$n!$⟧, ⟦$α ≤ 1$⟧, ⟦$\{a, b\}$⟧, "⟦$x$⟧", ⟦$k$⟧-means
⟦$p = 80 - 25% = 60$⟧ ⟦$25\%$⟧ ⟦$x \text{ for all the rest}$⟧
5 ⟦$\mu$⟧m, CO⟦$_2$⟧, H⟦$_2$⟧O, 25⟦$^\circ$⟧C, the ⟦$n$⟧th, 3⟦$\times$⟧4, ⟦$^{14}$⟧C, mg/⟦$\mu$⟧L
radius ⟦\( r \)⟧, so ⟦\(2\pi r\)⟧. Or ⟦\[a^2\]⟧ (⟦\(x\)⟧)
设⟦$x$⟧为
`)('%s has these formulas', (marked) => {
  const shown = marked.replaceAll('⟦', 'formula(').replaceAll('⟧', ')');
  expect(show(parseText(marked.replaceAll(/[⟦⟧]/g, '')))).toBe(`p(${shown})`);
});

test('a spoiler between two prices is hidden', () => {
  expect(all(parseText('$5 ||secret|| 10$'), 'spoiler')).toEqual(['secret']);
});

test('a formula holds no spoiler, list, mark or reference', () => {
  const text = '$||x|| *a* #1$\n$$\n- a\n- b\n$$';
  expect(all(withReferences(parseText(text), []), 'formula')).toEqual([
    '$||x|| *a* #1$',
    '$$\n- a\n- b\n$$',
  ]);
});

test('a long table is cut off, and the spoilers around the cut stay in place and concealed', () => {
  const text = `${HEAD}${'||in|| | x\n'.repeat(TABLE_ROWS_MAX + 2)}||after||`;
  const nodes = parseText(text);
  expect(all(nodes, 'tr')).toHaveLength(1 + TABLE_ROWS_MAX);
  expect(all(nodes, 'omitted')).toEqual(['[Spoiler] | x\n[Spoiler] | x']);
  expect(all(nodes, 'spoiler').at(-1)).toBe('after');
  expect(copiedText(text)).toBe(`${HEAD}${'[Spoiler] | x\n'.repeat(TABLE_ROWS_MAX + 2)}[Spoiler]`);
});

test('the tables and formulas of a message share their limits', () => {
  const tables = parseText(`${HEAD}1 | 2\n\n`.repeat(1_000));
  expect(all(tables, 'th', 'td')).toHaveLength(TABLE_CELLS_MAX);
  expect(all(parseText('$a$ '.repeat(1_000)), 'formula')).toHaveLength(100);
});

test('plain text has a line for each row', () => {
  expect(plainText(`up\n${HEAD}**1** | $x$\n2 | 3`)).toBe('up\na | b\n1 | $x$\n2 | 3');
});

test('any text stays text in a generated table', () => {
  const parts = fc.constantFrom(
    'a',
    'b c',
    '\\',
    '|',
    '||',
    '*',
    '**',
    '_',
    '~',
    '`',
    '$',
    '[',
    '\\(x\\)',
    '\\[x=1\\]',
    '-',
    '>',
    '<b>',
  );
  const cell = fc.array(parts, { maxLength: 6 }).map((list) => list.join(''));
  const rows = fc.array(fc.tuple(cell, cell), { minLength: 2, maxLength: 4 });
  fc.assert(
    fc.property(rows, (cells) => {
      const stored = tableSourceOf(cells);
      expect(all(parseText(stored), 'th', 'td')).toEqual(cells.flat());
    }),
  );
});
