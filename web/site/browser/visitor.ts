/** Detects the visitor's language and platform. */
import type { DownloadPlatform } from '../release-files.ts';

/** Whether the browser ranks German above English. */
export function prefersGerman({ languages }: Pick<Navigator, 'languages'>): boolean {
  return languages.find((language) => /^(?:de|en)\b/.test(language))?.startsWith('de') === true;
}

/** The visitor's platform; `phone` includes tablets. Null if there is no download for it. */
export function visitorPlatformOf(
  browser: Pick<Navigator, 'maxTouchPoints' | 'userAgent'>,
): DownloadPlatform | 'phone' | null {
  const { maxTouchPoints, userAgent } = browser;
  if (/Android|iPhone|iPad|Mobile/.test(userAgent)) return 'phone';
  // An iPad reports itself as a Mac, but no Mac has a touch screen.
  if (userAgent.includes('Macintosh')) return maxTouchPoints > 1 ? 'phone' : 'mac';
  if (userAgent.includes('Windows')) return 'windows';
  // Few browsers name the distribution; Debian-based ones are the most common.
  return userAgent.includes('Linux') ? 'debian' : null;
}
