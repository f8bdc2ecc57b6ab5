/** Markers on the lanes for a Lockstep peer's local events. */
import { partitionPoint } from '../../../shared/trace/timeline.ts';
import type { NarrativeItem } from '../../../shared/trace/narrative.ts';
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import { type NameOf, texts } from '../../i18n/index.ts';
import type { DiagramContext } from './scene.ts';

/** Width factor of bold text. */
const BOLD = 1.13;
/** With fewer pixels than this beside a lane, the label moves to the other side. */
const BESIDE = 60;

export function LaneMarkers({ scene }: { readonly scene: DiagramContext }) {
  const { axis, characterWidth, timeline, right, xOf, yOf, since, laneWidth, zoom, window } = scene;
  const { narrative, lanes } = timeline;
  const marks = [];
  const placed: LabelBox[] = [];
  const first = partitionPoint(narrative, (item) => item.at >= Math.max(window.from, since));
  for (let i = first; i < narrative.length; i++) {
    const item = narrative[i] as NarrativeItem;
    if (item.at > window.to) break;
    const mark = markOf(item, timeline.nameOf);
    if (mark === null) continue;
    const x = xOf(mark.peer);
    // The first lane's labels go on the outside, clear of arrows.
    const isOutside = mark.peer === lanes[0]?.id && x > BESIDE;
    const isLeft = isOutside || right - x < BESIDE;
    const space = isOutside ? x - 16 : laneWidth - 20;
    const text = truncateWithEllipsis(mark.text, Math.floor(space / (characterWidth * BOLD)));
    const reach = 13 + text.length * characterWidth * BOLD;
    const box = { from: isLeft ? x - reach : x, to: isLeft ? x : x + reach, y: yOf(item.at) };
    const y = freeY(box, placed, axis.rowHeight);
    placed.push({ ...box, y });
    marks.push(
      <g
        key={i}
        className="mark"
        data-kind={mark.kind}
        transform={`translate(${x} ${yOf(item.at)})`}
      >
        {mark.kind === 'ended' ? <path d="M-7-7L7 7M7-7L-7 7" /> : <circle r="5" />}
        {zoom >= 0.5 && (
          <text x={isLeft ? -13 : 13} y={4 + y - box.y} textAnchor={isLeft ? 'end' : 'start'}>
            {text}
          </text>
        )}
      </g>,
    );
  }
  return marks;
}

interface LabelBox {
  readonly from: number;
  readonly to: number;
  readonly y: number;
}

/** A label moves below the earlier ones that it would cover. */
function freeY({ from, to, y }: LabelBox, earlier: readonly LabelBox[], rowHeight: number): number {
  const covered = earlier.filter((other) => other.from < to && from < other.to);
  return covered.reduce((free, other) => Math.max(free, other.y + rowHeight), y);
}

interface Mark {
  readonly peer: number;
  readonly kind: 'plain' | 'good' | 'ended';
  readonly text: string;
}

/** The marker for a narrative item, if it has one. */
function markOf(item: NarrativeItem, nameOf: NameOf): Mark | null {
  const { marks } = texts;
  switch (item.kind) {
    case 'wrote':
      return { peer: item.peer, kind: 'plain', text: marks.wrote(item.text) };
    case 'numbered':
      return { peer: item.peer, kind: 'good', text: marks.numbered(item.messages) };
    case 'final':
      return { peer: item.peer, kind: 'good', text: marks.final(item.messages) };
    case 'ended': {
      const text = item.how === 'crashed' ? marks.ended : marks.left;
      return { peer: item.peer, kind: 'ended', text };
    }
    case 'joined':
    case 'began':
    case 'froze':
    case 'thawed':
      return { peer: item.peer, kind: 'plain', text: marks[item.kind] };
    case 'led':
      return { peer: item.peer, kind: 'good', text: marks.led };
    case 'led-for-now':
      return { peer: item.peer, kind: 'plain', text: marks.ledForNow };
    case 'held-back':
      return { peer: item.peer, kind: 'plain', text: marks.heldBack };
    case 'treated': {
      if (!item.isBoth) return null;
      const mark = item.how === 'whole' ? marks.mended : marks.cut;
      return { peer: item.from, kind: 'plain', text: mark(nameOf(item.to)) };
    }
    case 'withdrew':
      return { peer: item.peer, kind: 'plain', text: marks.withdrew(item.messages) };
    default:
      return null;
  }
}
