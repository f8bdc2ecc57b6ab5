/** Decides when a window that was created hidden is ready to be shown. */
import type { BrowserWindow } from 'electron';

/** Calls `show` once, at the first paint or when the page has loaded: on Wayland a hidden window may never paint. */
export function whenReadyToShow(window: BrowserWindow, show: () => void): void {
  let isShown = false;
  const showOnce = (): void => {
    if (isShown || window.isDestroyed()) return;
    isShown = true;
    show();
  };
  window.once('ready-to-show', showOnce);
  window.webContents.once('did-finish-load', showOnce);
}
