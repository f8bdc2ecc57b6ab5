/** Stories that fail, for runner.long.test.ts. */
import { expect, test } from 'vitest';
import { startClub } from '../../../main/peer/push/testing/club.ts';

test('a timer', () => void setTimeout(() => 'late', 60_000));

test.for(['a club', 'the same club'])('%s', async () => {
  const club = await startClub();
  await club.addPhone('Ben');
  const ids = club.world.events.map(({ id }) => id.slice(0, 4));
  expect.fail(`after ${performance.now()} ms the relays hold ${ids.join()}`);
});
