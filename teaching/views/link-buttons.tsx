/** A button for each link, which cuts or mends it. */
import './link-buttons.css';
import { Cable, Scissors } from 'lucide-react';
import { Button } from '../../renderer/ui/button.tsx';
import type { PeerId } from '../../shared/model.ts';
import { type TraceTimeline, conditionAt, snapshotAt } from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';
import type { SetCut } from './peer-actions.ts';
import { rovingFocus } from './roving-focus.ts';

export function LinkButtons(props: {
  readonly timeline: TraceTimeline;
  readonly at: number;
  /** The peer whose links are offered; null for all links. */
  readonly peer: PeerId | null;
  readonly setCut: SetCut;
}) {
  const { at, peer, setCut, timeline } = props;
  const lanes = timeline.lanes.filter((lane) => snapshotAt(lane, at) !== undefined);
  const links = lanes
    .flatMap((a, index) => lanes.slice(index + 1).map((b) => ({ a, b })))
    .filter(({ a, b }) => peer === null || a.id === peer || b.id === peer);
  if (links.length === 0) return null;
  return (
    <fieldset className="link-buttons" ref={rovingFocus}>
      <legend>{texts.singleLinks}</legend>
      {links.map(({ a, b }) => {
        const isCut = conditionAt(timeline, a.id, b.id, at) === 'cut';
        const label = (isCut ? texts.mend : texts.cut)(a.name, b.name);
        return (
          <Button
            key={`${a.id} ${b.id}`}
            title={label}
            aria-label={label}
            data-cut={isCut}
            onClick={() => setCut(a.id, b.id, !isCut)}
          >
            {isCut ? <Cable aria-hidden /> : <Scissors aria-hidden />}
            {texts.people([a.id, b.id], timeline.nameOf)}
          </Button>
        );
      })}
    </fieldset>
  );
}
