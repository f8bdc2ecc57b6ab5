/** Validates the site's URL, which its publisher gives in LOCKSTEP_SITE. */
import { Complaint } from './terminal.mjs';

/**
 * The URL without a trailing slash; null if there is no site.
 * @returns {string | null}
 */
export function siteAddress(said = process.env['LOCKSTEP_SITE']) {
  if (!said) return null;
  const url = URL.canParse(said) ? new URL(said) : null;
  // An invite link's fragment is a secret, so the page that reads it must be authentic.
  if (url?.protocol !== 'https:' || /[?#]/.test(said)) {
    throw new Complaint(`LOCKSTEP_SITE is an address like https://chat.example, not ${said}`);
  }
  return url.href.replace(/\/$/, '');
}
