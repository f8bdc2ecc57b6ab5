/** Restores the window's last position, unless its display is gone, and keeps it wide enough for its text. Pure. */
import type { WindowBounds } from '../../groups/settings/settings-schema.ts';

/** A rectangle in screen coordinates. */
export interface ScreenRect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The minimum window size at which the whole UI fits, with text of the usual size. */
export const MIN_WINDOW_SIZE = { width: 400, height: 480 } as const;
/** This much of the title bar must be on a screen, so that a person can move the window, pixels. */
const GRIP_SIZE = { width: 160, height: 40 } as const;

/** The stored bounds, if enough of the title bar is on a current display; otherwise null. */
export function restorableBounds(
  bounds: WindowBounds | null,
  areas: readonly ScreenRect[],
): ScreenRect | null {
  if (bounds === null) return null;
  const { x, y } = bounds;
  // A window may span displays, but the system never paints one that is larger than all of them together.
  const total = (side: 'width' | 'height'): number =>
    areas.reduce((sum, area) => sum + area[side], 0);
  const width = Math.max(Math.min(bounds.width, total('width')), MIN_WINDOW_SIZE.width);
  const height = Math.max(Math.min(bounds.height, total('height')), MIN_WINDOW_SIZE.height);
  const visible = areas.some((area) => {
    const visibleWidth = Math.min(x + width, area.x + area.width) - Math.max(x, area.x);
    return (
      visibleWidth >= GRIP_SIZE.width && y >= area.y && y + GRIP_SIZE.height <= area.y + area.height
    );
  });
  return visible ? { x, y, width, height } : null;
}

/** The narrowest window in which the whole UI fits at this zoom factor, as far as its display allows. */
export function minWidthAt(zoom: number, area: ScreenRect): number {
  return Math.max(
    MIN_WINDOW_SIZE.width,
    Math.min(Math.round(MIN_WINDOW_SIZE.width * zoom), area.width),
  );
}

/** A window's bounds once it has grown to this width. It grows to the left where the display ends. */
export function widened(bounds: ScreenRect, width: number, area: ScreenRect): ScreenRect {
  return { ...bounds, x: Math.min(bounds.x, area.x + area.width - width), width };
}
