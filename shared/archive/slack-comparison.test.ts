import { archiveFileName } from '../files/archive-name.ts';
import { readArchiveFile } from './archive-file.ts';
import { readArchiveHead } from './archive-summary.ts';
import { readChannel } from './slack.ts';
import { compareChannels } from './slack-comparison.ts';
import { fileOf, nodeHost } from './testing/exports.ts';
import {
  LAB_DAYS,
  slackMessage,
  slackZip,
  tsAt,
  utcTimeOf,
  workspaceOf,
} from './testing/slack-exports.ts';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const DAY = 1_440;
const named = (title, content) => ({ ...fileOf(content), name: archiveFileName(title) });
const timeOf = (time) => Date.parse(`${time.replace(' ', 'T')}Z`);

/** An export with a message at each of these minutes, whose text is that number. */
function exportOf(minutes, channel = { id: 'C1', name: 'lab' }) {
  const days = Map.groupBy(
    minutes.map((at) => slackMessage(at, String(at))),
    ({ ts }) => `${channel.name}/${utcTimeOf(ts * 1000).slice(0, 10)}.json`,
  );
  return { 'channels.json': [channel], ...Object.fromEntries(days) };
}

/** Imports what the group's archives lack of the export's first channel. */
async function importInto(archives, files, localTimeOf = utcTimeOf) {
  const workspace = await workspaceOf(slackZip(files));
  const [channel] = workspace.channels;
  const comparison = (await compareChannels([channel], archives, nodeHost, timeOf)).get(channel);
  const options = { covered: comparison?.covered, localTimeOf, store: (bytes) => bytes };
  const [archive] = (await readChannel(workspace, channel, nodeHost, options)).archives;
  const file = archive && named(archive.title, Buffer.concat(archive.pieces));
  const messages = file ? (await readArchiveFile(file, nodeHost)).value.messages : [];
  return { comparison, file, texts: messages.map(({ text }) => text) };
}

test('a later export brings what is older, newer or in a gap, and then nothing', async () => {
  const all = [-9 * DAY, 0, 1, 2, 9 * DAY, 20 * DAY, 30 * DAY];
  const march = await importInto([], exportOf([0, 1]));
  const april = await importInto([march.file], exportOf([20 * DAY]));
  const june = await importInto([march.file, april.file], exportOf(all));
  expect(march.comparison).toBeUndefined();
  expect(june.texts).toEqual([-9 * DAY, 2, 9 * DAY, 30 * DAY].map(String));
  expect(june.comparison.missing).toEqual([-9 * DAY, 30 * DAY].map((at) => Number(tsAt(at))));
  const again = await importInto([march.file, april.file, june.file], exportOf(all));
  expect([again.comparison.missing, again.texts]).toEqual([null, []]);
  const withoutMarch = await importInto([april.file, june.file], exportOf(all));
  expect(withoutMarch.texts).toEqual(['0', '1']);
});

test('the comparison is exact within a minute, whatever zone the first import was made in', async () => {
  const first = await importInto([], exportOf([0]), (time) => utcTimeOf(time + 9 * 3_600_000));
  const late = slackMessage(0, 'Late', { ts: tsAt(0).replace(/0$/, '1') });
  const files = { 'lab/2024-03-15.json': [slackMessage(0, '0'), late] };
  expect((await importInto([first.file], files)).texts).toEqual(['Late']);
});

test('a renamed channel is recognised, and another workspace’s namesake is not', async () => {
  const { file } = await importInto([], exportOf([0]));
  expect((await importInto([file], exportOf([0, 1], { id: 'C1', name: 'wet' }))).texts).toEqual([
    '1',
  ]);
  expect((await importInto([file], exportOf([0], { id: 'C7', name: 'lab' }))).texts).toEqual(['0']);
});

test('a stored archive without periods is compared by its times, and a new reply is marked', async () => {
  const stored = readFileSync(
    new URL('testdata/72161344e-slack.chat-archive.txt', import.meta.url),
  );
  const archives = [named('#lab', stored)];
  expect((await importInto(archives, LAB_DAYS)).comparison.missing).toBeNull();
  const reply = slackMessage(2 * DAY, 'Broken again', { thread_ts: tsAt(1) });
  const later = await importInto(archives, { ...LAB_DAYS, 'lab/2024-03-17.json': [reply] });
  expect(later.texts).toEqual(['↳ Broken again']);
});

test('a logged deletion is nothing new', async () => {
  const { file } = await importInto([], exportOf([0]));
  const deletion = slackMessage(DAY, 'A regret', { subtype: 'message_deleted' });
  const later = await importInto([file], { ...exportOf([0]), 'lab/2024-03-16.json': [deletion] });
  expect(later.comparison.missing).toBeNull();
});

test('an archive whose file is absent makes its channel uncertain', async () => {
  const absent = {
    name: archiveFileName('#lab (2)'),
    size: 99,
    read: async () => new Uint8Array(0),
  };
  expect((await importInto([absent], exportOf([0]))).comparison.isUncertain).toBe(true);
});

test('the head has the count and the dates, although the newest message is a reply further up', async () => {
  const { file } = await importInto([], LAB_DAYS);
  expect(await readArchiveHead(file, nodeHost)).toMatchObject({
    count: 5,
    dates: ['2024-03-15 10:00', '2024-03-16 10:00'],
  });
});

test('malformed optional lines of a head are ignored', async () => {
  const head =
    'Lockstep chat archive 1\nFrom: Slack\nMessages: 1\nDates: 2024-13-01 00:00 to x\nCovers: 3/1 a/b 4 5/6\n\n';
  expect(await readArchiveHead(fileOf(head), nodeHost)).toMatchObject({
    dates: null,
    periods: [[5, 6]],
  });
});
