/** Tests of message selection, including evicted, changed and pending messages. */
import { beforeEach, expect, test } from 'vitest';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import {
  appView,
  changeTo,
  conversationOf,
  groupCard,
  joinedRow,
  keyOf,
  snapshot,
  textRow,
  textRows,
  waitingMessage,
} from '../../testing/samples.ts';
import { type ChatStore, createChatStore } from '../chat-store.ts';
import { SELECTION_MAX, selectedMessages } from './selection.ts';

const LAST = 20_000;

let fake: FakeBridge;
let chat: ChatStore;

/** A long conversation with only its end loaded. */
beforeEach(async () => {
  fake = createFakeBridge({
    app: appView({ groups: [groupCard(), groupCard({ ref: 'lab' })] }),
    snapshot: snapshot({ conversation: conversationOf(textRows(LAST - 9, LAST)) }),
    row: (rowIndex) => (rowIndex % 10 === 0 ? joinedRow(rowIndex, [3]) : textRow(rowIndex)),
  });
  chat = createChatStore(fake.bridge);
  await settled();
  return () => chat.close();
});

/** Waits until all requests are answered. */
async function settled(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
}

async function choose(rowIndex: number, isRange = false): Promise<void> {
  chat.actions.toggleSelected(`m${rowIndex}`, isRange);
  await settled();
}

function chosen(): readonly string[] {
  return selectedMessages(chat.store.getState()).map(({ id }) => id);
}

test('messages selected in any order are listed in conversation order', async () => {
  chat.actions.beginSelection(`m${LAST}`);
  await choose(LAST - 4);
  await choose(LAST - 2);
  await choose(LAST - 2);
  expect(chosen()).toEqual([`m${LAST - 4}`, `m${LAST}`]);
});

test('a range includes all messages in between, but no system notes', async () => {
  chat.actions.beginSelection(null);
  chat.actions.showRange(1, 200);
  await settled();
  await choose(19, true);
  await choose(22, true);
  expect(chosen()).toEqual(['m19', 'm21', 'm22']);
  await choose(17, true);
  expect(chosen()).toEqual(['m17', 'm18', 'm19', 'm21', 'm22']);
});

test('a range is refused if it exceeds the limit or has unloaded rows', async () => {
  chat.actions.showRange(1, 100);
  await settled();
  chat.actions.beginSelection('m95');
  chat.actions.showRange(301, 400);
  await settled();
  await choose(301, true);
  // The range exceeds the limit: the user gets a warning, and the selection is unchanged.
  expect(chosen()).toEqual(['m95']);
  expect(chat.store.getState().warning?.message).toContain(String(SELECTION_MAX));
  chat.actions.showRange(101, 300);
  await settled();
  await choose(301, true);
  expect(chosen()).toEqual(['m95']);
  await choose(201, true);
  expect(chosen()).toHaveLength(96);
});

test('a selection survives the eviction of its page', async () => {
  chat.actions.showRange(1, 100);
  await settled();
  chat.actions.beginSelection('m7');
  for (let from = 1_001; from < 9_000; from += 100) {
    chat.actions.showRange(from, from + 99);
    // oxlint-disable-next-line no-await-in-loop -- One page after the other, as when the user scrolls.
    await settled();
  }
  expect(chat.store.getState().conversation.pages.has(0)).toBe(false);
  expect(chosen()).toEqual(['m7']);
  fake.emit('rows-changed', {
    ...changeTo(),
    seq: LAST,
    rowCount: LAST,
    rows: [{ ...textRow(7), kind: 'erased' } as ReturnType<typeof textRow>],
  });
  expect(chosen()).toEqual([]);
});

test('a pending message stays selected when it becomes final', async () => {
  const mine = waitingMessage('mine', { id: 'w' });
  fake.emit('message-durable', mine);
  chat.actions.beginSelection('w');
  await choose(LAST);
  expect(chosen()).toEqual([`m${LAST}`, 'w']);
  fake.emit('rows-changed', changeTo(textRow(LAST + 1, { id: 'w', author: keyOf(1) })));
  expect(chosen()).toEqual([`m${LAST}`, 'w']);
});

test('switching groups ends selection mode', async () => {
  chat.actions.beginSelection(`m${LAST}`);
  await chat.actions.selectGroup({ group: 'lab' });
  await settled();
  expect(chat.store.getState().selection).toBeNull();
});
