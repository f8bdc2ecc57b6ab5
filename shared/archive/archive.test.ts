import { archiveFileName, archiveTitleIn } from '../files/archive-name.ts';
import { canBeOpened, isFileName } from '../files/names.ts';
import { asSpoiler } from '../markup/spoilers.ts';
import { parseSearch } from '../view/search-text.ts';
import { ARCHIVE_BYTES_MAX, archivedName, archiveLines } from './archive.ts';
import { readArchiveFile } from './archive-file.ts';
import { searchArchive } from './search.ts';
import { linesOf } from './streams.ts';
import { fileOf, nodeHost, sampleMessages } from './testing/exports.ts';
import fc from 'fast-check';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const written = (messages) =>
  [...archiveLines({ title: 'Lake', source: 'WhatsApp', messages })].join('');
const read = (text) => readArchiveFile(fileOf(text), nodeHost);
const [first] = sampleMessages(1);

test('no name or text can pose as another message', async () => {
  const text = fc
    .array(
      fc.constantFrom('\n', '\t', ':', ' ', 'a', '\u2028', first.time, ' [attachment left out]'),
    )
    .map((all) => all.join(''));
  const message = fc.record({ author: text.map(archivedName), text, hadAttachment: fc.boolean() });
  await fc.assert(
    fc.asyncProperty(fc.array(message, { minLength: 1 }), async (all) => {
      const messages = all.map((one) => ({ ...one, time: first.time }));
      expect((await read(written(messages))).value.messages).toEqual(messages);
    }),
  );
});

test('an archive opens under any title', () => {
  for (const title of ['', '../a\u202e', '語'.repeat(200)]) {
    const name = archiveFileName(title);
    expect([isFileName(name), canBeOpened(name), archiveTitleIn(name) !== null]).toEqual([
      true,
      true,
      true,
    ]);
  }
});

const RELEASES = [
  '74bf3fa6',
  '93946768',
  '28ed89e6',
  '36bebdaa5',
  'cff1efbd2',
  'd2b2d5906',
  '2a780de3d',
  '72161344e',
];

test.each(RELEASES)('an archive of %s opens whole', async (release) => {
  const file = readFileSync(new URL(`testdata/${release}.chat-archive.txt`, import.meta.url));
  const messages = [
    ['2024-03-15 14:07', 'Ada', 'Packing list:\n\n\ttent and stove 🏕️', false],
    ['2024-03-15 14:09', 'Ben', '<Media omitted>', true],
    ['2024-03-16 09:30', 'ليلى', 'إلى اللقاء', false],
    ['2024-03-16 23:59', '', 'Cy left', false],
  ].map(([time, author, text, hadAttachment]) => ({ time, author, text, hadAttachment }));
  expect((await read(file)).value).toEqual({ title: 'Lake weekend', source: 'WhatsApp', messages });
});

test.each(RELEASES.slice(RELEASES.indexOf('72161344e')))(
  'an archive of %s from Slack opens whole, with its thread',
  async (release) => {
    const name = `testdata/${release}-slack.chat-archive.txt`;
    const messages = [
      ['2024-03-15 10:00', '', '@ben has joined the channel'],
      ['2024-03-15 10:01', 'Ada Byron', '@ben is the centrifuge in #実験 free?'],
      ['2024-03-16 10:00', 'ben', 'The centrifuge is repaired 🎉', { isReply: true }],
      [
        '2024-03-15 10:02',
        'Ada Byron',
        'R&D: the plan (https://a.example)\nrun.csv',
        { hadAttachment: true },
      ],
      ['2024-03-15 10:03', 'CI', 'Build 7 failed'],
    ].map(([time, author, text, marks]) => ({
      time,
      author,
      text,
      hadAttachment: false,
      ...marks,
    }));
    const { value } = await read(readFileSync(new URL(name, import.meta.url)));
    expect(value).toEqual({ title: '#lab', source: 'Slack', messages });
  },
);

const good = written([first]);

test.each([
  [good.replace('archive 1', 'archive 2'), { kind: 'not-archive' }],
  [good.replace('WhatsApp', 'Ben, who signed it'), { kind: 'not-archive' }],
  [good.replace('Messages: 1', 'Messages: 2'), { kind: 'damaged' }],
  [good.replace(/12-09(?=.*\t)/, '13-09'), { kind: 'bad-line', line: 8 }],
  [good + '\t\n'.repeat(300_000), { kind: 'too-long', line: expect.any(Number) }],
  [good + 'a'.repeat(2_000_000), { kind: 'too-long', line: 9 }],
])('a hostile archive is refused %#', async (text, error) => {
  expect(await read(text)).toEqual({ ok: false, error });
});

test('an archive above the size limit is refused unread', async () => {
  const file = { size: ARCHIVE_BYTES_MAX + 1, read: () => Promise.reject(new Error('read')) };
  expect(await readArchiveFile(file, nodeHost)).toEqual({
    ok: false,
    error: { kind: 'too-large' },
  });
});

test('lines are the same wherever a chunk ends', async () => {
  const text = 'a\r\nb\r\r\nc\rd\n\ne\r';
  for (let cut = 0; cut <= text.length; cut++) {
    const lines = [];
    for await (const batch of linesOf([text.slice(0, cut), text.slice(cut)])) lines.push(...batch);
    expect(lines).toEqual(['a', 'b', 'c', 'd', '', 'e']);
  }
});

test.each([
  ['kase', [0, 1]],
  ['kase from:ben', [1]],
  ['before:2024-03-02', [0]],
  ['after:2024-03-02', [1, 2]],
  ['butler', []],
])('searching for %j', async (typed, hits) => {
  const messages = [
    ['Ada', 'Käse'],
    ['Ben', 'Bergkäse'],
    ['Ben', asSpoiler('butler')],
  ].map(([author, text], at) => ({ author, text, time: `2024-03-0${at + 1} 00:00` }));
  expect(await searchArchive(messages, parseSearch(typed), nodeHost.pause)).toEqual(hits);
});
