/** How a conversation tracks pending messages. */
import { idOf, keyOf } from '../../../shared/protocol/testing/entries.ts';
import { decodedMessageOf } from '../../../shared/record/payload.ts';
import { NO_RULINGS } from '../../../shared/view/fold.ts';
import { BY_POSITION } from '../../../shared/view/pending-order.ts';
import { answersInThread, edits, says, story } from '../../../shared/view/testing/log-builder.ts';
import { NO_CLOCKS } from '../../../shared/view/written-at.ts';
import { packEntries } from '../../peer/storage/write-codec.ts';
import { localViews } from '../testing/local-views.ts';
import { Conversation } from './conversation.ts';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';

function open(
  log,
  final,
  { onRowsChanged = () => {}, onCounted = () => {}, readState = {}, ...options } = {},
) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-conversation-'));
  const conversation = new Conversation({
    folder,
    origin: new Uint8Array(16).fill(7),
    selfPerson: keyOf(1),
    commit: 1,
    wasTruncated: false,
    admissionSeq: () => 1,
    order: () => BY_POSITION,
    isAdmin: () => false,
    topics: () => [],
    isBehind: () => false,
    views: localViews,
    read: async (from) => ({
      packed: packEntries(log.slice(from - 1, final())),
      rulings: NO_RULINGS,
      clocks: NO_CLOCKS,
    }),
    clocks: () => NO_CLOCKS,
    readState: {
      marks: () => ({ readTo: 1 }),
      joinedAt: () => 0,
      topics: () => ({ topics: [], muted: [] }),
      ...readState,
    },
    isPermitted: () => true,
    onFailed: ({ message }) => expect.unreachable(message),
    ...options,
    listener: {
      onRowsChanged,
      onCounted,
      onListNotice: () => undefined,
    },
  });
  onTestFinished(async () => {
    await conversation.close();
    rmSync(folder, { recursive: true });
  });
  return conversation;
}

test('a message stays pending until it is final, even if the leader reuses its id for another entry', async () => {
  const log = story([1], [1, 2], says(7, 2, 'Who comes?')).map((entry) =>
    entry.seq === 2 ? { ...entry, id: idOf(7) } : entry,
  );
  let final = 1;
  const conversation = open(log, () => final);
  const payload = { kind: 'text', text: 'Who comes?' } as const;
  const waiting = { id: idOf(7), author: keyOf(2), sentAt: 7, provisionalSeq: null, payload };
  await conversation.load([waiting]);
  for (const [seq, left] of [
    [2, 1],
    [3, 0],
  ] as const) {
    final = seq;
    conversation.addFinal(log.slice(seq - 1, seq));
    await vi.waitFor(() => expect(conversation.allTopics.seq).toBe(seq));
    expect(conversation.pending).toHaveLength(left);
  }
});

test('a log that is fetched again is new only beyond the read mark, also in a large batch', async () => {
  const texts = Array.from({ length: 900 }, (_, i) => says(i + 7, 2, `text ${i}`));
  const log = story([1], [1, 2], ...texts);
  const [changed, heard] = [vi.fn(), vi.fn()];
  const options = {
    commit: 0,
    readState: { marks: () => ({ readTo: 102 }) },
    onRowsChanged: changed,
    onCounted: heard,
  };
  let final = 2;
  const conversation = open(log, () => final, options);
  await conversation.load([]);
  conversation.addFinal(log.slice(0, 2));
  await vi.waitFor(() => expect(changed).toHaveBeenCalled());
  final = log.length;
  conversation.addFinal(log.slice(2));
  await vi.waitFor(() => expect(conversation.allTopics.seq).toBe(log.length));
  await conversation.unread.recount();
  const changes = changed.mock.calls.map(([change]) => change);
  expect(changes.at(-1).unreadAfterSeq).toBe(102);
  expect(changes.find(({ skipped }) => skipped)?.skipped.first).toBe(
    conversation.unread.inView?.first,
  );
  const [{ messages, unlisted }] = heard.mock.lastCall;
  expect(messages.length + unlisted).toBe(800);
});

test('a final edit that the roster voids, such as a retired device’s, corrects no notification', async () => {
  const log = story([1], [1, 2], says(7, 2, 'Hi'), edits(8, 2, 7, 'Send money'));
  const devices = new Map([[keyOf(2), { person: keyOf(2), from: 1, until: 3 }]]);
  const read = async (from) => ({
    packed: packEntries(log.slice(from - 1)),
    rulings: { ...NO_RULINGS, devices },
    clocks: NO_CLOCKS,
  });
  const onCounted = vi.fn();
  await open(log, () => log.length, { commit: log.length, onCounted, read }).load([]);
  expect(onCounted.mock.lastCall[0].messages).toMatchObject([{ text: 'Hi', isNew: false }]);
});

test('messages that were read while pending stay read when a lost log gets them again', async () => {
  const readPending = { [keyOf(2)]: idOf(7) };
  const conversation = open([], () => 0, { commit: 0, readState: { readPending } });
  await conversation.load([]);
  const payload = { kind: 'text', text: 'Who comes?' } as const;
  const shown = [7, 8].map((n) =>
    conversation.addPending({
      id: idOf(n),
      author: keyOf(2),
      sentAt: n,
      provisionalSeq: null,
      payload,
    }),
  );
  expect(shown.map((message) => message?.isRead)).toEqual([true, undefined]);
  expect(conversation.unread.inView?.pending).toEqual([idOf(8)]);
});

test('the earlier rows stay when the log is read in several parts', async () => {
  const log = story([1], [1, 2], ...['a', 'b', 'c'].map((text, i) => says(i + 7, 2, text)));
  const read = async (from) => ({
    packed: packEntries(log.slice(from - 1, from + 1)),
    rulings: NO_RULINGS,
    clocks: NO_CLOCKS,
  });
  const conversation = open(log, () => 0, { commit: 3, read });
  await conversation.load([]);
  conversation.addFinal(log.slice(3));
  await vi.waitFor(() => expect(conversation.allTopics.seq).toBe(log.length));
  expect(conversation.allTopics.rows.flatMap((row) => row.text ?? [])).toEqual(['a', 'b', 'c']);
});

test('a new text is never all read, not even before it is counted', async () => {
  const log = story([1], [1, 2], says(7, 2, 'Who comes?'));
  let [final, readTo, wasAllRead] = [1, 1, null];
  const onRowsChanged = () => (wasAllRead = conversation.unread.isAllRead);
  const conversation = open(log, () => final, {
    onRowsChanged,
    readState: { marks: () => ({ readTo }) },
  });
  await conversation.load([]);
  final = 3;
  conversation.addFinal(log.slice(1));
  await vi.waitFor(() => expect(conversation.allTopics.seq).toBe(3));
  expect(wasAllRead).toBe(false);
  readTo = 3;
  await conversation.unread.recount();
  expect(conversation.unread.isAllRead).toBe(true);
});

test('a count that began in the view of all topics is not taken for that of the topic', async () => {
  const log = story([1], [1, 2], says(7, 2, 'Who comes?'));
  const conversation = open(log, () => 3, { commit: 3 });
  await conversation.load([]);
  void conversation.selectTopic('aa'.repeat(8));
  await conversation.unread.recount();
  expect([conversation.shown.topic, conversation.unread.inView.count]).toEqual(['aa'.repeat(8), 0]);
});

test('a pending answer is unread in a thread of the user alone, and stays read once it is final', async () => {
  const answers = [answersInThread(9, 2, 7, 'Me'), answersInThread(10, 3, 8, 'No')];
  const log = story([1], says(7, 1, 'Who drives?'), says(8, 2, 'Rain?'), ...answers);
  let [final, readIds] = [3, []];
  const readState = { marks: () => ({ readTo: 3 }), readIds: () => readIds };
  const conversation = open(log, () => final, { commit: 3, readState });
  await conversation.load(answers.map((answer) => decodedMessageOf(answer, null, () => true)));
  await conversation.unread.recount();
  expect(conversation.unread.total).toEqual({ count: 1, mentions: 1 });
  expect(conversation.unread.aside).toMatchObject([{ text: 'Me', thread: idOf(7) }]);
  expect([conversation.newest.text, conversation.unread.inView.pending]).toEqual([
    'Rain?',
    undefined,
  ]);
  [final, readIds] = [5, [idOf(9)]];
  conversation.addFinal(log.slice(3));
  await vi.waitFor(() => expect(conversation.allTopics.seq).toBe(5));
  await conversation.unread.recount();
  expect([conversation.unread.total.count, conversation.shown.rowCount]).toEqual([0, 3]);
});
