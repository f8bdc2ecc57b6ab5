/** What the system says about sleep, and when the group is left and the system let go. */
import { EventEmitter } from 'node:events';
import { beforeEach, expect, test, vi } from 'vitest';
import { createLogger } from '../../platform/logger.ts';
import { leaveForSleep } from './sleep.ts';

let monitor: EventEmitter;
/** Seconds since somebody used the computer. */
let idle: number;
let story: string[];
let left: () => void;

beforeEach(() => {
  vi.useFakeTimers();
  monitor = new EventEmitter();
  idle = 0;
  story = [];
  let locks = 0;
  leaveForSleep(
    Object.assign(monitor, { getSystemIdleTime: () => idle }),
    {
      rest: () => {
        story.push('rest');
        return new Promise((resolve) => {
          left = resolve;
        });
      },
      wake: () => Promise.resolve(void story.push('wake')),
    },
    () => {
      locks += 1;
      const lock = locks;
      return () => story.push(`release ${lock}`);
    },
    createLogger({ level: 'silent' }),
  );
});

/** Lets promises that have been kept go on. */
async function settle(): Promise<void> {
  await vi.advanceTimersByTimeAsync(0);
}

test('the computer may sleep when the group is left, and has to wait again the next time', async () => {
  monitor.emit('suspend');
  await settle();
  expect(story).toEqual(['rest']);
  left();
  await settle();
  expect(story.splice(0)).toEqual(['rest', 'release 1']);
  monitor.emit('resume');
  story.length = 0;
  monitor.emit('suspend');
  left();
  await settle();
  expect(story).toEqual(['rest', 'release 2']);
});

test('a sleep that is cancelled does not let go of the lock for the next one', async () => {
  monitor.emit('suspend');
  monitor.emit('resume');
  expect(story.splice(0)).toEqual(['rest', 'release 1', 'wake']);
  left();
  await settle();
  expect(story).not.toContain('release 2');
});

test('where the sleep never comes, the group is open again once somebody uses the computer', async () => {
  monitor.emit('suspend');
  left();
  idle = 60;
  await vi.advanceTimersByTimeAsync(60_000);
  expect(story).not.toContain('wake');
  idle = 1;
  await vi.advanceTimersByTimeAsync(60_000);
  expect(story.filter((event) => event === 'wake')).toEqual(['wake']);
});
