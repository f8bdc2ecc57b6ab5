/** How power events suspend the peers and release the delay lock. */
import { EventEmitter } from 'node:events';
import { beforeEach, expect, test, vi } from 'vitest';
import { createLogger } from '../../platform/logger.ts';
import { suspendOnSleep } from './sleep.ts';

let monitor: EventEmitter;
/** Seconds since the last user input. */
let idle: number;
let story: string[];
let left: () => void;

beforeEach(() => {
  vi.useFakeTimers();
  monitor = new EventEmitter();
  idle = 0;
  story = [];
  let locks = 0;
  suspendOnSleep(
    Object.assign(monitor, { getSystemIdleTime: () => idle }),
    {
      suspend: () => {
        story.push('suspend');
        return new Promise((resolve) => {
          left = resolve;
        });
      },
      resume: () => Promise.resolve(void story.push('resume')),
    },
    () => {
      locks += 1;
      const lock = locks;
      return () => story.push(`release ${lock}`);
    },
    createLogger({ level: 'silent' }),
  );
});

/** Runs the callbacks of resolved promises. */
async function settle(): Promise<void> {
  await vi.advanceTimersByTimeAsync(0);
}

test('the delay lock is released after the leave, and taken again on wake', async () => {
  monitor.emit('suspend');
  await settle();
  expect(story).toEqual(['suspend']);
  left();
  await settle();
  expect(story.splice(0)).toEqual(['suspend', 'release 1']);
  monitor.emit('resume');
  story.length = 0;
  monitor.emit('suspend');
  left();
  await settle();
  expect(story).toEqual(['suspend', 'release 2']);
});

test('a cancelled sleep does not release the lock for the next one', async () => {
  monitor.emit('suspend');
  monitor.emit('resume');
  expect(story.splice(0)).toEqual(['suspend', 'release 1', 'resume']);
  left();
  await settle();
  expect(story).not.toContain('release 2');
});

test('if the announced sleep never happens, user input resumes the peers', async () => {
  monitor.emit('suspend');
  left();
  idle = 60;
  await vi.advanceTimersByTimeAsync(60_000);
  expect(story).not.toContain('resume');
  idle = 1;
  await vi.advanceTimersByTimeAsync(60_000);
  expect(story.filter((event) => event === 'resume')).toEqual(['resume']);
});
