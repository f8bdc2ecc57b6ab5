import { expect, test } from 'vitest';
import { LabelLayout } from './label-layout.ts';

test('a label gets no place where it would cover another', () => {
  const labels = new LabelLayout();
  const placeAt = (y, frame) =>
    labels.placeOf(frame, { x1: 0, y1: y, x2: 200, y2: y }, 80, [0.5, 0.45]);
  expect([0, 5, 15].map(placeAt)).toEqual([0.5, null, 0.5]);
});
