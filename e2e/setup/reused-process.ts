/**
 * Most unit test files take less time than the start of a process, so they share one. On Vite's module runner each
 * file still gets fresh modules. It hands back real timers and globals.
 */
import { afterAll, vi } from 'vitest';

vi.resetModules();

afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});
