import { readExport } from './read-export.ts';
import {
  fileOf,
  importOf,
  nodeHost,
  sampleMessages,
  telegramChat,
  whatsAppExport,
  zipOf,
} from './testing/exports.ts';
import { expect, test } from 'vitest';

const OPTIONS = { latestDay: '2026-01-01' };
const MESSAGES = sampleMessages(60);
const content = whatsAppExport(MESSAGES, { locale: 'en-GB', system: 'iphone' });
const OTHERS = [
  { name: '__MACOSX/._chat.txt', content: 'x' },
  { name: 'photo.jpg', content: new Uint8Array(999), isStored: true },
  { name: 'shopping.txt', content: 'milk' },
];

test.each([
  ['an iPhone’s', zipOf([...OTHERS, { name: '_chat.txt', content }])],
  ['Android’s', zipOf([...OTHERS, { name: 'WhatsApp Chat with Lake.txt', content }])],
  ['a stored', zipOf([{ name: 'folder/any.txt', content, isStored: true }])],
  ['a ZIP64', zipOf([...OTHERS, { name: '_chat.txt', content }], true)],
])('the chat is found in %s file', async (_, zip) => {
  const { value } = await importOf(zip, 'WhatsApp Chat - Lake.zip');
  expect(value.readings[0].archive.messages).toEqual(MESSAGES);
});

const forwarded = whatsAppExport(sampleMessages(3), { locale: 'de', system: 'android' });
const json = JSON.stringify(telegramChat('Quay', sampleMessages(60)));
const zipWith = (files) =>
  zipOf(Object.entries(files).map(([name, text]) => ({ name, content: text })));

test.each([
  [
    'WhatsApp Chat with Quay (1).zip',
    { '_chat.txt': forwarded, 'result.json': json, 'WhatsApp Chat with Quay.txt': content },
  ],
  [
    'renamed.zip',
    {
      'result.json': '{"ok": true}',
      '_chat.txt': 'Notes',
      'renamed.txt': '',
      'Chat de WhatsApp con Quay.txt': content,
    },
  ],
  ['renamed.zip', { '00000007-WhatsApp Chat with Tom.txt': forwarded, '_chat.txt': content }],
  [
    'Quay.zip',
    {
      'Export/files/result.json': '{}',
      'Export/files/_chat.txt': forwarded,
      'Export/result.json': json,
    },
  ],
  ['Quay.zip', { 'readme.txt': 'Our chat', 'old/_chat.txt': content }],
])('no attachment takes the place of the chat %#', async (name, files) => {
  const { value } = await importOf(zipWith(files), name);
  expect(value.readings[0].archive.messages).toHaveLength(60);
});

const flipped = zipOf([{ name: '_chat.txt', content, isStored: true }]);
flipped[500] ^= 1;

test.each([
  ['damaged', flipped],
  ['damaged', flipped.subarray(0, 900)],
  ['encrypted', zipOf([{ name: '_chat.txt', content, flags: 1 }])],
  ['no-chat', zipOf([OTHERS[1]])],
  ['no-chat', zipOf([])],
  ['several-chats', zipWith({ 'result.json': json, 'WhatsApp Chat with Quay.txt': content })],
  [
    'damaged',
    zipOf([
      { name: '_chat.txt', content, size: 9 },
      { name: 'a.txt', content },
    ]),
  ],
  [
    'several-chats',
    zipOf([
      { name: 'a.txt', content },
      { name: 'b.txt', content },
    ]),
  ],
])('refusal %#: %s', async (kind, zip) => {
  expect(await importOf(zip)).toEqual({ ok: false, error: { kind } });
});

test.each([
  ['too-large', undefined],
  ['damaged', 1_000],
])('a ZIP bomb is refused as %s before it is unpacked', async (kind, size) => {
  const bomb = zipOf([{ name: '_chat.txt', content: new Uint8Array(20_000_000), size }]);
  let unpacked = 0;
  const decoder = () => ({ decode: (bytes) => ((unpacked += bytes?.length ?? 0), 'a') });
  const read = await readExport(fileOf(bomb), { ...nodeHost, decoder }, OPTIONS);
  expect(read).toEqual({ ok: false, error: { kind } });
  expect(unpacked).toBeLessThanOrEqual(1_000);
});

test('a central directory above the limit is refused before it is read', async () => {
  const directoryBytes = 40_000_000;
  const zip = Buffer.concat([
    zipOf([OTHERS[1]]).subarray(0, 4),
    Buffer.alloc(directoryBytes),
    zipOf([]),
  ]);
  zip.writeUInt32LE(directoryBytes, zip.length - 10);
  zip.writeUInt32LE(4, zip.length - 6);
  zip.writeUInt32LE(0x02014b50, 4);
  const file = fileOf(zip);
  let longestRead = 0;
  const read = (from, length) => (
    (longestRead = Math.max(longestRead, length)),
    file.read(from, length)
  );
  expect((await readExport({ ...file, read }, nodeHost, OPTIONS)).error).toEqual({
    kind: 'too-large',
  });
  expect(longestRead).toBeLessThan(1_000_000);
});

test('a ZIP file with too many texts is refused', async () => {
  async function* listZip() {
    for (let count = 0; count < 100_001; count++) yield { filename: 'a.txt' };
  }
  const read = await readExport(fileOf(zipOf([])), { ...nodeHost, listZip }, OPTIONS);
  expect(read.error).toEqual({ kind: 'too-large' });
});

test('a name that leads out of its folder does not refuse the file', async () => {
  const { value } = await importOf(zipWith({ '../notes.txt': 'x', '_chat.txt': content }));
  expect(value.readings[0].archive.messages).toEqual(MESSAGES);
});
