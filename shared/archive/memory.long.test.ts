/** However far one file of an export inflates, its reader needs a bounded heap. Each export is read in a process of its own. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const HEAP_MB = 100;

const importOf = (path: string): string => JSON.stringify(new URL(path, import.meta.url).href);

/** It gets the files as [name, head, item, count, tail]. In an item, `#` is its number, and `<a*9>` a run of nine letters. */
const READER = `
  import { nodeHost, importOf, zipOf } from ${importOf('testing/exports.ts')};
  import { readChannel } from ${importOf('slack.ts')};
  const files = JSON.parse(process.argv[1]).map(([name, head, item = '', count = 0, tail = '']) => {
    const long = item.replaceAll(/<(.)\\*(\\d+)>/gs, (_, letter, length) => letter.repeat(length));
    const items = Array.from({ length: count }, (_, at) => Buffer.from(long.replaceAll('#', at + 1)));
    return { name, content: Buffer.concat([Buffer.from(head), ...items, Buffer.from(tail)]), isStored: true };
  });
  const { value, error } = await importOf(zipOf(files), 'export.zip');
  const options = { localTimeOf: () => '2026-03-01 12:00', store: () => null };
  const { workspace, readings } = value ?? {};
  const read = workspace && (await readChannel(workspace, workspace.channels[0], nodeHost, options));
  console.log(JSON.stringify(error?.kind ?? read?.messages ?? readings[0].archive.messages.length));`;

const CHANNELS = ['channels.json', '[{"id":"C1","name":"lab"}]'];
const DAY = ['lab/2026-03-01.json', '[{"ts":"1","text":"a"}]'];
const list = (name, item, count) => [name, '[', `${item},`, count, '{}]'];
const day = (item, count) => [CHANNELS, list(DAY[0], item, count)];
const users = (item, count) => [list('users.json', item, count), DAY];
const TELEGRAM = '{"type":"message","date":"2026-03-01T12:00:00"';
const telegram = (item, count) => [
  ['result.json', '{"messages":[', `${TELEGRAM},${item}},`, count, `${TELEGRAM},"text":"a"}]}`],
];
const STAMP = '15/03/2024, 14:07 - Ada: a';

test.each([
  ['a day of long messages', day('{"ts":"#","text":"<a*100000>"}', 1_300), 1_300],
  ['a day of many messages', day('{"ts":"#","text":"a"}', 500_000), 500_000],
  ['a day of texts that are trimmed', day('{"ts":"#","text":"<a*20>< *1000000>"}', 130), 130],
  ['users with long names', users('{"id":"U#","name":"<a*1000000>"}', 130), 1],
  ['users with long ids', users('{"id":"#<U*10000>","name":"a"}', 13_000), 'long-list'],
  ['many channels', [list('channels.json', '{"id":"C#","name":"c#"}', 700_000), DAY], 'long-list'],
  ['Telegram’s long names', telegram('"text":"a","from":"<a*1000000>"', 130), 131],
  ['Telegram’s long keys', [['result.json', '{"about":', '{"<a*1000000>":', 130, '']], 'damaged'],
  ['WhatsApp’s empty lines', [['_chat.txt', STAMP, '<\n*1000000>', 5, 'a']], 26],
  [
    'WhatsApp’s lines without a date',
    [['_chat.txt', STAMP.replace('15/03', '31/31'), '<\n*1000000>', 15, STAMP]],
    'bad-dates',
  ],
])('%s', async (_, files, outcome) => {
  const args = [`--max-old-space-size=${HEAP_MB}`, '--input-type=module', '-e', READER];
  const { stdout } = await promisify(execFile)(process.execPath, [...args, JSON.stringify(files)]);
  expect(JSON.parse(stdout)).toBe(outcome);
});
