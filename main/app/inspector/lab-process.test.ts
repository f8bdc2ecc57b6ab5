import { EventEmitter } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { startLabProcess } from './lab-process.ts';

const fork = vi.hoisted(() => vi.fn());
vi.mock('electron', () => ({ utilityProcess: { fork } }));

test.each([
  [33, true],
  [45, false],
])('with Electron %i, output after the exit arrives once', async (_version, removesListeners) => {
  const child = Object.assign(new EventEmitter(), { stdout: new EventEmitter() });
  fork.mockReturnValue(child);
  const onOutput = vi.fn();
  const starting = startLabProcess('cli.js')({ args: [], env: {}, onOutput, onExit: vi.fn() });
  child.emit('spawn');
  await starting;
  child.emit('exit');
  if (removesListeners) child.stdout.removeAllListeners();
  await setImmediate();
  child.stdout.emit('data', 'last');
  expect(onOutput.mock.calls).toEqual([['last']]);
});
