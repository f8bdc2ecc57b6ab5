/**
 * Per-file fixture: one `AppLauncher`, closed after the last test. Each test inherits the windows of the previous one;
 * a failed test keeps its screenshots and logs.
 */
import { afterAll, afterEach } from 'vitest';
import { Desk } from './electron-app.ts';

export const desk = new Desk();

afterEach(async ({ task }) => {
  if (task.result?.state === 'fail') await desk.keepTraces(task.name);
});

afterAll(() => desk.close());
