import { asSpoiler } from '../markup/spoilers.ts';
import { JsonSplitter } from './json-splitter.ts';
import { telegramMessage } from './telegram-message.ts';
import { importOf, sampleMessages, telegramChat } from './testing/exports.ts';
import fc from 'fast-check';
import { expect, test } from 'vitest';

const MESSAGES = sampleMessages(400).filter(({ author }) => author !== '');
const CHAT = JSON.stringify(telegramChat('Lake', MESSAGES), null, 1);

test('a single chat is read, also with CRLF and a byte order mark', async () => {
  for (const content of [CHAT, `\ufeff${CHAT.replaceAll('\n', '\r\n')}`]) {
    const { value } = await importOf(content);
    expect(value.readings[0].archive).toEqual({
      title: 'Lake',
      source: 'Telegram',
      messages: MESSAGES,
    });
  }
});

test('an account lists its chats, and only the chosen one is read', async () => {
  const account = JSON.stringify({
    contacts: { list: [{ name: 'Ada' }] },
    chats: { list: [telegramChat('Private', MESSAGES), telegramChat('Silent', [])] },
    left_chats: { list: [telegramChat('Lake', MESSAGES.slice(0, 2))] },
  });
  const { chats } = (await importOf(account)).value;
  expect(chats).toMatchObject([
    { title: 'Private', messages: MESSAGES.length },
    { title: 'Lake', messages: 2 },
  ]);
  const { value } = await importOf(account, 'result.json', chats[1].id);
  expect(value.readings[0].archive).toMatchObject({
    title: 'Lake',
    messages: MESSAGES.slice(0, 2),
  });
});

test.each([
  [
    { text: ['a ', { type: 'text_link', text: 'map', href: 'https://a.example' }] },
    { text: 'a map (https://a.example)' },
  ],
  [{ text: [{ type: 'spoiler', text: 'he' }] }, { text: asSpoiler('he') }],
  [
    { text: 'a', forwarded_from: 'Cy' },
    { author: 'Ada', text: '[forwarded from Cy]\na' },
  ],
  [{ text: 'a', from: null }, { author: 'Deleted Account' }],
  [
    { file: 'x.tgs', sticker_emoji: '😄', text: '' },
    { text: '😄', hadAttachment: true },
  ],
  [
    { poll: { question: 'When?', answers: [{ text: 'May', voters: 2 }] } },
    { text: 'When?\n• May (2)' },
  ],
  [{ location_information: { latitude: 47.5, longitude: 9.4 } }, { text: '47.5, 9.4' }],
  [
    { type: 'service', actor: 'Ada', action: 'invite_members', members: ['Ben'] },
    { author: '', text: 'Ada: invite members (Ben)' },
  ],
  [
    { type: 'service', action: 'send_payment' },
    { author: '', text: 'send payment' },
  ],
  [{ type: 'service', actor: 'Ada', information_text: 'Closed' }, { text: 'Ada:\nClosed' }],
  [
    { type: 'service', actor: 'Ada', action: 'send_star_gift', gift_text: 'Enjoy' },
    { text: 'Ada: send star gift\nEnjoy' },
  ],
  [
    {
      type: 'service',
      actor: 'Ada',
      action: 'todo_append_tasks',
      items: [{ text: 'oars', id: 1 }],
    },
    { text: 'Ada: todo append tasks\n• oars' },
  ],
  [{ game_title: 'Darts', game_description: 'Aim' }, { text: 'Darts\nAim' }],
  [{ invoice_information: '{"title": "Boat", "description": "A day"}' }, { text: 'Boat\nA day' }],
  [
    { text: 'Go?', inline_bot_buttons: [[{ type: 'callback', text: 'Yes' }]] },
    { text: 'Go?\nYes' },
  ],
  [{ text: 'a', reactions: [{ type: 'emoji', emoji: '👍', count: 1 }] }, { text: 'a' }],
])('%j', (fields, message) => {
  expect(telegramMessage({ date: '2024-03-15T10:00:00', from: 'Ada', ...fields })).toMatchObject(
    message,
  );
});

/** A chat as Telegram indents it, whose second message has these fields. */
async function around(...fields) {
  const message = (own) =>
    `  {\n${['"date": "2025-05-20T18:30:00"', '"from": "Mia"', ...own].map((one) => `   ${one}`).join(',\n')}\n  }`;
  const messages = [['"text": "first"'], fields, ['"text": "last"']].map(message).join(',\n');
  const { value } = await importOf(`{\n "name": "Qu\\x07ay",\n "messages": [\n${messages}\n ]\n}`);
  const [{ archive, doubts }] = value.readings;
  const texts = archive.messages.map(({ text }) => text);
  expect([archive.title, texts.shift(), texts.pop()]).toEqual(['Qu ay', 'first', 'last']);
  return { texts, doubts };
}

test.each([
  [[String.raw`"text": "a\x1Bb\x00 C:\\x41"`], 'a\x1Bb\0 C:\\x41'],
  [[String.raw`"text": "C:\Users \u12"`], String.raw`C:\Users \u12`],
  [['"text": "a\x02b\tc"'], 'a\x02b\tc'],
  [
    ['"text": [{\n"type": "custom_emoji",\n"text": "🙂",\n"document_id": stickers/a (2).webp\n}]'],
    '🙂',
  ],
  [['"text": "a 7" pan :] or {"', '"id": 2'], 'a 7" pan :] or {'],
  [['"text": "say "yes", please"'], 'say "yes", please'],
  [['"text": "For you"', '"text": ""', '"text_entities": []'], 'For you'],
])('%j is not quite JSON, and is read', async (fields, text) => {
  expect(await around(...fields)).toMatchObject({ texts: [text], doubts: { skipped: [] } });
});

test.each(['"text" "a"', '"text": "a\nb"', '"id": x, "text": "a"', '"text": ["a",,]'])(
  'the message with %j is beyond repair, and costs only itself',
  async (field) => {
    expect(await around(field)).toMatchObject({
      texts: [],
      doubts: { skipped: [expect.any(Number)] },
    });
  },
);

test('a message that is too long for an archive becomes several', async () => {
  const { texts } = await around(`"text": "${'a'.repeat(200_005)}"`);
  expect(texts.map(({ length }) => length)).toEqual([200_000, 5]);
});

const plain = (text) => ({ type: 'plain', text });
const paragraph = (text) => ({ type: 'paragraph', text: plain(text) });

test('all words of the rich text editor come along', () => {
  const run = [
    { type: 'bold', text: plain('Take ') },
    { type: 'text_link', href: 'https://a.example', text: { type: 'italic', text: plain('this') } },
    { type: 'spoiler', text: plain('ferry') },
    { type: 'math', source: '=2' },
  ];
  const items = [
    { task_state: 'checked', content: 'text', text: plain('oars') },
    { task_state: 'none', content: 'blocks', blocks: [paragraph('rope')], num: '2.' },
  ];
  const blocks = [
    { type: 'heading', level: 1, text: { type: 'concat', text: run } },
    { type: 'divider' },
    { type: 'list', kind: 'ordered', items },
    { type: 'quote', content: 'blocks', blocks: [paragraph('Ahoy')], caption: plain('Tom') },
    {
      type: 'table',
      title: plain('Tides'),
      rows: [{ cells: [{ text: plain('low') }, { text: plain('9') }] }],
    },
    {
      type: 'photo',
      photo_skip_reason: 'file_type',
      caption: { text: plain('Quay'), credit: plain('Olga') },
    },
    { type: 'not_invented_yet', panels: [{ inner: paragraph('new') }] },
  ];
  expect(telegramMessage({ date: '2025-05-20T18:30:00', rich_message: { blocks } })).toMatchObject({
    text: `Take this (https://a.example)${asSpoiler('ferry')}=2\n☑ oars\n2. rope\nAhoy\nTom\nTides\nlow | 9\nQuay\nOlga\nnew`,
    hadAttachment: true,
  });
});

test('lists within lists are read', async () => {
  let block = paragraph('deep');
  for (let depth = 0; depth < 20; depth++) block = { type: 'list', items: [{ blocks: [block] }] };
  const { texts } = await around(`"rich_message": ${JSON.stringify({ blocks: [block] })}`);
  expect(texts).toEqual([`${'• '.repeat(20)}deep`]);
});

test.each([
  { part: true, blocks: [paragraph('a')] },
  { part: false, blocks: [paragraph('a'), { type: 'unsupported', unsupported: true }] },
])('a message that Telegram has exported in part is reported %#', async (rich) => {
  const found = await around(`"rich_message": ${JSON.stringify(rich)}`);
  expect(found).toMatchObject({ texts: ['a'], doubts: { partial: [13] } });
});

test('a message without a date is reported by its line', async () => {
  const { value } = await importOf(
    '{"messages": [\n{"date": "2024-03-15T10:00:00"},\n{"date": "soon"}]}',
  );
  expect(value.readings[0].doubts.skipped).toEqual([3]);
});

test.each([
  [CHAT.slice(0, -20), 'damaged'],
  [CHAT + CHAT, 'damaged'],
  [`{"a":${'['.repeat(100_000)}`, 'damaged'],
  ['{"version": 1}', 'unknown-format'],
  ['{"name": "Lake", "messages": []}', 'empty'],
])('refusal %#', async (content, kind) => {
  expect(await importOf(content)).toEqual({ ok: false, error: { kind } });
});

test('the splitter finds what JSON.parse finds, wherever the chunks end', () => {
  const values = fc.array(fc.oneof(fc.string(), fc.array(fc.jsonValue({ maxDepth: 3 }))));
  fc.assert(
    fc.property(
      fc.jsonValue({ maxDepth: 3 }),
      values,
      fc.integer({ min: 1, max: 9 }),
      (other, list, step) => {
        const text = JSON.stringify({ other, list });
        const splitter = new JsonSplitter((path) => path[0] === 'list' && path.length === 2);
        const found = [];
        for (let at = 0; at < text.length; at += step)
          found.push(...splitter.feed(text.slice(at, at + step)));
        expect(found.map(({ json }) => json)).toEqual(list.map((one) => JSON.stringify(one)));
        expect(splitter.isComplete).toBe(true);
      },
    ),
  );
});
