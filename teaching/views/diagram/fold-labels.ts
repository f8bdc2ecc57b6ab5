/** The labels of the folds, which are the idle periods that the axis compresses. */
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import { routineBetween } from '../../../shared/trace/routine.ts';
import { partitionPoint } from '../../../shared/trace/timeline.ts';
import { texts } from '../../i18n/index.ts';
import type { AxisFold } from './axis.ts';
import { showsHeartbeats } from './filter.ts';
import type { ArrowSegment } from './label-layout.ts';
import type { DiagramContext } from './scene.ts';

const SEPARATOR = ' · ';
/** The rows that fit into a fold. A phone's folds are higher. */
const ROWS_MAX = { usual: 2, phone: 3 } as const;

export interface LabelledFold {
  readonly from: number;
  readonly y: number;
  /** The whole label, also what doesn't fit. */
  readonly title: string;
  readonly labels: readonly (ArrowSegment & { readonly text: string })[];
}

/** The folds of the visible range. `top` is the position of the axis's beginning. */
export function labelFolds(
  scene: DiagramContext,
  top: number,
  isPhone: boolean,
): readonly LabelledFold[] {
  const { axis, characterWidth, left, right, window } = scene;
  const first = partitionPoint(axis.folds, (fold) => fold.to >= window.from);
  const last = partitionPoint(axis.folds, (fold) => fold.to > window.to);
  const length = Math.floor((right - left) / characterWidth);
  const x = (left + right) / 2;
  return axis.folds.slice(first, last).map((fold) => {
    const parts = partsOf(fold, scene);
    const rows =
      axis.rowHeight === 0 ? [] : wrap(parts, length, ROWS_MAX[isPhone ? 'phone' : 'usual']);
    const labels = rows.map((text, index) => {
      const y = top + fold.y + (index - (rows.length - 1) / 2) * axis.rowHeight;
      const half = (text.length * characterWidth) / 2;
      return { text, x1: x - half, y1: y, x2: x + half, y2: y };
    });
    return { from: fold.from, y: top + fold.y, title: parts.join(SEPARATOR), labels };
  });
}

function partsOf({ from, to }: AxisFold, { filter, timeline }: DiagramContext): readonly string[] {
  const withRoutine = showsHeartbeats(filter);
  if (!timeline.isProgram) return [texts.quiet(to - from, withRoutine)];
  // Routine that is drawn is not in the fold.
  return texts.program.fold(to - from, routineBetween(timeline, from, withRoutine ? from : to));
}

function wrap(parts: readonly string[], length: number, rowsMax: number): readonly string[] {
  const rows: string[] = [];
  for (const part of parts) {
    const longer = `${rows.at(-1)}${SEPARATOR}${part}`;
    if (rows.length > 0 && (longer.length <= length || rows.length === rowsMax))
      rows[rows.length - 1] = longer;
    else rows.push(part);
  }
  return rows.map((row) => truncateWithEllipsis(row, length));
}
