/** The geometry of zooming and panning a picture in the viewer. Pure. Lengths are CSS pixels, from the frame's centre. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** `x` and `y` locate the picture's centre. */
export interface Zoom extends Point {
  /** 1 when the whole picture fits the frame. */
  readonly factor: number;
}

export interface ZoomSizes {
  readonly frame: Point;
  /** The picture's size at factor 1. */
  readonly fitted: Point;
  /** The zoom factor that shows the picture at its natural size; 1 if it fits the frame without shrinking. */
  readonly actual: number;
}

export const CENTRE: Point = { x: 0, y: 0 };
export const FITTED: Zoom = { factor: 1, ...CENTRE };

/** Maximum magnification, in CSS pixels per picture pixel. */
const PIXEL_MAX = 8;

export function zoomFactorMax({ actual }: ZoomSizes): number {
  return actual * PIXEL_MAX;
}

/** Pans the picture, clamped so that no edge moves inside the frame. An axis that fits stays centred. */
export function panned({ factor, x, y }: Zoom, by: Point, { fitted, frame }: ZoomSizes): Zoom {
  const within = (offset: number, side: keyof Point): number => {
    const room = (fitted[side] * factor - frame[side]) / 2;
    return room > 0 ? Math.min(room, Math.max(-room, offset)) : 0;
  };
  return { factor, x: within(x + by.x, 'x'), y: within(y + by.y, 'y') };
}

/** Zooms around `anchor`, which stays fixed. */
export function zoomed(zoom: Zoom, times: number, anchor: Point, sizes: ZoomSizes): Zoom {
  const factor = Math.min(zoomFactorMax(sizes), Math.max(1, zoom.factor * times));
  const grown = factor / zoom.factor;
  const by = { x: (zoom.x - anchor.x) * (grown - 1), y: (zoom.y - anchor.y) * (grown - 1) };
  return panned({ ...zoom, factor }, by, sizes);
}

/** Toggles between the fitted size and the larger of natural size and 2×. */
export function toggleZoom(zoom: Zoom, anchor: Point, sizes: ZoomSizes): Zoom {
  return zoom.factor > 1 ? FITTED : zoomed(zoom, Math.max(2, sizes.actual), anchor, sizes);
}

/** Applies a one-pointer drag or a two-pointer pinch, given the previous and current positions. */
export function applyGesture(
  zoom: Zoom,
  before: readonly Point[],
  after: readonly Point[],
  sizes: ZoomSizes,
): Zoom {
  const from = spanOf(before);
  const to = spanOf(after);
  const times = from.length > 0 && to.length > 0 ? to.length / from.length : 1;
  return panned(zoomed(zoom, times, from, sizes), { x: to.x - from.x, y: to.y - from.y }, sizes);
}

/** The middle of the first two points, and their distance. */
function spanOf([a = CENTRE, b = a]: readonly Point[]): Point & { readonly length: number } {
  return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2, length: Math.hypot(a.x - b.x, a.y - b.y) };
}

const STEP = 1.5;
/** An arrow key moves the picture this far, and a page key by this share of the frame. */
const ARROW_PX = 80;
const PAGE_SHARE = 0.9;

/** The zoom after a key press; null for unhandled keys. Arrow keys pan only while zoomed in. */
export function zoomAfterKey(zoom: Zoom, key: string, sizes: ZoomSizes): Zoom | null {
  if (key === '+' || key === '=') return zoomed(zoom, STEP, CENTRE, sizes);
  if (key === '-') return zoomed(zoom, 1 / STEP, CENTRE, sizes);
  if (key === '0') return FITTED;
  const page = sizes.frame.y * PAGE_SHARE;
  const moves: Readonly<Record<string, Point>> = {
    ArrowLeft: { x: ARROW_PX, y: 0 },
    ArrowRight: { x: -ARROW_PX, y: 0 },
    ArrowUp: { x: 0, y: ARROW_PX },
    ArrowDown: { x: 0, y: -ARROW_PX },
    PageUp: { x: 0, y: page },
    PageDown: { x: 0, y: -page },
    Home: { x: Infinity, y: Infinity },
    End: { x: -Infinity, y: -Infinity },
  };
  const by = moves[key];
  return by === undefined || zoom.factor === 1 ? null : panned(zoom, by, sizes);
}
