/**
 * Starts the app at login, without a window. macOS and Windows use Electron's login items; Linux desktops use an XDG
 * autostart file.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { app } from 'electron';
import { t } from '../../../shared/i18n/texts.ts';
import { makePrivateFolder } from '../../platform/fs/private-folder.ts';
import type { Logger } from '../../util/logger.ts';
import type { AppCommandLine } from '../command-line.ts';

const HIDDEN_OPTION = '--hidden';

/** Turns the start at login on or off. `extraArgs` are the arguments to start with. */
export function startAtLogin(isOn: boolean, extraArgs: readonly string[], logger: Logger): void {
  const command = commandWith(extraArgs);
  if (process.platform !== 'linux') {
    // On Windows, Electron quotes each argument. macOS starts the app without arguments.
    const [path = '', ...args] = command;
    app.setLoginItemSettings({ openAtLogin: isOn, path, args });
    return;
  }
  changeAutostartFile(logger, (file) => {
    if (isOn) {
      makePrivateFolder(dirname(file));
      writeFileSync(file, desktopEntry(command));
    } else {
      rmSync(file, { force: true });
    }
  });
}

/**
 * Updates an existing login entry to this program's path, because an update renames an AppImage. An entry that the user has removed or
 * disabled in the system's settings is not restored.
 */
export function renewStartAtLogin(
  extraArgs: readonly string[],
  logger: Logger,
  platform: NodeJS.Platform = process.platform,
): void {
  const command = commandWith(extraArgs);
  if (platform === 'win32' && app.getLoginItemSettings().executableWillLaunchAtLogin) {
    const [path = '', ...args] = command;
    app.setLoginItemSettings({ openAtLogin: true, path, args });
  }
  if (platform !== 'linux') return;
  changeAutostartFile(logger, (file) => {
    if (!existsSync(file)) return;
    const before = readFileSync(file, 'utf8');
    const after = before.replace(/^Exec=.*$/mu, () => execLine(command));
    if (after !== before) writeFileSync(file, after);
  });
}

function commandWith(extraArgs: readonly string[]): readonly string[] {
  // An AppImage is mounted at a different path on each run.
  const program = app.isPackaged
    ? [process.env['APPIMAGE'] ?? process.execPath]
    : [process.execPath, app.getAppPath()];
  return [...program, ...extraArgs, HIDDEN_OPTION];
}

function changeAutostartFile(logger: Logger, change: (file: string) => void): void {
  const settings = process.env['XDG_CONFIG_HOME'] || join(homedir(), '.config');
  try {
    change(join(settings, 'autostart', 'lockstep.desktop'));
  } catch (error) {
    logger.warn('start-at-login-not-changed', { reason: (error as Error).message });
  }
}

/** Whether the app was started at login. macOS passes no arguments, but reports the reason for the launch. */
export function isStartedAtLogin({ hidden }: Pick<AppCommandLine, 'hidden'>): boolean {
  if (process.platform !== 'darwin') return hidden;
  return hidden || app.getLoginItemSettings().wasOpenedAtLogin;
}

/** The content of the autostart `.desktop` file for this command. */
export function desktopEntry(command: readonly string[]): string {
  const lines = [
    '[Desktop Entry]',
    'Type=Application',
    'Name=Lockstep',
    `Comment=${t.menu.atLogin}`,
    execLine(command),
    'X-GNOME-Autostart-enabled=true',
  ];
  return `${lines.join('\n')}\n`;
}

function execLine(command: readonly string[]): string {
  return `Exec=${command.map(quoted).join(' ')}`;
}

/** Quotes by the Desktop Entry Specification: string-value escapes apply on top of the quoting escapes. */
function quoted(word: string): string {
  const inQuotes = word.replaceAll(/["`$\\]/g, '\\$&').replaceAll('%', '%%');
  return `"${inQuotes.replaceAll('\\', '\\\\')}"`;
}
