/** Detects whether the browser is new enough to run the page. */

export const CAN_NOTIFY = 'serviceWorker' in navigator && 'Notification' in window;

/** Detects features that came with the versions in shared/browsers.ts, since the user agent string is unreliable. */
export function isSupported(): boolean {
  return (
    CSS.supports('color', 'light-dark(red, red)') &&
    CSS.supports('width', 'round(1px, 1px)') &&
    'Segmenter' in Intl
  );
}
