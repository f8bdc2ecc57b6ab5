/** Permissions on topics, and which message a topic assignment applies to. */
import { idOf, keyOf, messageOf } from '../../protocol/testing/entries.ts';
import type { Message } from '../../protocol/types.ts';
import { TOPIC } from '../record-types.ts';
import { unsignedWith } from '../testing/unsigned.ts';
import { findTopicByName, TopicDirectory } from './topic-directory.ts';
import { type TopicAssignments, type TopicAction, topicOf } from '../topic.ts';
import { expect, test } from 'vitest';

const topic = 'c0ffee00c0ffee00';
const [ADMIN, BEN, CLEO, STRANGER] = [1, 2, 3, 9];
const isAuthorised = (who: string): boolean => who !== keyOf(STRANGER);
const rights = {
  isAuthorised,
  isAuthorisedByFinalLog: isAuthorised,
  admins: new Set([keyOf(ADMIN)]),
  personOf: (who: string) => who,
  finalPersonOf: (who: string) => who,
  isAdminPerson: (who: string) => who === keyOf(ADMIN),
  isFinalAdminPerson: (who: string) => who === keyOf(ADMIN),
  isFinalAdmin: (who: string) => who === keyOf(ADMIN),
};

const opens = { topic, verb: 'open', name: 'Trip' } as const;
const renames = { topic, verb: 'rename', name: 'Lake' } as const;
const [closes, reopens] = [
  { topic, verb: 'close' },
  { topic, verb: 'reopen' },
] as const;

const announces = { topic, verb: 'announce' } as const;

function act(n: number, author: number, what: TopicAction): Message & { readonly seq: number } {
  return { ...messageOf(n, author), seq: n, body: unsignedWith(TOPIC, what) };
}

test.each<[string, readonly (readonly [number, TopicAction])[], object | undefined]>([
  ['any member opens a topic', [[BEN, opens]], { name: 'Trip', by: keyOf(BEN), isClosed: false }],
  ['a stranger opens none', [[STRANGER, opens]], undefined],
  [
    'the first of two has opened it',
    [
      [BEN, opens],
      [ADMIN, { ...opens, name: 'TRIP' }],
    ],
    { name: 'Trip', by: keyOf(BEN) },
  ],
  [
    'that member renames and closes it',
    [
      [BEN, opens],
      [BEN, renames],
      [BEN, closes],
    ],
    { name: 'Lake', isClosed: true },
  ],
  [
    'so does an admin',
    [
      [BEN, opens],
      [BEN, closes],
      [ADMIN, renames],
      [ADMIN, reopens],
    ],
    { name: 'Lake', isClosed: false },
  ],
  [
    'nobody else does',
    [
      [BEN, opens],
      [CLEO, renames],
      [CLEO, closes],
    ],
    { name: 'Trip', isClosed: false },
  ],
  [
    'an admin who reserves a topic takes it over from its opener',
    [
      [BEN, opens],
      [ADMIN, closes],
      [ADMIN, announces],
      [BEN, reopens],
    ],
    { by: keyOf(ADMIN), isForAnnouncements: true },
  ],
  ['a new name opens nothing', [[ADMIN, renames]], undefined],
])('%s, final or not', (_, acts, expected) => {
  const topics = new TopicDirectory(() => true);
  const messages = acts.map(([author, what], i) => act(i + 1, author, what));
  const wanted = expected === undefined ? [] : [expected];
  for (const message of messages) topics.applyPending(message, rights);
  expect(topics.all).toMatchObject(wanted);
  for (const message of messages) topics.applyFinal(message, rights);
  expect(topics.all).toMatchObject(wanted);
});

test('a forged record opens no topic', () => {
  const topics = new TopicDirectory(() => false);
  topics.applyFinal(act(1, BEN, opens), rights);
  expect(topics.all).toEqual([]);
});

test('topic lookup ignores case, spacing and invisible characters', () => {
  const known = { id: topic, name: 'Hütte am See', by: keyOf(BEN), isClosed: false };
  expect(findTopicByName([known], ' HU\u0308TTE  am\u200b see')).toBe(known);
  expect(findTopicByName([known], 'Hütte')).toBeUndefined();
});

test("a topic assignment applies to its author's next record, if that names it as its predecessor", () => {
  const topicAssignments: TopicAssignments = {};
  const take = (n: number, author: number, after: number, assignedTopic: string | null = null) =>
    topicOf(
      topicAssignments,
      { id: idOf(n), author: keyOf(author), after: idOf(after) },
      assignedTopic === null
        ? { kind: 'text' }
        : { kind: 'topic-assignment', topic: assignedTopic },
    );
  take(2, BEN, 1, topic);
  expect([take(3, CLEO, 2), take(4, BEN, 2), take(5, BEN, 4)]).toEqual([
    undefined,
    topic,
    undefined,
  ]);
  take(6, BEN, 5, topic);
  expect(take(7, BEN, 5)).toBeUndefined();
  expect(topicAssignments).toEqual({});
});

test.each([
  ['an admin’s word after closing', ADMIN, [closes, announces], [true, true]],
  ['a rename', ADMIN, [closes, announces, renames], [true, true]],
  ['a reopening', ADMIN, [closes, announces, reopens], [false, undefined]],
  ['another closing', ADMIN, [closes, announces, closes], [true, undefined]],
  ['a topic that is open', ADMIN, [closes, reopens, announces], [false, undefined]],
  ['an opener who is no admin', BEN, [closes, announces], [true, undefined]],
])('announcements and %s, pending or final', (_, author, actions, expected) => {
  const directory = new TopicDirectory(() => true);
  const records = [opens, ...actions].map((action, i) => act(i + 1, author, action));
  for (const stage of ['applyPending', 'applyFinal']) {
    for (const record of records) directory[stage](record, rights);
    const [{ isClosed, isForAnnouncements }] = directory.all;
    expect([isClosed, isForAnnouncements]).toEqual(expected);
  }
});
