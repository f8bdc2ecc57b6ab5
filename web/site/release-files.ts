/** Names and URLs of a release's installers, following electron-builder.yml. */

/** Platforms with an installer, the most common first. */
export const DOWNLOAD_PLATFORMS = ['windows', 'mac', 'debian', 'linux'] as const;

export type DownloadPlatform = (typeof DOWNLOAD_PLATFORMS)[number];

/** Each file name's suffix after the version. */
const ENDINGS: Readonly<Record<DownloadPlatform, string>> = {
  windows: 'win-x64.exe',
  mac: 'mac-arm64.dmg',
  debian: 'linux-amd64.deb',
  linux: 'linux-x86_64.AppImage',
};

/** The repository's URL; null unless the releases URL has GitHub's layout. */
export function sourceRepositoryUrl(releases: string | null): string | null {
  return /^(.+)\/releases\/latest$/.exec(releases ?? '')?.[1] ?? null;
}

/** A platform's download URL; `releases` is the page of the newest release. */
export function releaseFileUrl(
  releases: string,
  version: string,
  system: DownloadPlatform,
): string {
  // On GitHub, link to the version's tag, so that the links survive a newer release.
  const folder = releases.endsWith('/releases/latest')
    ? releases.replace(/latest$/, `download/v${version}`)
    : `${releases}/download`;
  return `${folder}/Lockstep-${version}-${ENDINGS[system]}`;
}
