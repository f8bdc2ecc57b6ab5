/** Going back to a place shows its rows in the tap, and never an outdated one. */
import { expect, test } from 'vitest';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import {
  appView,
  changeTo,
  conversationOf,
  groupCard,
  snapshot,
  textRow,
  waitingMessage,
} from '../../testing/samples.ts';
import { createChatStore } from '../chat-store.ts';
import { finalRowAt } from './conversation.ts';

const [TRIP, FOOD] = ['a'.repeat(16), 'b'.repeat(16)];
const GROUPS = ['here', 'g1', 'g2', 'g3', 'g4', 'g5', 'g6'];
const settle = () => new Promise((resolve) => setImmediate(resolve));

async function start() {
  const app = appView({ groups: GROUPS.map((ref) => groupCard({ ref })) });
  const fake = createFakeBridge({ app });
  const listeners = [];
  const subscribe = (listener) => (listeners.push(listener), fake.bridge.subscribe(listener));
  const chat = createChatStore({ ...fake.bridge, subscribe });
  const state = () => chat.store.getState();
  let rowGeneration = 1;
  /** Returns the first row on screen in the tap, and once the snapshot has arrived. */
  async function goTo(group: string, topic?: string, seq = 5) {
    const rows = conversationOf([textRow(1, { topic })]);
    rowGeneration += 1;
    const conversation = { ...rows, seq, rowGeneration, ...(topic && { topic }) };
    fake.answers.snapshot = snapshot({ conversation });
    void chat.actions.selectTopic({ group, topic: topic ?? null });
    const inTap = finalRowAt(state().conversation, 1);
    await settle();
    return { inTap, loaded: finalRowAt(state().conversation, 1) };
  }
  const change = (part) => fake.emit('rows-changed', { ...changeTo(), rowGeneration, ...part });
  const tell = (event) => listeners.forEach((listener) => listener(event));
  await settle();
  return { change, chat, fake, goTo, state, tell };
}

test('each of the last five places is shown in the tap, and its snapshot replaces no row', async () => {
  const { goTo, state } = await start();
  const first = await goTo('g1');
  const { listId } = state().conversation;
  for (const group of GROUPS.slice(2)) expect((await goTo(group)).inTap).toBeUndefined();
  const again = await goTo('g1');
  expect(again.inTap).toBe(first.loaded);
  expect(again.loaded).toBe(first.loaded);
  expect(state().conversation).toMatchObject({ listId, rowGeneration: 8 });
  expect((await goTo('here')).inTap).toBeUndefined();
});

test('a place is marked as read only once its snapshot has arrived', async () => {
  const { chat, fake, goTo } = await start();
  await goTo('g1');
  await goTo('g2');
  const marks = () => fake.requests.filter(({ name }) => name === 'markRead');
  const going = goTo('g1');
  chat.actions.setViewingEnd(true);
  expect(marks()).toEqual([]);
  await going;
  expect(marks()).toMatchObject([{ args: { group: 'g1', seq: 5 } }]);
});

test('a group in which anything has happened is loaded anew', async () => {
  const { goTo, tell } = await start();
  await goTo('g1');
  await goTo('g2');
  tell({ kind: 'group-changed', group: 'g1', payload: null });
  expect((await goTo('g1')).inTap).toBeUndefined();
});

test('a topic outlasts a new message in another one', async () => {
  const { change, fake, goTo } = await start();
  const { loaded } = await goTo('here', TRIP);
  await goTo('here', FOOD);
  fake.emit('message-durable', waitingMessage('Soup', { topic: FOOD }));
  change({ topic: FOOD, seq: 6, rows: [textRow(2, { seq: 6, topic: FOOD })] });
  const again = await goTo('here', TRIP, 6);
  expect([again.inTap === loaded, again.loaded === loaded]).toEqual([true, true]);
});

const deletion = { kind: 'deletion', message: 'm1' };

test.each([
  ['a new message of its own', { seq: 6, elsewhere: [textRow(2, { seq: 6, topic: TRIP })] }],
  ['a change to an older one', { seq: 6, elsewhere: [{ ...textRow(1), kind: 'erased' }] }],
  ['a pending message of its own', waitingMessage('Tent', { topic: TRIP })],
  ['a pending deletion', waitingMessage('', { payload: deletion })],
])('a topic is loaded anew after %s', async (_, what) => {
  const { change, fake, goTo } = await start();
  await goTo('here', TRIP);
  await goTo('here', FOOD);
  if ('payload' in what) fake.emit('message-pending', [what]);
  else change({ topic: FOOD, ...what });
  expect((await goTo('here', TRIP, 6)).inTap).toBeUndefined();
});

test('a place that is left with a change still buffered is loaded anew', async () => {
  const { chat, fake, goTo } = await start();
  await goTo('here', TRIP);
  chat.actions.retry();
  fake.emit('message-pending', [waitingMessage('', { payload: deletion })]);
  await goTo('here', FOOD);
  expect((await goTo('here', TRIP)).inTap).toBeUndefined();
});

test('a thread that is opened again has its rows in the tap', async () => {
  const { chat, fake, goTo, state } = await start();
  await goTo('g1');
  fake.answers.thread = [textRow(2, { threadRoot: 'm1' })];
  chat.actions.openThread('m1');
  expect(state().thread).toBeNull();
  await settle();
  const answer = finalRowAt(state().thread, 2);
  expect(answer.id).toBe('m2');
  chat.actions.openThread(null);
  chat.actions.openThread('m1');
  expect(finalRowAt(state().thread, 2)).toBe(answer);
  await settle();
  expect(finalRowAt(state().thread, 2)).toBe(answer);
  expect(state().thread.isRecalled).toBeUndefined();
});

test('a place with a message that will disappear is loaded anew', async () => {
  const { change, goTo } = await start();
  await goTo('g1');
  change({ seq: 6, rowCount: 2, rows: [textRow(2, { seq: 6, expiresAt: Date.now() + 5_000 })] });
  await goTo('g2');
  expect((await goTo('g1')).inTap).toBeUndefined();
});
