/** Starts the app again once it has quit. */
import { app } from 'electron';
import { spawn } from 'node:child_process';

let isScheduled = false;

/** Idempotent, because the user can decline to quit. */
export function relaunchAfterQuit(platform = process.platform): void {
  if (isScheduled) return;
  isScheduled = true;
  if (platform !== 'linux') return app.relaunch();
  // Electron's relauncher can't start an AppImage, and the executable inside one is unmounted on exit.
  const program = process.env['APPIMAGE'] ?? process.execPath;
  app.once('quit', () =>
    spawn(program, process.argv.slice(1), { detached: true, stdio: 'ignore' })
      .on('error', () => undefined)
      .unref(),
  );
}
