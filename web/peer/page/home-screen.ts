/**
 * An iPhone's Home Screen app has storage of its own. The tab hands it the invitation, by the fragment of the address that
 * the icon opens. A key is never handed over: the tab could be added twice, and two writers would then share it.
 */

const USED = 'used-invitation';

/** Only Safari on an iPhone or iPad has `standalone`. */
const standalone = 'standalone' in navigator && isSecureContext ? navigator.standalone : null;

export const isIphoneTab = standalone === false;

/** With a manifest that has no `start_url`, the icon opens the address that the tab had when it was added. */
export function keepAddressOnHomeScreen(): void {
  if (isIphoneTab)
    document.querySelector('link[rel=manifest]')?.setAttribute('href', 'home-screen.webmanifest');
}

/** The icon brings its fragment at every start, but it counts only until it has been used. */
export function isFragmentUsed(): boolean {
  try {
    return standalone === true && localStorage.getItem(USED) === location.hash;
  } catch {
    // Storage is blocked; the worker finds that out and says so.
    return false;
  }
}

export function noteFragmentUsed(): void {
  if (standalone === true && location.hash !== '') localStorage.setItem(USED, location.hash);
}
