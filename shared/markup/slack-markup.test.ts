import SHORTCODES from 'emojibase-data/en/shortcodes/iamcal.json' with { type: 'json' };
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseText } from './parse-text.ts';
import { copiedProgramText } from './plain-text.ts';
import { markupOfMrkdwn, markupOfSlackMessage, plainTextOfSlackMessage } from './slack-markup.ts';
import type { TextNode } from './text-node.ts';

const names = (id: string) => ({ U1: 'Ada', C1: 'lab' })[id];
const markupOf = (message: unknown) => markupOfSlackMessage(message, { names }).markup;

test.each([
  ['*bold* _italic_ ~struck~ `a*b*`', '**bold** italic ~~struck~~ `a*b*`'],
  ['*Alert:* _one *two* three_', '**Alert:** one **two** three'],
  ['*:red_circle: down* _:x:_ :our_own_logo:', '**🔴 down** ❌ :our_own_logo:'],
  ['Build #417: `ls` **x** *is* $x$', 'Build #417: `ls` `**x**` **is** `$x$`'],
  ['# Plan\n- [ ] ||x|| at https://a.example', '`#` Plan\n- `[ ]` `||x||` at https://a.example'],
  ['a &lt; b &amp;&amp; c &amp;gt; d, 1 <2> 3', 'a < b && c &gt; d, 1 <2> 3'],
  ['<https://a.example/?a=1&amp;b=2|The plan>', '[The plan](https://a.example/?a=1&b=2)'],
  ['<https://a.example|bank.example>', 'bank.example (https://a.example)'],
  [
    '<http://a.example|a.example> <https://b.example/_x_>',
    'http://a.example https://b.example/_x_',
  ],
  ['<javascript:alert(1)|Click>', 'Click (javascript:alert(1))'],
  ['<mailto:bob@a.example|bob@a.example>', 'bob@a.example'],
  ['<@U1> <@U2|ben> <@U3> <#C1> <#C2|news>', '@Ada @ben @U3 #lab #news'],
  ['<!here|here> <!channel> <!subteam^S1|@ops>', '@here @channel @ops'],
  ['<!date^1392734382^{date}|February 18th, 2014>', 'February 18th, 2014'],
  ['&gt;one\n> two\nthree\n&gt;&gt;&gt; four\nfive', '> one\n> two\nthree\n> four\n> five'],
  [
    'Run ```make *all*\n<http://a.example>``` now',
    'Run\n```\nmake *all*\nhttp://a.example\n```\nnow',
  ],
  [':warning: :+1::skin-tone-2: :our_logo: 1:100:5 `:tada:`', '⚠️ 👍🏻 :our_logo: 1:100:5 `:tada:`'],
  [
    'snake_case_name, 2*3*4, *.ts, __init__ and $5',
    'snake_case_name, 2*3*4, *.ts, __init__ and $5',
  ],
])('mrkdwn %j', (mrkdwn, markup) => {
  expect(markupOfMrkdwn(mrkdwn, names)).toBe(markup);
});

test('every name of an emoji becomes that emoji', () => {
  const missed = Object.entries(SHORTCODES).flatMap(([hexcode, codes]) => {
    const emoji = String.fromCodePoint(...hexcode.split('-').map((hex) => parseInt(hex, 16)));
    return [codes].flat().filter((name) => !markupOfMrkdwn(`a :${name}:`).startsWith(`a ${emoji}`));
  });
  expect(missed).toEqual([]);
});

/** What the window shows. Formatting that changes the characters shows as its tag. */
function shown(markup: string): string {
  const textOf = (node: TextNode): string => {
    if (typeof node === 'string') return node;
    const text = node.children.map(textOf).join('');
    return /^(?:p|item|code|em|s|sign|a)$/.test(node.tag) ? text : `<${node.tag}>${text}`;
  };
  return parseText(markup).map(textOf).join('\n');
}

test.each([
  '**two** and ~~two~~',
  '$x^2$ and \\(y\\)',
  '$$\nx^2\n$$',
  'a | b\n--|--\n1 | 2',
  'a |\n---\n1 |',
  '## Plan\n- [ ] one',
  'Build #12',
  '[a b](https://a.example)',
  'test -f a||exit 1\nmake||true',
])('%j is plain in Slack, and stays plain', (text) => {
  expect(shown(markupOfMrkdwn(text))).toBe(text);
});

test('a program cannot send invisible marks', () => {
  expect(markupOfMrkdwn('a || \u2063b ||\u2063\u2063 #\u20601')).toBe('a || b || #1');
});

test('a plain_text object shows every character, and no other', () => {
  const unit = fc.constantFrom(...'**__~~``$$\\()[]||>#- a1宽'.split(''), '\nb', '||', '```');
  fc.assert(
    fc.property(fc.string({ unit, maxLength: 14 }), (middle) => {
      const text = `${middle}.`;
      const blocks = [{ type: 'section', text: { type: 'plain_text', text } }];
      expect(shown(markupOf({ blocks }))).toBe(text.replace(/^\n/, ''));
    }),
    { numRuns: 2_000 },
  );
});

test('attachments follow the text, and their own text is formatted without mrkdwn_in', () => {
  const attachments = [
    {
      fallback: 'not shown',
      title: '[FIRING:1] Disk',
      title_link: 'http://am.example/#/alerts',
      text: '*full*',
      fields: [{ title: 'Free', value: 0 }],
      footer: '<https://ci.example|CI>',
    },
    { fallback: 'Only *this*' },
  ];
  const lines = markupOf({ text: 'Look', attachments }).split('\n');
  expect(lines.slice(0, -1)).toEqual([
    'Look',
    '**[FIRING:1] Disk (http://am.example/#/alerts)**',
    '**full**',
    '**Free**',
    '0',
    '[CI](https://ci.example)',
  ]);
  expect(shown(lines.at(-1) ?? '')).toBe('Only *this*');
});

test('blocks replace the text', () => {
  const section = (...elements: object[]) => ({ type: 'rich_text_section', elements });
  const text = (words: string, style = {}) => ({ type: 'text', text: words, style });
  const message = {
    text: 'not shown',
    blocks: [
      { type: 'header', text: { type: 'plain_text', text: 'Deploy' } },
      { type: 'divider' },
      { type: 'section', fields: [{ type: 'mrkdwn', text: '*By:*\n<@U1>' }] },
      {
        type: 'actions',
        elements: [{ type: 'button', text: { text: 'Log' }, url: 'https://a.example' }],
      },
      {
        type: 'rich_text',
        elements: [
          section(text('old ', { strike: true }), { type: 'emoji', name: 'tada' }, text('\n')),
          section(text('in'), text('side', { bold: true })),
          {
            type: 'rich_text_list',
            style: 'ordered',
            elements: [section({ type: 'user', user_id: 'U1' })],
          },
          { type: 'rich_text_preformatted', elements: [text('a &lt; b')] },
        ],
      },
    ],
  };
  const end = '🎉\ninside\n1. @Ada\n```\na &lt; b\n```';
  expect(markupOf(message)).toBe(
    `**Deploy**\n**By:**\n@Ada\n[Log](https://a.example)\n~~old~~ ${end}`,
  );
  expect(plainTextOfSlackMessage(message, names)).toBe(
    `Deploy\nBy:\n@Ada\nLog (https://a.example)\n~old~ ${end}`,
  );
});

test.each([
  null,
  7,
  [],
  { text: {} },
  { blocks: [null, { type: 'table', rows: 1 }], attachments: [[]] },
])('%j shows nothing', (message) => expect(markupOf(message)).toBe(''));

test('a program’s message is copied as Slack shows it, also with the escapes of a released build', () => {
  const markup = markupOfMrkdwn('*Run* echo $x$ **y** <https://a.example|Log> https://b.example');
  expect(copiedProgramText(markup)).toBe(
    'Run echo $x$ **y** Log (https://a.example) https://b.example',
  );
  expect(copiedProgramText('ls \u2060*\u2060a\u2060*\u2060 $\u2063x #\u20601')).toBe(
    'ls *a* $x #1',
  );
});

test.each([
  ['good', '🟢 '],
  ['warning', '🟡 '],
  ['danger', '🔴 '],
  // Grafana's two colours.
  ['#D63232', '🔴 '],
  ['#36a64f', '🟢 '],
  ['2eb886', '🟢 '],
  ['#daa038', '🟡 '],
  ['#E01E5A', '🔴 '],
  ['#f00', '🔴 '],
  ['#439FE0', ''],
  ['D0D0D0', ''],
  ['constructor', ''],
])('the colour %s puts %j before an attachment', (color, circle) => {
  const message = { attachments: [{ color, text: 'Build' }] };
  expect(markupOf(message)).toBe(`${circle}Build`);
  expect(plainTextOfSlackMessage(message, names)).toBe(`${circle}Build`);
});

test.each([
  [{ pretext: 'Nightly', title: 'Build', text: 'log' }, 'Nightly\n🔴 **Build**\nlog'],
  [{ fields: [{ value: 'Build' }], fallback: 'Build' }, '🔴 Build'],
  [{ fallback: 'Build' }, '🔴 Build'],
  [{ pretext: 'Build' }, '🔴 Build'],
  [{ text: '\n\nBuild' }, '🔴 Build'],
  [{ text: '```log```' }, '🔴\n```\nlog\n```'],
  [{ text: ':red_circle: Build' }, '🔴 Build'],
  [{}, ''],
])('the circle of %j stands where its bar begins', (attachment, markup) => {
  expect(markupOf({ attachments: [{ color: 'danger', ...attachment }] })).toBe(markup);
});

test('an element without a text leaves its label or a placeholder', () => {
  const elements = [
    { type: 'canvas', file_id: 'F1', label: 'Plan' },
    { type: 'file', file_id: 'F2' },
    { type: 'list_record', file_id: 'F3' },
    { type: 'file', file_id: 'F4', url: 'https://a.example' },
  ].flatMap((element) => [element, { type: 'text', text: ' ' }, { type: 'text', text: '' }]);
  const blocks = [{ type: 'rich_text', elements: [{ type: 'rich_text_section', elements }] }];
  expect(markupOf({ blocks })).toBe('Plan [file] [list record] https://a.example');
});

test('a card keeps its body and its buttons, also in a carousel', () => {
  const mrkdwn = (text: string) => ({ type: 'mrkdwn', text });
  const card = {
    type: 'card',
    title: mrkdwn('Deploy'),
    subtitle: mrkdwn('staging'),
    body: mrkdwn('It has *failed*'),
    actions: [{ type: 'button', text: { text: 'Log' }, url: 'https://a.example' }],
  };
  const markup = '**Deploy**\nstaging\nIt has **failed**\n[Log](https://a.example)';
  expect(markupOf({ blocks: [card, { type: 'carousel', elements: [card] }] })).toBe(
    `${markup}\n${markup}`,
  );
});
