import { expect, test } from 'vitest';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { open } from '../people/testing/people.ts';
import { answer, invitersAt, meet, peerIn, untilChatting, writeTo } from './testing/chats.ts';

test('accepting a chat of two gives a page no reason to replace the subscription that absent members know', async () => {
  const [ben, cleo] = await open('Ben', 'Cleo');
  await meet('Choir', ben, cleo);
  valueOf(await writeTo(ben, 'Choir', 'Cleo'));
  await until(() => expect(invitersAt(cleo)).toEqual(['Ben']));
  valueOf(await answer(cleo, 'accept'));
  await untilChatting(ben, cleo, []);
  await cleo.say('Ben', 'Yes, tulips');
  await untilChatting(ben, cleo, ['Yes, tulips']);
  for (const { ownSubscription } of [peerIn(ben, 'Cleo'), peerIn(cleo, 'Ben')]) {
    expect(ownSubscription.isJoinSubscriptionDue()).toBe(false);
    expect(ownSubscription.revokedInvites()).toEqual([]);
  }
});
