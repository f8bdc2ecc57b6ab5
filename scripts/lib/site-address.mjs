/** Validates the URLs that the site's publisher gives in LOCKSTEP_SITE and LOCKSTEP_FORWARDER. */
import { UserError } from './terminal.mjs';

/**
 * The URL without a trailing slash; null if there is no site.
 * @returns {string | null}
 */
export function siteAddress(value = process.env['LOCKSTEP_SITE']) {
  if (!value) return null;
  const url = URL.canParse(value) ? new URL(value) : null;
  // An invite link's fragment is a secret, so the page that reads it must be authentic.
  if (url?.protocol !== 'https:' || /[?#]/.test(value)) {
    throw new UserError(`LOCKSTEP_SITE is an address like https://chat.example, not ${value}`);
  }
  return url.href.replace(/\/$/, '');
}

/**
 * The push forwarder's URL; null if there is none.
 * @returns {string | null}
 */
export function forwarderAddress(value = process.env['LOCKSTEP_FORWARDER']) {
  if (!value) return null;
  const href = URL.canParse(value) ? new URL(value).href : '';
  // Accept only URLs that can be written as a source in a content security policy.
  if (!/^https:\/\/[a-z\d.-]+(?::\d+)?\/[\w./~%-]*$/.test(href)) {
    throw new UserError(
      `LOCKSTEP_FORWARDER is an address like https://lockstep-forwarder.NAME.workers.dev, not ${value}`,
    );
  }
  return href;
}
