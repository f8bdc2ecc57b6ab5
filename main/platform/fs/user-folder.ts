/** Locates the per-user data folder on Linux, macOS and Windows. */
import { homedir } from 'node:os';
import { join } from 'node:path';

/** This user's Lockstep data folder: `LOCKSTEP_HOME` if set, else the system's usual location. Does not create it. */
export function userFolder(
  env: Readonly<Record<string, string | undefined>> = process.env,
  platform: NodeJS.Platform = process.platform,
): string {
  const override = env['LOCKSTEP_HOME'];
  if (override) return override;
  const home = homedir();
  if (platform === 'win32') {
    return join(env['LOCALAPPDATA'] || join(home, 'AppData', 'Local'), 'Lockstep');
  }
  if (platform === 'darwin') return join(home, 'Library', 'Application Support', 'Lockstep');
  // The XDG specification requires ignoring a relative path.
  const xdg = env['XDG_DATA_HOME'];
  return join(xdg?.startsWith('/') ? xdg : join(home, '.local', 'share'), 'lockstep');
}
