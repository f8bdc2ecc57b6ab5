/** What the browser tells of the person in front of it. */
import type { System } from '../release-files.ts';

/** Whether somebody reads German rather than English. */
export function prefersGerman({ languages }: Pick<Navigator, 'languages'>): boolean {
  return languages.find((language) => /^(?:de|en)\b/.test(language))?.startsWith('de') === true;
}

/** The system that a download is for; `phone` stands for tablets, too. Null for those that have none. */
export function systemOf(
  browser: Pick<Navigator, 'maxTouchPoints' | 'userAgent'>,
): System | 'phone' | null {
  const { maxTouchPoints, userAgent } = browser;
  if (/Android|iPhone|iPad|Mobile/.test(userAgent)) return 'phone';
  // An iPad calls itself a Mac. No Mac has a screen that is touched.
  if (userAgent.includes('Macintosh')) return maxTouchPoints > 1 ? 'phone' : 'mac';
  if (userAgent.includes('Windows')) return 'windows';
  // Few browsers tell which Linux it is; most people have one of these.
  return userAgent.includes('Linux') ? 'debian' : null;
}
