/** An iPhone's Home Screen app has storage of its own. It opens the address that the tab had when its manifest was inserted. */
import { isIphoneHomeScreenApp } from '../../../renderer/browser-kind.ts';
import type { OfferedParcel } from '../messages.ts';

const PARCEL = /^#move=(\d*)\.?(.*)$/;
const USED = 'used-invitation';

/** WebKit reads only a page's first manifest, so index.html has none. One without `start_url` keeps the fragment. */
export function insertManifest({ keepsAddress }: { readonly keepsAddress: boolean }): void {
  const href = keepsAddress ? 'home-screen.webmanifest' : 'manifest.webmanifest';
  document.head.append(Object.assign(document.createElement('link'), { rel: 'manifest', href }));
}

/** A Home Screen app starts with the same URL fragment every time, so the fragment counts only until it has been used. */
export function isFragmentUsed(): boolean {
  try {
    return isIphoneHomeScreenApp && localStorage.getItem(USED) === location.hash;
  } catch {
    // Storage is blocked; the worker finds that out and says so.
    return false;
  }
}

export function noteFragmentUsed(): void {
  if (isIphoneHomeScreenApp && location.hash !== '') localStorage.setItem(USED, location.hash);
}

/** The parcel in the address of an icon that an earlier release has made (worker/hand-over.ts). A tab only removes it. */
export function parcelInAddress(): OfferedParcel | null {
  const [, until, parcel] = PARCEL.exec(location.hash) ?? [];
  if (parcel === undefined) return null;
  if (isIphoneHomeScreenApp && !isFragmentUsed()) return { parcel, until: Number(until) };
  history.replaceState(history.state, '', location.pathname + location.search);
  return null;
}
