/** Which pending messages stand in a topic that is reserved for announcements. */
import { expect, test } from 'vitest';
import { foldPending } from './fold-pending.ts';
import { pendingJudge } from './pending-message.ts';

const topic = 'c0ffee00c0ffee00';
const RESERVED = [{ id: topic, isClosed: true, isForAnnouncements: true }] as const;

const record = (sentAt: number, author: string, payload: object) => ({
  id: `m${sentAt}`,
  author,
  sentAt,
  writtenAt: sentAt,
  provisionalSeq: null,
  payload,
});
const says = (sentAt: number, author: string, text: string) => ({
  ...record(sentAt, author, { kind: 'text', text }),
  topic,
});

test('what a member writes after a pending closing stands outside, until the topic is reopened', () => {
  const pending = [
    says(1, 'ben', 'Before'),
    says(2, 'ben', 'To be edited'),
    record(3, 'ada', { kind: 'topic', topic, verb: 'close' }),
    says(4, 'ada', 'News'),
    says(5, 'ben', 'Late'),
    record(6, 'ben', { kind: 'edit', message: 'm2', text: 'Edited' }),
    record(7, 'ben', { kind: 'move', message: 'm5', topic, asAdmin: false }),
  ];
  const judged = (messages, topics) =>
    messages.map(pendingJudge(messages, topics, (who) => who === 'ada'));
  const inTopic = (messages) =>
    foldPending(messages).rows.flatMap((row) => (row.topic === topic ? row.text : []));
  const reserved = judged(pending, RESERVED);
  expect(inTopic(reserved)).toEqual(['Before', 'News']);
  expect(inTopic(judged(reserved, []))).toEqual(['Before', 'Edited', 'News', 'Late']);
});
