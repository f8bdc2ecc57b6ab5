/** The part of the README's first use that depends on timing, and so needs virtual time. */
import { expect, test } from 'vitest';
import { HeadlessGroup } from './headless-group.ts';

test('3 does not take its start without connections for a lost quorum (E21)', async () => {
  const group = await HeadlessGroup.of([1, 2, 3]);
  await group.kill(3);
  await group.peer(1).reaches({ leader: 2, established: true });
  const back = await group.start(3);
  await group.settled();
  const leading = back.all('status').filter(({ role }) => role === 'leader');
  expect(new Set(leading.map(({ established }) => established))).toEqual(new Set([true]));
});
