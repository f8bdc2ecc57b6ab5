/** What a window is told when messages disappear. */
import { expect, test, vi } from 'vitest';
import { valueOf } from '../../main/peer/testing/peers.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { open } from '../../main/user/people/testing/people.ts';
import { EventBatcher } from '../../main/user/window/event-batcher.ts';
import { finalRowAt } from '../../renderer/store/conversation/conversation.ts';
import { applyEvent, INITIAL_STATE } from '../../renderer/store/reducer.ts';
import { advance } from '../host/clock.ts';

test('the window moves its rows up as the view does, also those that are not sent again', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const { expiries, messages } = peerIn(ada, 'Club');
  const say = async (text: string, place = {}) =>
    valueOf(await messages.sendText({ text, ...place }));
  const setLifetime = async (seconds: number) => {
    valueOf(await expiries.setLifetime({ seconds }));
    await advance(500);
  };
  const root = await say('stays');
  await setLifetime(60);
  await say('goes');
  await say('goes from its thread', { thread: root, isThreadOnly: true });
  await say('goes from its topic', { topic: { name: 'Trip' } });
  await setLifetime(0);
  await Promise.all(Array.from({ length: 210 }, (_, n) => say(`later ${n}`)));
  await advance(2_000);

  const group = ben.group('Club').ref;
  ben.session.select(group);
  const load = () => ben.request('loadRows', { group, from: 1, limit: 100 });
  const snapshot = await ben.session.getSnapshot({ group });
  const loaded = [
    { kind: 'snapshot-loaded', app: ben.session.view(), snapshot },
    { kind: 'rows-loaded', list: 'conversation', rows: await load() },
  ];
  const sent = vi.spyOn(EventBatcher.prototype, 'push');
  await advance(60_000);
  const events = sent.mock.calls.flat().filter((event) => event.group === group);
  const { conversation } = [...loaded, ...events].reduce(applyEvent, INITIAL_STATE);

  const rows = await load();
  expect(conversation.rowCount).toBe(snapshot.conversation.rowCount - 2);
  expect(rows.map(({ rowIndex }) => finalRowAt(conversation, rowIndex)?.id)).toEqual(
    rows.map(({ id }) => id),
  );
});
