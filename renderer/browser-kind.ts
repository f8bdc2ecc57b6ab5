/** The kinds of browsers that keep a group badly, for the site and the page. */

/** Safari on a Mac has `standalone` too, but no touch screen. */
const standalone =
  'standalone' in navigator && navigator.maxTouchPoints > 0 && isSecureContext
    ? navigator.standalone
    : null;

/** A browser inside another app. It passes the test of the storage, which no other browser sees. Those of iOS have no service worker. */
export const isWebView =
  standalone === false
    ? !('serviceWorker' in navigator)
    : navigator.userAgent.includes('; wv)') && isSecureContext;

/** Also of an iPad. */
export const isIphoneTab = standalone === false && !isWebView;
export const isIphoneIcon = standalone === true;
