import { zipOf } from './testing/exports.ts';
import { archivesOf, slackEntries, slackMessage, tsAt } from './testing/slack-exports.ts';
import { expect, test } from 'vitest';

test('a channel above an archive’s limit becomes several archives, and a reply to a far older thread stays at its time', async () => {
  const long = Array.from({ length: 220 }, (_, at) => slackMessage(at, '語'.repeat(100_000)));
  const day = [...long, slackMessage(220, 'Late', { thread_ts: tsAt(0) })];
  const entries = slackEntries({ 'lab/2024-03-15.json': day }).map((one) => ({
    ...one,
    isStored: true,
  }));
  const [{ archives }] = await archivesOf(zipOf(entries));
  expect(archives.map(({ messages, title }) => [title, messages.length])).toEqual([
    ['#lab', 213],
    ['#lab (2)', 8],
  ]);
  expect(archives[1].messages.at(-1).text).toBe('↳ Late');
});
