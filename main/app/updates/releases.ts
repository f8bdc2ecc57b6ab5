/** This build's release URL and site URL, and whether it can update itself. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readTextOrEmpty } from '../../platform/fs/text-file.ts';

/** Written by the packager if the build has a release URL. */
const SETTINGS = 'app-update.yml';

/** The release page: the configured URL without its `/download`. Null if this build has none. */
export function releaseUrlOf(resources: string): string | null {
  return /^url: (.+)\/download$/mu.exec(readTextOrEmpty(join(resources, SETTINGS)))?.[1] ?? null;
}

/** This build's website URL, which the packaging step writes into `package.json`; null if it has none. */
export function siteUrlOf(folder: string): string | null {
  const { site } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    readonly site?: string;
  };
  return site ?? null;
}

/**
 * Whether the app can replace itself. macOS allows that only for signed apps, and a copy unpacked from an archive is
 * updated by the user.
 */
export function canInstall(
  resources: string,
  platform: NodeJS.Platform = process.platform,
): boolean {
  // Only the installer creates this file.
  if (platform === 'win32') return existsSync(join(resources, '..', 'Uninstall Lockstep.exe'));
  if (platform !== 'linux') return false;
  const isDeb = readTextOrEmpty(join(resources, 'package-type')).trim() === 'deb';
  return process.env['APPIMAGE'] !== undefined || isDeb;
}
