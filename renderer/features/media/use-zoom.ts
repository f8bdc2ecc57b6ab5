/** Turns wheel, pointers and keys into the zoom of a picture that is centred in a frame. */
import { type PointerEvent, type RefObject, useEffect, useRef, useState } from 'react';
import {
  zoomAfterKey,
  CENTRE,
  zoomFactorMax,
  FITTED,
  applyGesture,
  panned,
  type Point,
  type ZoomSizes,
  toggleZoom,
  type Zoom,
  zoomed,
} from './zoom.ts';

/** The wheel doubles the size over this distance. A trackpad reports a pinch as a wheel with Ctrl, in smaller steps. */
const DOUBLING_PX = 240;
const PINCH_DOUBLING_PX = 70;
/** Caps the zoom per wheel event, as log2 of the factor: a mouse wheel with Ctrl takes large steps. */
const WHEEL_STEP_MAX = 0.5;

/** Returns the next zoom, or null if nothing changes. */
type Change = (zoom: Zoom, sizes: ZoomSizes) => Zoom | null;

export function useZoom(
  frame: RefObject<HTMLElement | null>,
  picture: RefObject<HTMLImageElement | null>,
) {
  const [shown, setShown] = useState({ zoom: FITTED, actual: 1, isLargest: false });
  /** The current zoom, in a ref because several events may change it before the next render. */
  const latest = useRef(FITTED);
  const [change] = useState(() => (next: Change): boolean => {
    const sizes = sizesOf(frame.current, picture.current);
    const zoom = sizes === null ? null : next(latest.current, sizes);
    if (sizes === null || zoom === null) return false;
    latest.current = zoom;
    setShown({ zoom, actual: sizes.actual, isLargest: zoom.factor >= zoomFactorMax(sizes) });
    return true;
  });
  useEffect(
    () => (frame.current === null ? undefined : listen(frame.current, change)),
    [change, frame],
  );
  return {
    zoom: shown.zoom,
    /** Scale relative to the picture's natural size. */
    scale: shown.zoom.factor / shown.actual,
    isLargest: shown.isLargest,
    measure: () => void change(refitted),
    press: (key: string) => void change((zoom, sizes) => zoomAfterKey(zoom, key, sizes)),
    pointers: usePointers(change),
  };
}

const refitted: Change = (zoom, sizes) => zoomed(zoom, 1, CENTRE, sizes);

/** Adds native listeners, because React's wheel listener is passive, and key events fire on the dialog around the frame. */
function listen(frame: HTMLElement, change: (next: Change) => boolean): () => void {
  const end = new AbortController();
  const { signal } = end;
  const onWheel = (event: WheelEvent): void => {
    event.preventDefault();
    const { ctrlKey, deltaX, deltaY } = event;
    const wanted = -deltaY / (ctrlKey ? PINCH_DOUBLING_PX : DOUBLING_PX);
    const times = 2 ** Math.min(WHEEL_STEP_MAX, Math.max(-WHEEL_STEP_MAX, wanted));
    change((zoom, sizes) =>
      Math.abs(deltaX) > Math.abs(deltaY)
        ? panned(zoom, { x: -deltaX, y: 0 }, sizes)
        : zoomed(zoom, times, pointIn(frame, event), sizes),
    );
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    // With a modifier, plus and minus zoom the whole UI.
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (change((zoom, sizes) => zoomAfterKey(zoom, event.key, sizes))) event.preventDefault();
  };
  const onDoubleClick = (event: MouseEvent): void => {
    change((zoom, sizes) => toggleZoom(zoom, pointIn(frame, event), sizes));
  };
  frame.addEventListener('wheel', onWheel, { passive: false, signal });
  frame.addEventListener('dblclick', onDoubleClick, { signal });
  frame.closest('dialog')?.addEventListener('keydown', onKeyDown, { signal });
  window.addEventListener('resize', () => change(refitted), { signal });
  return () => end.abort();
}

/** Returns the frame's pointer handlers. */
function usePointers(change: (next: Change) => boolean) {
  const down = useRef(new Map<number, Point>());
  const release = ({ pointerId }: PointerEvent): void => void down.current.delete(pointerId);
  return {
    onPointerDown: (event: PointerEvent<HTMLElement>): void => {
      if (event.button !== 0) return;
      down.current.set(event.pointerId, pointIn(event.currentTarget, event));
      event.currentTarget.setPointerCapture(event.pointerId);
    },
    onPointerMove: (event: PointerEvent<HTMLElement>): void => {
      if (!down.current.has(event.pointerId)) return;
      const before = [...down.current.values()];
      down.current.set(event.pointerId, pointIn(event.currentTarget, event));
      change((zoom, sizes) => applyGesture(zoom, before, [...down.current.values()], sizes));
    },
    onLostPointerCapture: release,
    onPointerCancel: release,
    onPointerUp: release,
  };
}

function pointIn(frame: HTMLElement, at: Pick<MouseEvent, 'clientX' | 'clientY'>): Point {
  const { height, left, top, width } = frame.getBoundingClientRect();
  return { x: at.clientX - left - width / 2, y: at.clientY - top - height / 2 };
}

/** Null until the picture is loaded. */
function sizesOf(frame: HTMLElement | null, picture: HTMLImageElement | null): ZoomSizes | null {
  if (frame === null || picture === null || picture.naturalWidth === 0) return null;
  const { clientHeight: y, clientWidth: x } = frame;
  const { naturalHeight, naturalWidth } = picture;
  if (x === 0 || y === 0) return null;
  const actual = Math.max(1, naturalWidth / x, naturalHeight / y);
  return {
    frame: { x, y },
    fitted: { x: naturalWidth / actual, y: naturalHeight / actual },
    actual,
  };
}
