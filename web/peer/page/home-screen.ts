/**
 * An iPhone's Home Screen app has storage of its own. The tab hands it an invitation, or its memberships (worker/hand-over.ts),
 * by the fragment of the address that the icon opens.
 */
import type { OfferedParcel } from '../messages.ts';

/** How long the icon takes a parcel. Its address outlives its storage, and must not bring old memberships back. */
const PARCEL_VALID_MS = 3_600_000;
const PARCEL = /^#move=(\d*)\.?(.*)$/;
const USED = 'used-invitation';

/** Only Safari on an iPhone or iPad has `standalone`. */
const standalone = 'standalone' in navigator && isSecureContext ? navigator.standalone : null;

export const isIphoneTab = standalone === false;
export const isIphoneIcon = standalone === true;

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

/** The parcel in the icon's address. In a tab it is only removed, so that no further icon gets it. */
export function parcelInAddress(): OfferedParcel | null {
  const [, until, parcel] = PARCEL.exec(location.hash) ?? [];
  if (parcel === undefined) return null;
  const offered =
    standalone === true && !isFragmentUsed() ? { parcel, until: Number(until) } : null;
  if (offered === null) setFragment('');
  return offered;
}

/**
 * Keeps the parcel in the address until the page is hidden, which adding the icon does. So one offer makes one icon. Returns the
 * function that withdraws it.
 */
export function offerParcel(parcel: string, onHidden: () => void): () => void {
  const fragment = `#move=${Date.now() + PARCEL_VALID_MS}.${parcel}`;
  const offer = new AbortController();
  const { signal } = offer;
  const show = (): void => setFragment(fragment);
  const hide = (): void => {
    offer.abort();
    onHidden();
  };
  // The chat rewinds the history as it closes. An entry that was left with the parcel loses it when it comes back.
  addEventListener('popstate', dropParcel);
  addEventListener('popstate', show, { signal });
  document.addEventListener('visibilitychange', hide, { signal });
  signal.addEventListener('abort', dropParcel);
  show();
  return () => offer.abort();
}

function dropParcel(): void {
  if (PARCEL.test(location.hash)) setFragment('');
}

function setFragment(fragment: string): void {
  history.replaceState(history.state, '', location.pathname + location.search + fragment);
}
