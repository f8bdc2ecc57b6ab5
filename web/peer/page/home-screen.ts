/**
 * Manifest and URL handling for an iPhone's Home Screen app. That app has its own storage, and always opens the URL that the
 * Safari tab had when the manifest was inserted.
 */
import { isIphoneHomeScreenApp } from '../../../renderer/browser-kind.ts';
import { tryStorage } from '../../../renderer/store/site-storage.ts';
import type { OfferedParcel } from '../messages.ts';
import { clearFragment } from './document.ts';

const PARCEL = /^#move=(\d*)\.?(.*)$/;
const USED = 'used-invitation';

/** WebKit reads only a page's first manifest, so index.html has none. A manifest without `start_url` preserves the URL fragment. */
export function insertManifest({ keepsAddress }: { readonly keepsAddress: boolean }): void {
  const href = keepsAddress ? 'home-screen.webmanifest' : 'manifest.webmanifest';
  document.head.append(Object.assign(document.createElement('link'), { rel: 'manifest', href }));
}

/** Whether the URL fragment was already used and must be ignored. A Home Screen app starts with the same fragment every time. */
export function isFragmentUsed(): boolean {
  // If the storage is blocked, the worker finds that out and says so.
  return isIphoneHomeScreenApp && tryStorage(() => localStorage.getItem(USED)) === location.hash;
}

export function trackFragmentUsed(): void {
  if (isIphoneHomeScreenApp && location.hash !== '') localStorage.setItem(USED, location.hash);
}

/**
 * The memberships that an earlier release encoded into the Home Screen icon's URL (worker/legacy-parcel.ts). A Safari tab does not
 * import them, and only removes them from the URL.
 */
export function parcelInAddress(): OfferedParcel | null {
  const [, until, parcel] = PARCEL.exec(location.hash) ?? [];
  if (parcel === undefined) return null;
  if (isIphoneHomeScreenApp && !isFragmentUsed()) return { parcel, until: Number(until) };
  clearFragment();
  return null;
}
