/** Where this build looks for new versions and sends newcomers, and whether it can install a version. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The packaging writes it if the build names a place for releases. */
const SETTINGS = 'app-update.yml';

/** Where the releases of this build lie, `PAGE/download`; null if it has none. */
export function releasesOf(resources: string): string | null {
  try {
    const settings = readFileSync(join(resources, SETTINGS), 'utf8');
    return /^url: (.+)\/download$/mu.exec(settings)?.[1] ?? null;
  } catch {
    return null;
  }
}

/** The site of this build, which the packaging writes into its `package.json`; null if it has none. */
export function siteOf(folder: string): string | null {
  const { site } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    readonly site?: string;
  };
  return site ?? null;
}

/** macOS lets only signed programs replace themselves, and an unpacked archive belongs to whoever has unpacked it. */
export function canInstall(
  resources: string,
  platform: NodeJS.Platform = process.platform,
): boolean {
  // Only the installer leaves this beside the program.
  if (platform === 'win32') return existsSync(join(resources, '..', 'Uninstall Lockstep.exe'));
  if (platform !== 'linux') return false;
  return process.env['APPIMAGE'] !== undefined || isPackage(resources);
}

function isPackage(resources: string): boolean {
  try {
    return readFileSync(join(resources, 'package-type'), 'utf8').trim() === 'deb';
  } catch {
    return false;
  }
}
