/** Moves and zooms a crop: by dragging, a tap, pinching, the wheel and the keyboard. */
import { type DOMAttributes, type PointerEvent, useRef } from 'react';
import type { Size } from '../../../shared/files/webp.ts';
import { type Crop, movedCrop, zoomedCrop } from './crop.ts';

/** The fraction of the square by which an arrow key moves the picture. */
const KEY_STEP = 0.05;
const ARROWS: Readonly<Record<string, readonly [right: number, down: number]>> = {
  ArrowLeft: [1, 0],
  ArrowRight: [-1, 0],
  ArrowUp: [0, 1],
  ArrowDown: [0, -1],
};
const ZOOM_KEYS: Readonly<Record<string, number>> = { '+': 1.1, '=': 1.1, '-': 1 / 1.1 };
/** Scrolling by this many pixels doubles the zoom. */
const WHEEL_PX = 400;
/** A press during which the pointer moves less than this many pixels counts as a tap. */
const TAP_PX = 4;

interface Point {
  readonly x: number;
  readonly y: number;
}

export function useCropGestures(
  size: Size,
  update: (change: (crop: Crop) => Crop) => void,
): DOMAttributes<HTMLElement> {
  const pointers = useRef(new Map<number, Point>());
  const travelled = useRef(0);
  const move = (right: number, down: number): void =>
    update((crop) => movedCrop(size, crop, right, down));
  const zoom = (factor: number): void =>
    update((crop) => zoomedCrop(size, crop, crop.zoom * factor));
  return {
    onPointerDown: (event) => {
      event.currentTarget.setPointerCapture(event.pointerId);
      travelled.current = pointers.current.size === 0 ? 0 : Infinity;
      pointers.current.set(event.pointerId, pointOf(event));
    },
    onPointerMove: (event) => {
      const before = pointers.current.get(event.pointerId);
      const now = pointOf(event);
      if (before === undefined) return;
      const other = [...pointers.current.values()].find((point) => point !== before);
      pointers.current.set(event.pointerId, now);
      travelled.current += distance(before, now);
      const side = event.currentTarget.clientWidth * pointers.current.size;
      move((before.x - now.x) / side, (before.y - now.y) / side);
      if (other !== undefined) zoom(distance(now, other) / Math.max(1, distance(before, other)));
    },
    onPointerUp: (event) => {
      if (!pointers.current.delete(event.pointerId) || travelled.current >= TAP_PX) return;
      // A tap centres on its point, for people who can't drag.
      const { left, top, width } = event.currentTarget.getBoundingClientRect();
      move((event.clientX - left) / width - 0.5, (event.clientY - top) / width - 0.5);
    },
    onPointerCancel: ({ pointerId }) => void pointers.current.delete(pointerId),
    onWheel: ({ deltaY }) => zoom(2 ** (-deltaY / WHEEL_PX)),
    onKeyDown: (event) => {
      const arrow = ARROWS[event.key];
      const factor = ZOOM_KEYS[event.key];
      if (event.ctrlKey || event.metaKey || event.altKey || (arrow ?? factor) === undefined) return;
      event.preventDefault();
      if (arrow !== undefined) move(arrow[0] * KEY_STEP, arrow[1] * KEY_STEP);
      if (factor !== undefined) zoom(factor);
    },
  };
}

function pointOf({ clientX, clientY }: PointerEvent): Point {
  return { x: clientX, y: clientY };
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}
