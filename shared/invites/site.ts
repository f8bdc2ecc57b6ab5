/** Validates the site's address that the user has entered in the settings. */

// `URL` is a global on every platform, but shared/ is compiled with only the ECMAScript types.
declare const URL: {
  new (text: string): { readonly href: string };
  canParse: (text: string) => boolean;
};

/** A longer address would make the QR code of an invitation hard to scan. */
const SITE_CHARACTERS_MAX = 200;

/** An invite link's fragment is a secret, so the page that reads it must be authentic: HTTPS, or loopback. */
const SITE =
  /^(?:https:\/\/[^/?#@]+|http:\/\/(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?)\/[^?#]*$/;

/** The normalised URL without a trailing slash; null if a page and a fragment can't safely be appended to it. */
export function parseSite(text: string): string | null {
  const href = URL.canParse(text) ? new URL(text).href : '';
  return href.length <= SITE_CHARACTERS_MAX && SITE.test(href) ? href.replace(/\/+$/, '') : null;
}

/** With this fragment, the page opens at the form that starts a group. */
export const START_GROUP_FRAGMENT = '#start';
