/** The main pane in diagram view: the diagram with its lane heads, and the content below it. */
import type { ReactNode } from 'react';
import { coloursOf } from '../../renderer/store/colours.ts';
import type { PeerSnapshot } from '../../shared/trace/peer-snapshot.ts';
import type { TraceTimeline } from '../../shared/trace/timeline.ts';
import type { NameOf } from '../i18n/index.ts';
import { DiagramBar } from './diagram/diagram-bar.tsx';
import { FramesAsText } from './frames-as-text.tsx';
import { type PeerActions, LaneHead, laneHeadSize } from './diagram/lane-head.tsx';
import { SpaceTimeDiagram } from './diagram/space-time.tsx';
import type { DiagramOptions } from './diagram/use-diagram.ts';

export function DiagramPane(props: {
  readonly picture: TraceTimeline;
  readonly version: number;
  readonly since: number;
  readonly at: number;
  readonly picked: number | null;
  readonly nameOf: NameOf;
  readonly choice: DiagramOptions;
  /** The peers' snapshots at the playhead. */
  readonly looks: readonly (PeerSnapshot | undefined)[];
  /** Null in read-only views. */
  readonly hand: PeerActions | null;
  readonly onPick: (frame: number) => void;
  /** Called when the user drags a frame's arrow away. */
  readonly onPull: (frame: number) => void;
  /** Content at the start of the diagram's toolbar. */
  readonly before?: ReactNode;
  readonly children: ReactNode;
}) {
  const { before, children, choice, hand, looks, onPick, onPull, picked, ...seen } = props;
  const { filter, isText, zoom } = choice;
  const { nameOf, picture } = seen;
  const colours = coloursOf(picture.lanes.map(({ key }) => key));
  return (
    <main className="stage">
      <DiagramBar lanes={picture.lanes} choice={choice}>
        {before}
      </DiagramBar>
      <SpaceTimeDiagram
        {...seen}
        filter={filter}
        zoom={zoom}
        picked={picked}
        onPick={onPick}
        onPull={onPull}
        head={(lane, index, room) => (
          <LaneHead
            lane={lane}
            look={looks[index]}
            colour={colours.get(lane.key) ?? 0}
            nameOf={nameOf}
            size={laneHeadSize(room)}
            hand={hand}
          />
        )}
      />
      {isText && <FramesAsText {...seen} filter={filter} />}
      {children}
    </main>
  );
}
