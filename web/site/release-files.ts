/** The files of a release that people install, as electron-builder.yml names them. */

/** The systems that have one, the most common first. */
export const SYSTEMS = ['windows', 'mac', 'debian', 'linux'] as const;

export type System = (typeof SYSTEMS)[number];

/** What stands behind the version in each name. */
const ENDINGS: Readonly<Record<System, string>> = {
  windows: 'win-x64.exe',
  mac: 'mac-arm64.dmg',
  debian: 'linux-amd64.deb',
  linux: 'linux-x86_64.AppImage',
};

/** The page with the sources; null unless the releases lie beside them, as on GitHub. */
export function sourcesBeside(releases: string | null): string | null {
  return /^(.+)\/releases\/latest$/.exec(releases ?? '')?.[1] ?? null;
}

/** Where the file of a system lies; `releases` is the page of the newest release. */
export function releaseFile(releases: string, version: string, system: System): string {
  // On GitHub, a site that was built for a version goes on leading to its files when a newer one comes out.
  const folder = releases.endsWith('/releases/latest')
    ? releases.replace(/latest$/, `download/v${version}`)
    : `${releases}/download`;
  return `${folder}/Lockstep-${version}-${ENDINGS[system]}`;
}
