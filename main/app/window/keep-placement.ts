/** Stores the window's bounds, and maximises it again whenever it appears: after a normal start, a hidden one, or from the tray. */
import type { BrowserWindow } from 'electron';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';

/** Returns a function that maximises the window if the user left it so. That shows it, so a hidden window has to wait. */
export function keepPlacement(
  window: BrowserWindow,
  store: Pick<SettingsStore, 'saveWindowBounds' | 'windowBounds'>,
): () => void {
  const restore = (): void => {
    if (window.isMaximized() || window.isFullScreen()) return;
    if (store.windowBounds()?.maximized === true) window.maximize();
  };
  const remember = (): void => {
    // The state of a window that is out of sight is not the user's choice.
    if (!window.isVisible() || window.isMinimized() || window.isFullScreen()) return;
    store.saveWindowBounds({ ...window.getNormalBounds(), maximized: window.isMaximized() });
  };
  window.on('show', restore);
  window.on('resized', remember);
  window.on('moved', remember);
  window.on('maximize', remember);
  window.on('unmaximize', remember);
  window.on('close', remember);
  return restore;
}
