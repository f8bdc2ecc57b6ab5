/**
 * An AppImage's start script adds `--no-sandbox` where the system forbids user namespaces, as Ubuntu does from 24.04 on. The app then
 * asks before it opens any window.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { app, dialog, shell } from 'electron';
import { t } from '../../../shared/i18n/texts.ts';

/** If the start script's own probe succeeds, the switch is the user's. */
function isSandboxForbidden(): boolean {
  return (
    app.commandLine.hasSwitch('no-sandbox') &&
    existsSync(join(dirname(process.execPath), 'AppRun')) &&
    spawnSync('unshare', ['-Ur', 'true'], { stdio: 'ignore' }).status !== 0
  );
}

/** Whether the app may start. If not, it is exiting. `releases` is the page with the .deb, if this build has one. Call once Electron is ready. */
export function confirmMissingSandbox(releases: string | null): boolean {
  if (!isSandboxForbidden()) return true;
  const { body, getDeb, quit, start, title } = t.failures.sandbox;
  const buttons = [quit, start, ...(releases === null ? [] : [getDeb])];
  const response = dialog.showMessageBoxSync({
    type: 'warning',
    title: 'Lockstep',
    message: title,
    detail: body,
    buttons,
    defaultId: Math.max(0, buttons.indexOf(getDeb)),
    cancelId: 0,
  });
  if (buttons[response] === start) return true;
  const exit = (): void => app.exit(1);
  if (buttons[response] === getDeb) void shell.openExternal(releases ?? '').then(exit, exit);
  else exit();
  return false;
}
