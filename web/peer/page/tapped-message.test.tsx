/** A tap on a notification, with the store on a fake bridge. */
import { expect, onTestFinished, test } from 'vitest';
import { createChatStore } from '../../../renderer/store/chat-store.ts';
import { createFakeBridge } from '../../../renderer/testing/fake-bridge.ts';
import {
  appView,
  changeTo,
  conversationOf,
  groupCard,
  keyOf,
  snapshot,
  status,
  textRow,
  textRows,
  waitingMessage,
} from '../../../renderer/testing/samples.ts';
import { createTapHandler } from './tapped-message.ts';

const TRIP = { id: 'aa'.repeat(8), name: 'Trip', by: keyOf(2), isClosed: false };
const LATE = waitingMessage('Cancelled', { id: 'late', author: keyOf(2) });

async function tapOn(message: string) {
  const group = 'lake';
  const fake = createFakeBridge({
    app: appView({ groups: [groupCard(), groupCard({ ref: 'lake' })] }),
    snapshot: snapshot({
      status: status({ topics: [TRIP] }),
      conversation: conversationOf(textRows(201, 203)),
    }),
    far: [textRow(7)],
  });
  const chat = createChatStore(fake.bridge);
  const tap = createTapHandler(chat);
  onTestFinished(() => {
    dispatchEvent(new Event('input'));
    chat.close();
  });
  tap({ group, message });
  const state = chat.store.getState;
  await expect.poll(() => state().app.selected).toBe(group);
  return { actions: chat.actions, fake, state, tap };
}

test.each([202, 7])('final message %i is shown, loaded or not', async (rowIndex) => {
  const { state } = await tapOn(`m${rowIndex}`);
  await expect.poll(() => state().scrollRequest).toMatchObject({ rowIndex });
});

test('a message that arrives later is shown while pending, and followed when it moves', async () => {
  const { fake, state } = await tapOn('late');
  fake.emit('message-durable', LATE);
  expect(state().scrollRequest).toMatchObject({ rowIndex: 204 });
  fake.emit('rows-changed', changeTo(textRow(204)));
  expect(state().scrollRequest).toMatchObject({ rowIndex: 205 });
});

test('it is shown in its topic', async () => {
  const { fake, state } = await tapOn('late');
  const late = { ...LATE, topic: TRIP.id };
  fake.emit('message-durable', late);
  expect(fake.requests).toContainEqual({
    name: 'selectTopic',
    args: { group: 'lake', topic: TRIP.id },
  });
  const conversation = conversationOf([], { rowGeneration: 2, topic: TRIP.id });
  fake.answers.snapshot = { ...fake.answers.snapshot, conversation, pending: [late] };
  fake.emit('rows-changed', { ...changeTo(), rowGeneration: 2 });
  await expect.poll(() => state().scrollRequest).toMatchObject({ rowIndex: 1 });
});

test.each<[string, (tapped: Awaited<ReturnType<typeof tapOn>>) => unknown]>([
  ['scrolls', () => dispatchEvent(new Event('wheel'))],
  ['writes', () => dispatchEvent(new Event('input'))],
  ['taps another notification', ({ tap }) => tap({ group: 'lake', message: null })],
  ['leaves the conversation', ({ actions }) => [true, false].map(actions.setConversationVisible)],
  [
    'visits another chat',
    async ({ actions, state }) => {
      for (const group of ['here', 'lake']) {
        await actions.selectGroup({ group });
        await expect.poll(() => state().app.selected).toBe(group);
      }
    },
  ],
])('nothing jumps after the user %s', async (_, act) => {
  const tapped = await tapOn('late');
  await act(tapped);
  tapped.fake.emit('message-durable', LATE);
  expect(tapped.state()).toMatchObject({ conversation: { pending: [LATE] }, scrollRequest: null });
});
