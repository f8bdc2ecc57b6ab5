/**
 * Per-test fixture: an `AppLauncher` for windows and a `Cluster` for headless members. Both are closed after each test;
 * a failed test keeps its screenshots and logs.
 */
import { afterEach, beforeEach } from 'vitest';
import { Cluster } from '../processes/cluster.ts';
import { AppLauncher } from './electron-app.ts';

/** The launcher of the current test. */
export let launcher: AppLauncher;
/** The current test's headless peers; each costs a fifth of a window. */
export let cluster: Cluster;

beforeEach(() => {
  launcher = new AppLauncher();
  cluster = new Cluster();
});

afterEach(async ({ task }) => {
  if (task.result?.state === 'fail') {
    await launcher.saveFailureArtifacts(task.name);
    if (cluster.peers.size > 0) console.log(cluster.describe());
  }
  await launcher.close();
  await cluster.close();
  launcher.console.expectQuiet();
});
