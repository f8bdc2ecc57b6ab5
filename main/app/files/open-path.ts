/** Hands a file to the program that the system has for it. */
import { shell } from 'electron';

/** Resolves with what went wrong, or an empty string. On Linux Electron may never answer, so nothing is waited for there. */
export async function openPath(
  path: string,
  platform: NodeJS.Platform = process.platform,
): Promise<string> {
  const opened = shell.openPath(path);
  if (platform !== 'linux') return opened;
  // Electron rejects an answer that it has dropped, long after the file was opened.
  opened.catch(() => undefined);
  return '';
}
