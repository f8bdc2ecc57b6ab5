import { expect, test } from 'vitest';
import { LabelLayout } from './label-layout.ts';

test('a label gets no place where it would cover another', () => {
  const labels = new LabelLayout();
  const placeAt = (y, frame) =>
    labels.placeOf(frame, { x1: 0, y1: y, x2: 200, y2: y }, 80, [0.5, 0.45]);
  expect([0, 5, 15].map(placeAt)).toEqual([0.5, null, 0.5]);
});

test('a label moves along its arrow, away from a marker’s text', () => {
  const labels = new LabelLayout();
  labels.begin(null, 200, [{ x1: 0, y1: -10, x2: 100, y2: -10 }]);
  const part = labels.placeOf(1, { x1: 0, y1: 0, x2: 200, y2: 0 }, 20, [0.1, 0.9]);
  expect(part * 200 - 20).toBeGreaterThan(100);
});

test('labels on crossing arrows do not cross', () => {
  const labels = new LabelLayout();
  expect(labels.placeOf(1, { x1: 0, y1: 0, x2: 200, y2: 200 }, 50, [0.5, 0.5])).toBe(0.5);
  expect(labels.placeOf(2, { x1: 200, y1: 0, x2: 0, y2: 200 }, 50, [0.5, 0.5])).toBeNull();
});
