/** Five real processes behind one-way cuts, and with a paused leader. */
import { expect, test } from 'vitest';
import { oneWay } from './test-network.ts';
import {
  ids,
  onFive,
  converse,
  waitForSameLeader,
  partitionAndHeal,
} from './fixtures/partitions.ts';

test('a minority of followers sends provisional messages, which are committed later', async () => {
  await onFive((group) => partitionAndHeal(group, [1, 2]));
});

test('a peer that cannot hear the leader, but is heard, misses nothing', async () => {
  await onFive(async (group) => {
    await converse(group, ids);
    group.network.cut([{ from: 5, to: 1 }]);
    // On a busy machine, another peer may be suspected for a moment, too.
    await group.peer(1).statusWhere('5 alone is heard only through others', ({ members }) => {
      const heard = members.filter((member) => member.heard === true);
      return heard.length === 1 && heard[0]?.id === 5;
    });
    await converse(group, ids);
    group.network.heal();
    await converse(group, ids);
    expect(await group.atRest()).toEqual([]);
  });
});

test('a paused leader is replaced, and returns without losing a message', async () => {
  await onFive(async (group) => {
    await converse(group, ids);
    const old = group.peer(5);
    // The leader holds some of these when it is paused.
    const open = ids.flatMap((id) => group.send(id, 100));
    await old.until('some are final', () => old.texts().length > 60);
    old.signal('SIGSTOP');
    const said = old.events.length;
    const others = [1, 2, 3, 4];
    await waitForSameLeader(group, others, 4);
    await converse(group, others);
    const mark = (await group.peer(4).status()).commit;
    old.signal('SIGCONT');
    await old.until('it has caught up', () => (old.final.at(-1)?.seq ?? 0) >= mark);
    await group.final(ids, open);
    expect(await group.atRest()).toEqual([]);
    const roles = old.events
      .slice(said)
      .flatMap((event) => (event.event === 'status' ? [event] : []));
    const back = roles.findIndex(({ leader, role }) => leader === 4 && role === 'follower');
    expect(back, 'it followed its successor before it led again').toBeGreaterThan(-1);
  });
});

test('a leader that hears all and is heard by none is replaced', async () => {
  await onFive(async (group) => {
    await converse(group, ids);
    group.network.cut(oneWay([5], [1, 2, 3, 4]));
    await waitForSameLeader(group, [1, 2, 3, 4], 4);
    await converse(group, [1, 2, 3, 4]);
    const open = group.send(5, 10);
    await group.accepted(5, open);
    group.network.heal();
    await group.final(ids, open);
    expect(await group.atRest()).toEqual([]);
  });
});
