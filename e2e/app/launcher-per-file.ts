/**
 * Per-file fixture: one `AppLauncher`, closed after the last test. Each test inherits the windows of the previous one;
 * a failed test keeps its screenshots and logs.
 */
import { afterAll, afterEach } from 'vitest';
import { AppLauncher } from './electron-app.ts';

export const launcher = new AppLauncher();

afterEach(async ({ task }) => {
  if (task.result?.state === 'fail') await launcher.saveFailureArtifacts(task.name);
  launcher.console.expectQuiet();
});

afterAll(() => launcher.close());
