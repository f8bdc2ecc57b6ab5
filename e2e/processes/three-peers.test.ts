/** A few real processes, real sockets, real disks, a real SIGKILL. */
import { expect, test } from 'vitest';
import { runFailoverScenario } from './leader-killed.ts';

test('300 messages from all at once, the leader is killed, comes back and leads again', async () => {
  const { accepted, final, faults } = await runFailoverScenario();
  expect(faults).toEqual([]);
  expect(accepted).toBeGreaterThan(400);
  // Messages that the killed leader had not accepted may or may not be final; there are no others.
  expect(final).toBeGreaterThanOrEqual(accepted);
});
