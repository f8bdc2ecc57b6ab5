/** Whose phones a guest rings. */
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { createJoinPushes } from './join-pushes.ts';
import { expect, test } from 'vitest';

function addressees(self) {
  const names = ['Ben', 'Cleo', 'Dev', 'Eva'];
  const members = names.map((name, at) => ({ id: at + 2, key: keyOf(at + 2), name }));
  const byKey = (valueOf) => Object.fromEntries(members.map((one) => [one.key, valueOf(one)]));
  const isNew = ({ name }) => name !== 'Eva';
  const mail = {
    members: byKey((one) => ({ hasJoined: !isNew(one), heardAt: (isNew(one) ? 9 : 2) * DAY_MS })),
    subscriptions: byKey(() => ({})),
  };
  const pushes = createJoinPushes({
    group: { roster: { onlyAsks: () => false }, self, devicesOf: () => [], personOf: (key) => key },
    mail,
    status: { current: () => ({ members, groupName: '' }) },
    subscribers: {
      signedBy: (key) => mail.subscriptions[key] && { waiting: 'A guest', level: 'all', key },
    },
  });
  return JSON.parse(pushes.cacheKey({}))[0];
}

test('members who have opened the chat come before those who have not', () => {
  const rung = addressees(keyOf(1)).map(({ subscription }) => subscription.key);
  expect(rung).toEqual([keyOf(5), keyOf(2), keyOf(3)]);
});

test('the holder of a link learns no name but the inviter’s', () => {
  expect(addressees(keyOf(4)).map(({ name }) => name)).toEqual(['Dev', '', '']);
});
