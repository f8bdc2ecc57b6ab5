/** Validates the URLs that the site's publisher gives in LOCKSTEP_SITE and LOCKSTEP_FORWARDER. */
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

/**
 * The push forwarder's URL; null if there is none.
 * @returns {string | null}
 */
export function forwarderAddress(said = process.env['LOCKSTEP_FORWARDER']) {
  if (!said) return null;
  const href = URL.canParse(said) ? new URL(said).href : '';
  // Accept only URLs that can be written as a source in a content security policy.
  if (!/^https:\/\/[a-z\d.-]+(?::\d+)?\/[\w./~%-]*$/.test(href)) {
    throw new Complaint(
      `LOCKSTEP_FORWARDER is an address like https://lockstep-forwarder.NAME.workers.dev, not ${said}`,
    );
  }
  return href;
}
