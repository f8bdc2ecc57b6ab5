/** The Start menu entry of a source checkout on Windows. The installer makes that of the packaged app. */
import { dirname, join } from 'node:path';
import { app, shell } from 'electron';

/** Any fixed GUID: Electron adopts that of an existing shortcut. */
const TOAST_ACTIVATOR = '5C1B0E7A-3D49-4F62-9A87-B2E64D10C7F3';

/**
 * For notifications, Electron writes a shortcut without arguments, which opens its demo. It keeps one that has its target, that
 * program's folder as working directory, its AppUserModelID and an activator. The name must be that in electron.exe's resources.
 */
export function writeCheckoutShortcut(
  appUserModelId: string,
  platform: NodeJS.Platform = process.platform,
): void {
  if (platform !== 'win32' || app.isPackaged) return;
  const programs = join(app.getPath('appData'), 'Microsoft', 'Windows', 'Start Menu', 'Programs');
  shell.writeShortcutLink(join(programs, 'Electron.lnk'), 'create', {
    target: process.execPath,
    args: `"${app.getAppPath()}"`,
    cwd: dirname(process.execPath),
    description: 'Lockstep',
    appUserModelId,
    toastActivatorClsid: TOAST_ACTIVATOR,
  });
}
