/** Reloads a crashed renderer. No state is lost, because the peers run in the main process. */
import type { BrowserWindow } from 'electron';
import type { Logger } from '../../util/logger.ts';

/** A renderer that crashes more often than this in a minute is not reloaded again. */
const RELOADS_MAX = 3;
const RELOAD_WINDOW_MS = 60_000;

export function reloadAfterCrash(window: BrowserWindow, logger: Logger): void {
  let crashes: number[] = [];
  window.webContents.on('render-process-gone', (_event, { reason }) => {
    if (reason === 'clean-exit' || window.isDestroyed()) return;
    logger.error('page-crashed', { reason });
    const now = Date.now();
    crashes = [...crashes.filter((at) => now - at < RELOAD_WINDOW_MS), now];
    if (crashes.length <= RELOADS_MAX) window.webContents.reload();
  });
}
