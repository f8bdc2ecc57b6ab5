/** Which texts may ring when their deletions and hidings arrive with them, or before them. */
import {
  answers,
  answersInThread,
  deletes,
  hides,
  says,
} from '../../../shared/view/testing/log-builder.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { PushRecordTracker } from './record-tracker.ts';
import { expect, test } from 'vitest';

const [ADMIN, BEN, CLEO] = [1, 2, 3];

/** Mia has written every message that is answered. */
function tracker(isTrusted = true) {
  return new PushRecordTracker({
    group: { roster: { isAuthorised: () => true }, personOf: (key) => key },
    history: { find: async () => ({ author: 'mia' }), isTrusted: () => isTrusted },
  });
}

const [text, reply] = [says(2, BEN, 'text'), answers(2, BEN, 1, 'reply')];

test.each([
  ['a reply', [reply], ['reply']],
  ['a reply with its deletion', [reply, deletes(3, BEN, 2)], []],
  ['a reply with its hiding', [reply, hides(3, ADMIN, 2)], []],
  ['a text with its deletion', [text, deletes(3, BEN, 2)], []],
  ['a text after its hiding', [hides(3, ADMIN, 2), text], []],
  ['a text after another member’s deletion', [deletes(3, CLEO, 2), text], ['text']],
  ['a text shown again', [hides(3, ADMIN, 2), hides(4, ADMIN, 2, false), text], ['text']],
])('%s', (_, messages, expected) => {
  const alerts = tracker()
    .add(messages)
    .filter(({ isValid }) => isValid());
  expect(alerts.map((alert) => alert.text)).toEqual(expected);
});

test('an unsigned text is never pushed', () => {
  expect(
    tracker(false)
      .add([text])
      .map(({ isValid }) => isValid()),
  ).toEqual([false]);
});

test('a reply mentions the person that it answers, and is new only once', async () => {
  const records = tracker();
  const alerts = records.add([reply, reply]);
  await records.resolveReplies();
  expect(alerts).toMatchObject([{ mentioned: ['mia'] }]);
});

test('a receipt covers a record by its seq, or by a head in its author’s chain', () => {
  const records = tracker();
  records.add(
    ['a', 'b', 'c', 'd'].map((id, at) => ({
      ...text,
      id,
      after: 'abcd'[at - 1] ?? null,
      seq: at + 1,
    })),
  );
  const covered = (coveredTo, head) =>
    ['a', 'b', 'c', 'd'].filter((id) => records.isCovered(id, coveredTo, head)).join('');
  expect([
    covered(2),
    covered(0, { first: null, last: 'c' }),
    covered(0, { first: 'b', last: 'c' }),
  ]).toEqual(['ab', 'abc', 'bc']);
});

test('an answer that stays in its thread is news for those who have written there, also before this start', async () => {
  const stored = [answersInThread(2, CLEO, 1, 'earlier'), answersInThread(3, 4, 9, 'elsewhere')];
  const records = new PushRecordTracker({
    group: { roster: { isAuthorised: () => true }, personOf: (key) => key },
    history: {
      find: async () => says(1, ADMIN, 'root'),
      entries: async () => stored.map((message) => ({ ...message, kind: 'message' })),
      snapshot: () => ({ commit: 3, uncommitted: [] }),
    },
  });
  const [alert] = records.add([answersInThread(4, BEN, 1, 'answer')]);
  await records.resolveReplies();
  expect(alert.isThreadOnly).toBe(true);
  expect(new Set(alert.mentioned)).toEqual(new Set([ADMIN, BEN, CLEO].map(keyOf)));
});
