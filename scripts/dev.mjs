/**
 * `npm run dev`: opens the app, rebuilds on changes, and restarts the app after each successful build. Closing the
 * window ends the script.
 */
import { spawn } from 'node:child_process';
import { watch } from 'node:fs';
import { join } from 'node:path';
import { root } from './lib/paths.mjs';
import { appCommandOf, sayIfUnsandboxed } from './lib/open-app.mjs';
import { UserError, runScript, say } from './lib/terminal.mjs';
import { buildIfStale } from './build.mjs';
import { hasDisplay, setUp } from './set-up.mjs';

/** Debounce interval: editors save a file in several writes. */
const quietMs = 150;

runScript(async () => {
  if (!hasDisplay()) throw new UserError('npm run dev opens a window, and there is no display.');
  await setUp({ electron: true });
  await buildIfStale();
  sayIfUnsandboxed();
  let app = open();
  let changed = false;
  /** @type {NodeJS.Timeout | undefined} */
  let quiet;
  /** Ends the wait after a failed build. @type {((value?: unknown) => void) | undefined} */
  let wake;
  const watchers = ['main', 'preload', 'renderer', 'shared', 'teaching'].map((folder) =>
    watch(join(root, folder), { recursive: true }, () => {
      clearTimeout(quiet);
      quiet = setTimeout(() => {
        changed = true;
        app.kill('SIGTERM');
        wake?.();
      }, quietMs);
    }),
  );
  for (;;) {
    await new Promise((ended) => app.once('exit', ended));
    if (!changed) break;
    while (changed) {
      changed = false;
      await buildIfStale().catch(async (/** @type {unknown} */ error) => {
        say(error instanceof Error ? error.message : String(error));
        say('Waiting for the next change …');
        if (!changed) await new Promise((saved) => (wake = saved));
      });
    }
    app = open();
  }
  clearTimeout(quiet);
  for (const watcher of watchers) watcher.close();
});

function open() {
  const { command, args, env } = appCommandOf(process.argv.slice(2));
  return spawn(command, args, { cwd: root, env, stdio: 'inherit' });
}
