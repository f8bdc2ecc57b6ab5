import { EventEmitter } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { utilityProcess } from 'electron';
import { expect, test, vi } from 'vitest';
import { startLabProcess } from './lab-process.ts';

vi.mock('electron', () => ({ utilityProcess: { fork: vi.fn() } }));

test.each([
  [33, true],
  [45, false],
])('with Electron %i, output after the exit arrives once', async (_version, removesListeners) => {
  const child = Object.assign(new EventEmitter(), { stdout: new EventEmitter() });
  vi.mocked(utilityProcess.fork).mockReturnValue(child as never);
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
