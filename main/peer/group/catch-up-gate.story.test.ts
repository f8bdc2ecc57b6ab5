import { LAG_THRESHOLD } from '../services/recent-exchange.ts';
import { finalAt, linkOf, startPeer, until } from '../testing/peers.ts';
import { expect, test } from 'vitest';

test('a peer whose catch-up is held has the newest messages and can write, and loads the rest once allowed', async () => {
  const { peer: ada } = await startPeer(2, { name: 'Ada' });
  for (let i = 0; i < LAG_THRESHOLD + 400; i++) ada.messages.enqueueText({ text: 'y' }, () => {});
  await finalAt(ada, ada.messages.sendText({ text: 'The newest' }));
  const [consent, asked] = [Promise.withResolvers(), []];
  const delayCatchUp = (progress) => (asked.push(progress) === 1 ? consent.promise : null);
  const inviteLink = await linkOf(ada);
  const { peer: mia } = await startPeer(1, { inviteLink, learner: true, delayCatchUp });
  await until(() =>
    expect(mia.history.pending().map(({ payload }) => payload.text)).toContain('The newest'),
  );
  await finalAt(ada, mia.messages.sendText({ text: 'Hello' }));
  expect([mia.status().commit, asked.length]).toEqual([0, 1]);
  consent.resolve();
  await until(() => expect(mia.status().commit).toBe(ada.status().commit));
});
