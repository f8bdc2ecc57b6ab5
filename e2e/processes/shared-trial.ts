/**
 * Shares one group among a file's tests, because starting one takes seconds. Each test must leave the group as it found
 * it; after a failure the next test gets a new group.
 */
import { afterAll, afterEach } from 'vitest';
import { openTrial, type Trial, type TrialOptions } from './trial.ts';
import type { TestNetwork } from './test-network.ts';

/** Returns a function that runs a scenario on the shared group. The first call starts the group. */
export function sharedTrial<W extends TestNetwork>(
  options: TrialOptions<W>,
): (story: (group: Trial<W>) => Promise<void>) => Promise<void> {
  let group: Trial<W> | null = null;
  const close = async (): Promise<void> => {
    const old = group;
    group = null;
    await old?.close();
  };
  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail') await close();
  });
  afterAll(close);
  return async (story) => {
    group ??= await openTrial(options);
    await group.runScenario(story);
  };
}
