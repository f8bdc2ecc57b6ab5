/** Fuzzes the readers of WhatsApp's text, Telegram's and Slack's JSON, ZIP files and archives. What is accepted must round-trip. */
import { isDeepStrictEqual } from 'node:util';
import { type Archive, archiveLines } from '../../../shared/archive/archive.ts';
import { readArchiveFile } from '../../../shared/archive/archive-file.ts';
import {
  fileOf,
  importOf,
  nodeHost,
  sampleMessages,
  telegramChat,
  whatsAppExport,
  zipOf,
} from '../../../shared/archive/testing/exports.ts';
import { archivesOf, slackZip } from '../../../shared/archive/testing/slack-exports.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget, inputOf } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const messages = sampleMessages(14);
const NOTHING = new Uint8Array(0);
const RUNS = { shortRuns: 400, limitMs: 500 };

/** Dictionary: what separates the parts of a line, and long runs that would make a pattern slow. */
const textWords = [
  ...[
    '\n',
    '\r',
    '\r\n',
    '：',
    '\t',
    ': ',
    ' - ',
    '[',
    '] ',
    '<',
    '>',
    ' (',
    '"',
    '\u200e',
    '\u202f',
    '\ufeff',
    '\0',
  ],
  ...['PM', '下午', '٣', '31', '00', '1403', '9999', '15/03/24, 10:00 - ', '2024-02-30 24:00\t'],
  ...[
    'Ada: ',
    'Ada added you to a group in the community: ',
    ': \u200eLocation: https://a.example',
  ],
  ...['1', ' ', '<', '.', '\u200e', 'a.b (', 'a: ', ': http://'].map((word) => word.repeat(4_000)),
];

export function whatsApp(): FuzzTarget {
  const valid = ['en-US', 'de', 'ar-EG', 'fa', 'ko', 'vi'].flatMap((locale) =>
    (['android', 'iphone'] as const).map((system) =>
      inputOf(whatsAppExport(messages, { locale, system })),
    ),
  );
  return { draw: mutatedInputs({ valid, words: textWords }), check: checkImport, ...RUNS };
}

export function telegram(): FuzzTarget {
  const chat = telegramChat('Lake', messages.slice(0, 3));
  const text = { type: 'concat', text: [{ type: 'spoiler', text: { type: 'plain', text: 'a' } }] };
  const blocks = [{ items: [{ text }] }, { rows: [{ cells: [{ text }] }] }];
  const rich = { messages: [{ date: '2024-03-15T10:00:00', rich_message: { blocks } }] };
  const valid = [chat, rich, { chats: { list: [chat, chat] } }].flatMap((one) =>
    [0, 1].map((indent) => inputOf(JSON.stringify(one, null, indent))),
  );
  const fields =
    '"text":[{"type":"spoiler","text":"a\\nb"},null,1] "from":null "from":"\\t" "type":"service" "poll":{"answers":[7]} "members":{} "name":[] "forwarded_from":0';
  const words = [
    ...fields.split(' ').map((field) => `${field},`),
    ...'{ } [ ] " \\ , : \\r \\ud800 \\x0C \\x \n'.split(' '),
  ];
  return { draw: mutatedInputs({ valid, words }), check: checkImport, ...RUNS };
}

/** The input is one day's file. */
export function slack(): FuzzTarget {
  const elements = [
    { type: 'rich_text_list', elements: [{ elements: [{ type: 'text', text: 'a' }] }] },
  ];
  const day = [
    {
      ts: '1700000000.1',
      user: 'U1',
      text: '*a* <@U2> <https://a.example|b> ```c```',
      files: [{ name: 'd' }],
    },
    { ts: '1700000001.1', thread_ts: '1700000000.1', blocks: [{ type: 'rich_text', elements }] },
    { ts: '1700000002.1', username: 'CI', attachments: [{ title: 'e', fields: [{ value: 1 }] }] },
  ];
  const words = [
    ...String.raw`{ } [ ] " , : null 1e99 \r \n \t \ud800 "subtype":"channel_join", "files":7, "indent":-1,`.split(
      ' ',
    ),
    ...['<', '<a:', ' *a', '`', ' (http://', ':a', ' '].map((word) => word.repeat(4_000)),
  ];
  const check = async ([bytes = NOTHING]: FuzzInput): Promise<void> => {
    // It throws if the members could not read an archive.
    await archivesOf(slackZip({ 'lab/2023-11-14.json': bytes }));
  };
  return { draw: mutatedInputs({ valid: [inputOf(JSON.stringify(day))], words }), check, ...RUNS };
}

export function zip(): FuzzTarget {
  const content = whatsAppExport(messages.slice(0, 2), { locale: 'de', system: 'iphone' });
  const valid = [false, true].flatMap((isZip64) =>
    [false, true].map((isStored) => [
      zipOf(
        [
          { name: 'a.jpg', content: 'x' },
          { name: 'result.json', content: '{}' },
          { name: '_chat.txt', content, isStored },
        ],
        isZip64,
      ),
    ]),
  );
  return { draw: mutatedInputs({ valid }), check: checkImport, ...RUNS };
}

export function archives(): FuzzTarget {
  const valid = [inputOf(textOfArchive({ title: 'Lake', source: 'Telegram', messages }))];
  const check = async ([bytes = NOTHING]: FuzzInput): Promise<void> => {
    const read = await readArchiveFile(fileOf(bytes), nodeHost);
    if (read.ok) await checkRoundTrip(read.value);
  };
  return { draw: mutatedInputs({ valid, words: textWords }), check, ...RUNS };
}

async function checkImport([bytes = NOTHING]: FuzzInput): Promise<void> {
  let read = await importOf(bytes);
  if (read.ok && read.value.kind === 'account')
    read = await importOf(bytes, '', read.value.chats[0]?.id);
  if (!read.ok || read.value.kind !== 'readings') return;
  assertInvariant(read.value.readings.length > 0, 'accepted without a reading');
  for (const { archive } of read.value.readings) await checkRoundTrip(archive);
}

async function checkRoundTrip(archive: Archive): Promise<void> {
  const again = await readArchiveFile(fileOf(textOfArchive(archive)), nodeHost);
  assertInvariant(again.ok, 'the members could not read this archive');
  // UTF-8 has no lone surrogates.
  const wellFormed = (text: string): string => Buffer.from(text).toString();
  const sent = archive.messages.map((one) => ({
    ...one,
    author: wellFormed(one.author),
    text: wellFormed(one.text),
  }));
  assertInvariant(
    isDeepStrictEqual(again.value.messages, sent),
    'the members would read something else',
  );
}

function textOfArchive(archive: Archive): string {
  return [...archiveLines(archive)].join('');
}
