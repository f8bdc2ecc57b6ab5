/**
 * Runs before each component test file. Testing Library's waits and user events end one timer after their condition
 * holds, when React may or may not have run its effects. Here they end only once React has nothing left to do.
 */
import { configure, getConfig } from '@testing-library/react';
import { unstable_IdlePriority, unstable_scheduleCallback } from 'scheduler';

const before = getConfig();

// A reused process has it already.
if (before.asyncWrapper.name !== untilIdle.name) configure({ asyncWrapper: untilIdle });

function untilIdle<T>(action: () => Promise<T>): Promise<T> {
  return before.asyncWrapper(async () => {
    const result = await action();
    while (await wasBusy());
    return result;
  });
}

/** Lets the queued tasks run, and says whether they have led to others, also through a promise. */
async function wasBusy(): Promise<boolean> {
  const first = await runIdleTask();
  await runIdleTask();
  return (await runIdleTask()) > first + 2;
}

/** Resolves to the task's id. The scheduler numbers all tasks in the order in which it gets them. */
function runIdleTask(): Promise<number> {
  return new Promise((resolve) => {
    const task = unstable_scheduleCallback(unstable_IdlePriority, () => resolve(task.id));
  });
}
