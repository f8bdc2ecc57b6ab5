/** Opens a file with the system's default application. */
import { shell } from 'electron';

/**
 * Resolves with an error message, or an empty string. On Linux Electron's promise may never settle, so it is not
 * awaited there.
 */
export async function openPath(
  path: string,
  platform: NodeJS.Platform = process.platform,
): Promise<string> {
  const opened = shell.openPath(path);
  if (platform !== 'linux') return opened;
  // Electron may reject the abandoned promise long after the file was opened.
  opened.catch(() => undefined);
  return '';
}
