/** The one way in which a web page hands a file to its user. */
import { isIphoneHomeScreenApp } from '../browser-kind.ts';

/**
 * `downloading`: the browser has the file, and never says whether the user has kept it. `needs-tap`: the share sheet opens only
 * within seconds of a tap, so offer the file again from a new one.
 */
export type OfferOutcome = 'shared' | 'downloading' | 'cancelled' | 'needs-tap' | 'failed';

/** How long a download's URL stays valid: the browser may ask the user first. */
const DOWNLOAD_URL_TTL_MS = 60_000;

/**
 * Downloads the file, or with `prefersSheet` tries the share sheet first. An iPhone's Home Screen app has only the sheet: there a
 * download saves nothing, or opens a preview with no way back.
 */
export async function offerFile(file: File, { prefersSheet = false } = {}): Promise<OfferOutcome> {
  if (isIphoneHomeScreenApp) return share(file);
  const outcome = prefersSheet ? await share(file) : null;
  if (outcome === 'shared' || outcome === 'cancelled') return outcome;
  const href = URL.createObjectURL(file);
  Object.assign(document.createElement('a'), { href, download: file.name }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_URL_TTL_MS);
  return 'downloading';
}

async function share(file: File): Promise<OfferOutcome> {
  const data = { files: [file] };
  if (!('canShare' in navigator) || !navigator.canShare(data)) return 'failed';
  return navigator.share(data).then(
    () => 'shared',
    ({ message, name }: Error) => {
      // WebKit first reads the whole file into memory. Only the message tells a failed read from a closed sheet.
      if (name === 'AbortError') return message.includes('reading files') ? 'failed' : 'cancelled';
      return name === 'NotAllowedError' ? 'needs-tap' : 'failed';
    },
  );
}
