/**
 * Light markdown: what is formatted, what stays as typed, and that hostile text neither executes nor hangs the parser.
 */
import { isOpenable } from './markdown.ts';
import { parseText } from './parse-text.ts';
import { pathologicalTexts } from './testing/pathological-texts.ts';
import type { TextNode } from './text-node.ts';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';

/** The tree as short text: tag(children). */
function show(nodes: readonly TextNode[]): string {
  return nodes
    .map((node) => {
      if (typeof node === 'string') return node;
      if (node.tag === 'sign') return `‹${show(node.children)}›`;
      const extra = node.href ?? node.language ?? '';
      return `${node.tag}${extra === '' ? '' : `[${extra}]`}(${show(node.children)})`;
    })
    .join('');
}

/** The visible text. */
function visible(nodes: readonly TextNode[]): string {
  return nodes
    .map((node) =>
      typeof node === 'string' ? node : (node.language ?? '') + visible(node.children),
    )
    .join('');
}

describe('inline formatting', () => {
  test.each([
    ['plain', 'p(plain)'],
    ['', ''],
    ['**b** *i* _i_ ~~s~~ `c`', 'p(strong(b) ‹*›em(i)‹*› ‹_›em(i)‹_› s(s) code(c))'],
    ['~s~ ~~a ~b~ c~~ ~5 or ~6', 'p(‹~›s(s)‹~› s(a ‹~›s(b)‹~› c) ~5 or ~6)'],
    ['_**both**_', 'p(‹_›em(strong(both))‹_›)'],
    ['(*i*), "**b**": x', 'p((‹*›em(i)‹*›), "strong(b)": x)'],
    ['这是**重要**的，~~不~~行', 'p(这是strong(重要)的，s(不)行)'],
    ['**明日**、10時です', 'p(strong(明日)、10時です)'],
    ['**중요**합니다', 'p(strong(중요)합니다)'],
    ['宽*高*深 2**3**4', 'p(宽*高*深 2**3**4)'],
    ['***both***', 'p(em(strong(both)))'],
    ['**b *i***', 'p(strong(b ‹*›em(i)‹*›))'],
    ['*i **b***', 'p(‹*›em(i strong(b))‹*›)'],
    ['*say `x`*', 'p(‹*›em(say code(x))‹*›)'],
    ['`` a`b ``', 'p(code(a`b))'],
    ['one\ntwo', 'p(one\ntwo)'],
    ['- **a**\n- b', 'item(- strong(a))item(- b)'],
    ['  1) a', 'item(  1) a)'],
    ['> q\n> r', 'blockquote(p(q\nr))'],
    ['> q\nanswer', 'blockquote(p(q))p(answer)'],
    ['> q\n>:(', 'blockquote(p(q))p(>:()'],
    ['>> q', 'blockquote(blockquote(p(q)))'],
    ['```\nlet a = **1**;\n```', 'pre(let a = **1**;)'],
    ['```js\nlet a = 1;', 'pre[js](let a = 1;)'],
    ['a\n````\n```\n````\nb', 'p(a)pre(```)p(b)'],
    ['```js\n```', 'pre[js]()'],
    ['```\n\n```\nafter', 'pre()p(after)'],
  ])('%j', (text, shown) => {
    expect(show(parseText(text))).toBe(shown);
  });
});

describe('links', () => {
  const url = 'https://a.example/x?y=1';
  const a = `a[${url}](${url})`;
  const invitation =
    "lockstep://join?group=c0_-ffee&invite=Zm9v_YmFy&name=Ann's%20(2)&people=3,Ann,Ben&seed=1:%5B2001:db8::1%5D:6001";
  test.each([
    [`see ${url}.`, `p(see ${a}.)`],
    [`(${url}), <${url}>`, `p((${a}), <${a}>)`],
    [`**${url}**`, `p(strong(${a}))`],
    [`~~${url}~~ _${url}_`, `p(s(${a}) ‹_›em(${a})‹_›)`],
    [`${url}#${invitation}!`, `p(a[${url}#${invitation}](${url}#${invitation})!)`],
    ['https://ann@a.example/', 'p(a[https://ann@a.example/](https://ann@a.example/))'],
    ['https://a.example/b_(c)_d_', 'p(a[https://a.example/b_(c)_d_](https://a.example/b_(c)_d_))'],
    ['mailto:ann@a.example', 'p(a[mailto:ann@a.example](mailto:ann@a.example))'],
    [`[the plan, at last](${url})`, `p(a[${url}](the plan, at last))`],
    [`![i](${url})`, `p(!a[${url}](i))`],
    // A label that could pose as a URL is shown beside the real target.
    [`[https://bank.example](${url})`, `p([a[https://bank.example](https://bank.example)](${a}))`],
    [`[bank.example](${url})`, `p([bank.example](${a}))`],
    [`[bank\u2024example](${url})`, `p([bank\u2024example](${a}))`],
    [`[bank\u2488com](${url})`, `p([bank\u2488com](${a}))`],
    [`[ann@bank](${url})`, `p([ann@bank](${a}))`],
    // Scripts without spaces.
    [`请看${url} 谢谢`, `p(请看${a} 谢谢)`],
    [`${url}を見て`, `p(${a}を見て)`],
    [`地図（${url}）、${url}看`, `p(地図（${a}）、${a}看)`],
    [
      'https://ja.wikipedia.org/wiki/日本',
      'p(a[https://ja.wikipedia.org/wiki/日本](https://ja.wikipedia.org/wiki/日本))',
    ],
    [
      '「https://ja.wikipedia.org/wiki/日本」を見て。',
      'p(「a[https://ja.wikipedia.org/wiki/日本](https://ja.wikipedia.org/wiki/日本)」を見て。)',
    ],
    [
      'https://ja.wikipedia.org/wiki/日本。次の文、',
      'p(a[https://ja.wikipedia.org/wiki/日本](https://ja.wikipedia.org/wiki/日本)。次の文、)',
    ],
    [`[](${url})`, `p([](${a}))`],
    [`[ ](${url})`, `p([ ](${a}))`],
    [`[x](${url} "title")`, `p([x](${a} "title"))`],
    ['[x](javascript:alert(1))', 'p([x](javascript:alert(1)))'],
    ['[x](file:///etc/passwd)', 'p([x](file:///etc/passwd))'],
    ['file.name and readme.md', 'p(file.name and readme.md)'],
    [
      'see www.a.example/x?y=1, or (WWW.b.example)',
      'p(see a[https://www.a.example/x?y=1](www.a.example/x?y=1), or (a[https://WWW.b.example](WWW.b.example)))',
    ],
    [`join us: ${invitation}.`, `p(join us: a[${invitation}](${invitation}).)`],
    [`(${invitation})`, `p((a[${invitation}](${invitation})))`],
    [`\`${invitation}\``, `p(code(${invitation}))`],
    ['lockstep: lockstep://join lockstep://x?y', 'p(lockstep: lockstep://join lockstep://x?y)'],
    ['www.nothing www. xwww.a.example', 'p(www.nothing www. xwww.a.example)'],
    // The link would lead to the host after the @.
    ['www.bank.example@a.example', 'p(www.bank.example@a.example)'],
    ['xhttps://a.example', 'p(xhttps://a.example)'],
    ['https://a.example/\u202Etxt', 'p(a[https://a.example/](https://a.example/)\u202Etxt)'],
  ])('%j', (text, shown) => {
    expect(show(parseText(text))).toBe(shown);
  });
});

test('a long address is not cut', () => {
  const href = `https://a.example/${'a'.repeat(60_000)}`;
  expect(parseText(href)).toEqual([{ tag: 'p', children: [{ tag: 'a', children: [href], href }] }]);
});

describe('stays as typed', () => {
  test.each([
    'def f(x):\n    if x:\n        return 1',
    '    indented',
    '\tTab and  two blanks',
    'one\n\n\n\ntwo',
    '\\\\server\\share\\_temp',
    'C:\\*.*',
    '\\*no\\*',
    '2*3*4',
    '2 * 3 * 4',
    '__init__.py and __main__',
    '_init_.py',
    'snake_case_name',
    'f(*args, **kwargs)',
    'int *a, *b;',
    'SELECT *, count(*) FROM t',
    'src/**/*.ts and lib/**/*.js',
    '*.ts and *.js',
    '0 */2 * * *',
    '**open',
    '** blank **',
    '****',
    '~~',
    '`open',
    '`` `',
    '` `',
    '# no heading',
    'no heading\n===',
    '***',
    '---',
    '| a | b |\n|---|---|',
    '<b onclick="x()">hi</b>',
    '&amp; &lt;',
    '[ ]: x',
    '>',
    '> \n>>',
    '>:(',
    '-',
    '1.',
    '* ',
    '```',
    '~~~\nornament\n~~~',
    '\0',
  ])('%j', (text) => {
    const nodes = parseText(text);
    expect(nodes.map((node) => typeof node !== 'string' && node.tag)).toEqual(['p']);
    expect(visible(nodes).replace(/\n$/, '')).toBe(text.replace(/\n$/, ''));
    expect(show(nodes)).toBe(`p(${visible(nodes)})`);
  });

  test.each(['3. c\n5. e\n1. a', '1986. What a year', '+ 1 for me', '- [?] todo', '007) Bond'])(
    'numbers and bullets: %j',
    (text) => {
      const nodes = parseText(text);
      expect(visible(nodes)).toBe(text.replaceAll('\n', ''));
      expect(nodes.every((node) => typeof node !== 'string' && node.tag === 'item')).toBe(true);
    },
  );
});

describe('nothing that was written is lost', () => {
  /** Reconstructs the source, except for whitespace, quote markers and the number of backticks. */
  const typed = (nodes: readonly TextNode[]): string =>
    nodes
      .map((node, at) => {
        if (typeof node === 'string') return node;
        const inner = typed(node.children);
        if (nodes[at - 1]?.tag === 'sign' && nodes[at + 1]?.tag === 'sign') return inner;
        switch (node.tag) {
          case 'strong':
            return `**${inner}**`;
          case 'em':
            return `*${inner}*`;
          case 's':
            return `~~${inner}~~`;
          case 'spoiler':
            return `||${inner}||`;
          case 'a':
            if (node.href === inner || node.href === `https://${inner}`) return inner;
            return `[${inner}](${node.href ?? ''})`;
          case 'heading':
            return '#'.repeat(node.level) + inner;
          case 'checkbox':
          case 'table':
            return node.source;
          case 'omitted':
            return '';
          default:
            return (node.language ?? '') + inner;
        }
      })
      .join('');
  const essence = (text: string) => text.replaceAll(/[\s>`]/g, '');
  const words = fc.constantFrom(
    ...[
      'a',
      'b.c',
      ' ',
      '  ',
      '\n',
      '\n\n',
      '*',
      '**',
      '***',
      '_',
      '__',
      '~',
      '~~',
      '`',
      '```',
      '``',
    ],
    ...[
      '> ',
      '>',
      '- ',
      '3. ',
      '1)',
      '[',
      ']',
      '](',
      ')',
      '(',
      'https://a.example/p',
      '\\',
      '!',
      '.',
    ],
    ...[
      'www.a.example',
      '[t](https://a.example)',
      'mailto:a@b',
      '"',
      '&amp;',
      '<i>',
      '\t',
      '\r\n',
      'ä',
      '🎉',
      '#',
      '## ',
      '- [ ] ',
    ],
  );
  const texts = fc.oneof(
    fc.array(words, { maxLength: 30 }).map((parts) => parts.join('')),
    fc.string({ unit: 'binary', maxLength: 60 }),
  );

  test('of any text', () => {
    fc.assert(
      fc.property(texts, (text) => {
        const nodes = parseText(text);
        expect(essence(typed(nodes))).toBe(essence(text));
        expect(visible(nodes).trim() === '').toBe(text.trim() === '');
      }),
      { numRuns: 3_000 },
    );
  });

  test('the plain-line fast path skips no markup that markdown-it would find', () => {
    const pieces = [
      'a',
      'B',
      ' ',
      '\t',
      'WWW.',
      'b.example',
      '//',
      '@',
      '>',
      '- ',
      '1.',
      '\\',
      '<',
      '&',
    ];
    const marks = ['*a*', '_a_', '~~a~~', '`a`', 'https://', 'mailto:', '[a](www.b.example)'];
    const lines = fc.array(fc.constantFrom(...pieces, ...marks), { minLength: 1, maxLength: 5 });
    fc.assert(
      fc.property(lines, (parts) => {
        const text = parts.join('');
        // The colon forces the line through markdown-it.
        const longer = `${text} :`;
        fc.pre(show(parseText(text)) === `p(${text})` && /^[a-z]/i.test(text));
        expect(show(parseText(longer))).toBe(`p(${longer})`);
      }),
      { numRuns: 1_000, seed: 1 },
    );
  });

  test.each(pathologicalTexts(64 * 1024))('of %s', (_, text) => {
    expect(essence(typed(parseText(text)))).toBe(essence(text));
  });
});

test('emphasis and quotes nest only up to a limit', () => {
  const depth = (nodes: readonly TextNode[]): number =>
    Math.max(0, ...nodes.map((node) => (typeof node === 'string' ? 0 : 1 + depth(node.children))));
  const text = `${'> '.repeat(99)}${'*a '.repeat(99)}${'b* '.repeat(99)}`;
  expect(depth(parseText(text))).toBeLessThan(15);
});

test('many plain lines become one text node', () => {
  expect(parseText('a\n'.repeat(9_000))).toEqual([
    { tag: 'p', children: [`${'a\n'.repeat(9_000)}\n`] },
  ]);
});

test.each([
  ['https://a.example', true],
  ['HTTP://a.example', true],
  ['mailto:a@b.example', true],
  ['javascript:alert(1)', false],
  ['data:text/html,x', false],
  ['file:///etc/passwd', false],
  ['lockstep://join', false],
  ['//a.example', false],
  ['https:///x', false],
])('openable %s: %s', (url, expected) => {
  expect(isOpenable(url)).toBe(expected);
});
