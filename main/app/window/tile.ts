/** Tiles several windows on one screen, as `npm run cluster` does. Pure. */
import { type ScreenRect, MIN_WINDOW_SIZE, minWidthAt } from './placement.ts';

/** One of `count` windows; the first has number 1. */
export interface Tile {
  readonly number: number;
  readonly count: number;
}

/** Reads `2/3`; null for anything else. */
export function parseTile(text: string): Tile | null {
  const [number = 0, count = 0] = /^(\d{1,2})\/(\d{1,2})$/.exec(text)?.slice(1).map(Number) ?? [];
  return number >= 1 && number <= count ? { number, count } : null;
}

/** As many columns as fit, and then rows. Windows overlap only where the screen is too small for them all. */
export function tileBounds({ count, number }: Tile, screen: ScreenRect, zoom: number): ScreenRect {
  const minWidth = minWidthAt(zoom, screen);
  const rows = Math.ceil(count / Math.max(1, Math.floor(screen.width / minWidth)));
  const columns = Math.ceil(count / rows);
  const width = Math.max(minWidth, Math.floor(screen.width / columns));
  const height = Math.max(MIN_WINDOW_SIZE.height, Math.floor(screen.height / rows));
  const rowStep = rows === 1 ? 0 : Math.floor(Math.max(0, screen.height - height) / (rows - 1));
  const column = (number - 1) % columns;
  const row = Math.floor((number - 1) / columns);
  return { x: screen.x + column * width, y: screen.y + row * rowStep, width, height };
}
