/**
 * Creates the main window, and manages its position, zoom and unread badge. The renderer is untrusted: it is sandboxed,
 * context-isolated and without Node, and decides nothing about the conversation.
 */
import { app, BrowserWindow, clipboard, Menu, nativeImage, nativeTheme, screen } from 'electron';
import type { Settings } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Logger } from '../../util/logger.ts';
import { contextMenu } from './context-menu.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import { sendEvent } from '../ipc-server.ts';
import { keepPlacement } from './keep-placement.ts';
import { MIN_WINDOW_SIZE, minWidthAt, restorableBounds, widened } from './placement.ts';
import { reloadAfterCrash } from './reload.ts';
import { whenReadyToShow } from './ready-to-show.ts';
import { confineRenderer, PAGE_URL, pagePreferences } from '../security/hardening.ts';
import { tileBounds, type Tile } from './tile.ts';

/** Fits the start screen with its errors, and the group list, conversation and details side by side. */
const DEFAULT_SIZE = { width: 1280, height: 820 } as const;
/** The window's background until the first paint; the same colours as the page's. */
export const background = { light: '#f6f6f4', dark: '#141514' } as const;

/** The colour of the taskbar's unread dot, BGRA. */
const UNREAD_COLOUR = [0x3b, 0x3b, 0xd9, 0xff];

export interface WindowOptions {
  readonly settingsStore: SettingsStore;
  /** Path of the bundled preload script. */
  readonly preload: string;
  readonly icon: string | null;
  /** Starts hidden, until the user opens it. */
  readonly hidden: boolean;
  /** The window's tile; null restores its last position. */
  readonly tile: Tile | null;
  readonly logger: Logger;
}

/** Opens the main window, which is shown once it is ready. */
export function openWindow(options: WindowOptions): BrowserWindow {
  const { settingsStore, hidden, icon, logger, preload, tile } = options;
  const areas = screen.getAllDisplays().map((display) => display.workArea);
  const zoom = settingsStore.settings().textSize / 100;
  const bounds =
    tile === null
      ? restorableBounds(settingsStore.windowBounds(), areas)
      : tileBounds(tile, screen.getPrimaryDisplay().workArea, zoom);
  const window = new BrowserWindow({
    ...(bounds ?? DEFAULT_SIZE),
    minWidth: MIN_WINDOW_SIZE.width,
    minHeight: MIN_WINDOW_SIZE.height,
    show: false,
    title: 'Lockstep',
    backgroundColor: nativeTheme.shouldUseDarkColors ? background.dark : background.light,
    ...(icon === null ? {} : { icon }),
    webPreferences: pagePreferences(preload),
  });
  confineRenderer(window.webContents, PAGE_URL, logger);
  installContextMenu(window);
  const restorePlacement = tile === null ? keepPlacement(window, settingsStore) : null;
  reloadAfterCrash(window, logger);
  window.webContents.on('dom-ready', () => applyTextSize(window, settingsStore.settings()));
  // Zooming with the mouse wheel, on platforms that have it.
  window.webContents.on('zoom-changed', (_event, direction) => {
    const payload = direction === 'in' ? 'larger-text' : 'smaller-text';
    sendEvent(window, { kind: 'command-chosen', payload });
  });
  window.on('page-title-updated', (_event, title) => showUnread(window, unreadIn(title)));
  whenReadyToShow(window, () => {
    if (hidden) return;
    restorePlacement?.();
    window.show();
  });
  window.loadURL(PAGE_URL).catch((error: Error) => {
    logger.error('page-not-loaded', { reason: error.message });
  });
  return window;
}

/** Applies the text size setting as the zoom factor, and widens a window that is too narrow for it. */
export function applyTextSize(window: BrowserWindow, { textSize }: Settings): void {
  if (window.isDestroyed()) return;
  const zoom = textSize / 100;
  const bounds = window.getBounds();
  const { workArea } = screen.getDisplayMatching(bounds);
  const minWidth = minWidthAt(zoom, workArea);
  window.setMinimumSize(minWidth, MIN_WINDOW_SIZE.height);
  if (bounds.width < minWidth) window.setBounds(widened(bounds, minWidth, workArea));
  window.webContents.setZoomFactor(zoom);
}

export function focusWindow(window: BrowserWindow): void {
  if (window.isDestroyed()) return;
  if (window.isMinimized()) window.restore();
  window.show();
  window.focus();
}

function installContextMenu(window: BrowserWindow): void {
  const page = window.webContents;
  page.on('context-menu', (_event, click) => {
    const items = contextMenu(click, {
      copy: (text) => void clipboard.writeText(text),
      replaceWord: (word) => page.replaceMisspelling(word),
      learnWord: (word) => page.session.addWordToSpellCheckerDictionary(word),
    });
    Menu.buildFromTemplate(items).popup({ window });
  });
}

/** Shows the unread count as a dock badge or taskbar overlay, where the system has one. */
function showUnread(window: BrowserWindow, count: number): void {
  app.setBadgeCount(count);
  if (process.platform !== 'win32') return;
  const side = 16;
  const isInside = (at: number): boolean =>
    Math.hypot((at % side) - 7.5, Math.floor(at / side) - 7.5) < 7;
  const pixels = Array.from({ length: side * side }, (_, at) =>
    isInside(at) ? UNREAD_COLOUR : [0, 0, 0, 0],
  );
  const dot = nativeImage.createFromBitmap(Buffer.from(pixels.flat()), {
    width: side,
    height: side,
  });
  window.setOverlayIcon(count === 0 ? null : dot, t.notifications.some(count));
}

/** Parses the unread count from the title, which the renderer prefixes with it: `(3) …`. */
function unreadIn(title: string): number {
  return Number(/^\((\d{1,6})\)/.exec(title)?.[1] ?? 0);
}
