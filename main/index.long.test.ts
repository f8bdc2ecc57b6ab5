/** The entry point's exit before Electron is ready. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from './peer/testing/peers.ts';

const { exit, threads } = vi.hoisted(() => ({
  exit: vi.fn(),
  threads: Promise.withResolvers<void>(),
}));

vi.mock('electron', () => {
  const idle = (given: object = {}) =>
    new Proxy(given, { get: (_, name) => Reflect.get(given, name) ?? (() => '') });
  const app = idle({ exit, isPackaged: false, requestSingleInstanceLock: () => false });
  return { app, Menu: idle(), protocol: idle() };
});
vi.mock('./app/diagnostics/crash.ts');
vi.mock('./app/network-service.ts');
vi.mock('./app/security/hardening.ts');
vi.mock('./platform/workers/worker-thread.ts', () => ({ endSpareWorkers: () => threads.promise }));

test('a second instance exits only when its prestarted threads have ended, since one that is loading would abort it', async () => {
  const { argv } = process;
  process.argv = ['electron', '--data', temporaryFolder()];
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => {
    process.argv = argv;
    stderr.mockRestore();
  });
  await import('./index.ts');
  expect(exit).not.toHaveBeenCalled();
  threads.resolve();
  await vi.waitFor(() => expect(exit.mock.calls).toEqual([[0]]));
});
