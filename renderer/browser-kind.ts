/** Detects the browsers whose storage is isolated or short-lived. Used by the site and the browser peer. */

/** `navigator.standalone` on iOS, otherwise null. The touch check excludes Safari on a Mac, which has the property too. */
const standalone =
  'standalone' in navigator && navigator.maxTouchPoints > 0 && isSecureContext
    ? navigator.standalone
    : null;

/** An in-app browser. Its storage works, but no other browser shares it. On iOS it is recognised by lacking service workers. */
export const isWebView =
  standalone === false
    ? !('serviceWorker' in navigator)
    : navigator.userAgent.includes('; wv)') && isSecureContext;

/** A browser tab on an iPhone or iPad, as opposed to a Home Screen app. */
export const isIphoneTab = standalone === false && !isWebView;
export const isIphoneHomeScreenApp = standalone === true;
