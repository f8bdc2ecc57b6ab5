/** A person has one label on a device, and it never passes to somebody else. */
import { expect, test } from 'vitest';
import { windowNamesOf } from '../../../shared/names.ts';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { meet, peerIn } from '../direct/testing/chats.ts';
import { addable, answerInvitation, keyIn, open, requestsOf } from './testing/people.ts';

/** What the window of `app` was last told. */
function labelAt(app, group, who): string | undefined {
  return windowNamesOf(app.group(group).lastStatus?.members ?? []).get(who);
}

test('two Toms keep their labels in a new group, after a removal and a rename, and over a restart', async () => {
  const [ada, one, two, three] = await open('Ada', 'Tom', 'Tom', 'Tom');
  await meet('Club', ada, one, two);
  const people = await addable(ada, ['Tom', 'Tom (2)']);
  valueOf(await requestsOf(ada).startGroupWith({ groupName: 'Board', people }));
  const shown = new Set<string>();
  ada.manager.subscribe({
    onGroupEvent: (_, { kind, payload }) => {
      if (kind === 'status-changed') for (const { label } of payload.members) shown.add(label);
    },
  });
  for (const tom of [two, one]) {
    valueOf(await answerInvitation(tom, ['Board']));
    await until(() => expect(labelAt(ada, 'Board', keyIn(tom, 'Board'))).toBeDefined());
  }
  const [first, second] = [keyIn(one, 'Board'), keyIn(two, 'Board')];
  const labels = (): unknown => [first, second].map((who) => labelAt(ada, 'Board', who));
  expect(labels()).toEqual(['Tom', 'Tom (2)']);
  expect([...shown].sort()).toEqual(['Ada', 'Tom', 'Tom (2)']);
  // Each Tom is the first whom his own device has met, and learns by the proofs who the other is.
  await until(() => expect(labelAt(two, 'Board', first)).toBe('Tom (2)'));
  expect(labelAt(two, 'Board', second)).toBe('Tom');

  valueOf(await requestsOf(one).setProfileName({ name: 'Thomas' }));
  await until(() => expect(labels()).toEqual(['Thomas', 'Tom (2)']));
  valueOf(await peerIn(ada, 'Board').membership.removeMember({ who: first }));
  await ada.quit().then(() => ada.start());
  await until(() => expect(labels()).toEqual(['Thomas', 'Tom (2)']));
  await meet('Choir', ada, three);
  expect(labelAt(ada, 'Choir', keyIn(three, 'Choir'))).toBe('Tom (3)');
});

test('a mention reaches the Tom whom its author means, and the list shows each reader’s label', async () => {
  const [ada, one, two] = await open('Ada', 'Tom', 'Tom');
  await meet('Choir', ada, two);
  await meet('Club', ada, one, two);
  await until(() => expect(labelAt(ada, 'Club', keyIn(two, 'Club'))).toBe('Tom'));
  await ada.say('Club', '@Tom, the key');
  await until(() => expect(two.group('Club').card().mentions).toBe(1));
  await until(() => expect(one.texts('Club')).toEqual(['@Tom (2), the key']));
  expect(one.group('Club').card().mentions).toBe(0);
  expect(two.group('Club').card().newest?.text).toBe('@Tom, the key');
  await one.say('Club', 'and me?');
  await until(() => expect(ada.group('Club').card().newest?.author).toBe('Tom (2)'));
});
