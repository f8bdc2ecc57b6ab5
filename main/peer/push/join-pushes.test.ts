/** Whose phones a guest rings. */
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { createJoinPushes } from './join-pushes.ts';
import { expect, test } from 'vitest';

test('members who have opened the chat come before those who have not', () => {
  const names = ['Ben', 'Cleo', 'Dev', 'Eva'];
  const members = names.map((name, at) => ({ id: at + 2, key: keyOf(at + 2), name }));
  const byKey = (valueOf) => Object.fromEntries(members.map((one) => [one.key, valueOf(one)]));
  const isNew = ({ name }) => name !== 'Eva';
  const mail = {
    members: byKey((one) => ({ hasJoined: !isNew(one), heardAt: (isNew(one) ? 9 : 2) * DAY_MS })),
    subscriptions: byKey(() => ({})),
  };
  const pushes = createJoinPushes({
    group: { roster: {}, self: keyOf(1), devicesOf: () => [], personOf: (key) => key },
    mail,
    status: { current: () => ({ members, groupName: '' }) },
    subscribers: {
      signedBy: (key) => mail.subscriptions[key] && { waiting: 'A guest', level: 'all' },
    },
  });
  const [chosen] = JSON.parse(pushes.cacheKey({}));
  expect(chosen.map(({ name }) => name)).toEqual(['Eva', 'Ben', 'Cleo']);
});
