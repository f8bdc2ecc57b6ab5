/** Tells a supported browser from an older one. */

/** By features that came with the versions of shared/browsers.ts, since a user agent's name says little. */
export function isSupported(): boolean {
  return (
    CSS.supports('color', 'light-dark(red, red)') &&
    CSS.supports('width', 'round(1px, 1px)') &&
    'Segmenter' in Intl
  );
}
