import fc from 'fast-check';
import { expect, test } from 'vitest';
import { asSpoiler } from '../markup/spoilers.ts';
import { JsonSplitter } from './json-splitter.ts';
import { telegramMessage } from './telegram-message.ts';
import { importOf, sampleMessages, telegramChat } from './testing/exports.ts';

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
])('%j', (fields, message) => {
  expect(telegramMessage({ date: '2024-03-15T10:00:00', from: 'Ada', ...fields })).toMatchObject(
    message,
  );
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
          found.push(...splitter.take(text.slice(at, at + step)));
        expect(found.map(({ json }) => json)).toEqual(list.map((one) => JSON.stringify(one)));
        expect(splitter.isComplete).toBe(true);
      },
    ),
  );
});
