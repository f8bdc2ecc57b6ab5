import { spawn } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { app } from 'electron';
import { expect, onTestFinished, test, vi } from 'vitest';
import { relaunchAfterQuit } from './relaunch.ts';

vi.mock('electron', () => ({ app: new EventEmitter() }));
vi.mock('node:child_process', () => ({
  spawn: vi.fn(() => Object.assign(new EventEmitter(), { unref: () => undefined })),
}));

test('an AppImage is started once, detached, when the app has quit', () => {
  vi.stubEnv('APPIMAGE', '/opt/Lockstep.AppImage');
  onTestFinished(() => void vi.unstubAllEnvs());
  relaunchAfterQuit('linux');
  relaunchAfterQuit('linux');
  expect(spawn).not.toHaveBeenCalled();
  app.emit('quit');
  expect(vi.mocked(spawn).mock.calls).toMatchObject([
    ['/opt/Lockstep.AppImage', process.argv.slice(1), { detached: true }],
  ]);
});
