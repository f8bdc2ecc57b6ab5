/** Choosing messages, also those that the window lets go of, that change, and that nobody has numbered yet. */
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
import { CHOSEN_MAX, chosenIn } from './selection.ts';

const LAST = 20_000;

let fake: FakeBridge;
let chat: ChatStore;

/** A long conversation, of which the window has the end. */
beforeEach(async () => {
  fake = createFakeBridge({
    app: appView({ groups: [groupCard(), groupCard({ ref: 'lab' })] }),
    snapshot: snapshot({ conversation: conversationOf(textRows(LAST - 9, LAST)) }),
    row: (place) => (place % 10 === 0 ? joinedRow(place, [3]) : textRow(place)),
  });
  chat = createChatStore(fake.bridge);
  await settled();
  return () => chat.close();
});

/** Everything that was asked is answered. */
async function settled(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
}

async function choose(place: number, isRange = false): Promise<void> {
  chat.actions.choose(`m${place}`, isRange);
  await settled();
}

function chosen(): readonly string[] {
  return chosenIn(chat.store.getState()).map(({ id }) => id);
}

test('messages are chosen in any order, and stand in that of the conversation', async () => {
  chat.actions.beginChoice(`m${LAST}`);
  await choose(LAST - 4);
  await choose(LAST - 2);
  await choose(LAST - 2);
  expect(chosen()).toEqual([`m${LAST - 4}`, `m${LAST}`]);
});

test('a range has all messages between, and no lines about who came', async () => {
  chat.actions.beginChoice(null);
  chat.actions.showRange(1, 200);
  await settled();
  await choose(19, true);
  await choose(22, true);
  expect(chosen()).toEqual(['m19', 'm21', 'm22']);
  await choose(17, true);
  expect(chosen()).toEqual(['m17', 'm18', 'm19', 'm21', 'm22']);
});

test('a range over rows that are not loaded loads them', async () => {
  chat.actions.showRange(1, 100);
  await settled();
  chat.actions.beginChoice('m95');
  chat.actions.showRange(301, 400);
  await settled();
  await choose(301, true);
  // That would be too many; somebody is told, and what was chosen stays.
  expect(chosen()).toEqual(['m95']);
  expect(chat.store.getState().notice?.message).toContain(String(CHOSEN_MAX));
  chat.actions.showRange(201, 300);
  await choose(201, true);
  expect(chosen()).toHaveLength(96);
});

test('a choice outlives the rows around it', async () => {
  chat.actions.showRange(1, 100);
  await settled();
  chat.actions.beginChoice('m7');
  for (let from = 1_001; from < 9_000; from += 100) {
    chat.actions.showRange(from, from + 99);
    // oxlint-disable-next-line no-await-in-loop -- One page after the other, as somebody scrolls.
    await settled();
  }
  expect(chat.store.getState().conversation.pages.has(0)).toBe(false);
  expect(chosen()).toEqual(['m7']);
  fake.emit('rows-changed', {
    ...changeTo(),
    ...{ seq: LAST, places: LAST },
    rows: [{ ...textRow(7), kind: 'erased' } as ReturnType<typeof textRow>],
  });
  expect(chosen()).toEqual([]);
});

test('a message that waits stays chosen when it gets its number, wherever that is', async () => {
  const mine = waitingMessage('mine', { id: 'w' });
  fake.emit('message-accepted', mine);
  chat.actions.beginChoice('w');
  await choose(LAST);
  expect(chosen()).toEqual([`m${LAST}`, 'w']);
  fake.emit('rows-changed', changeTo(textRow(LAST + 1, { id: 'w', author: keyOf(1) })));
  expect(chosen()).toEqual([`m${LAST}`, 'w']);
});

test('another group ends the choice', async () => {
  chat.actions.beginChoice(`m${LAST}`);
  await chat.actions.selectGroup({ group: 'lab' });
  await settled();
  expect(chat.store.getState().choice).toBeNull();
});
