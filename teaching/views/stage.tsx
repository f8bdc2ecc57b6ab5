/** The main pane in diagram view: the diagram with its lane heads, and the content below it. */
import type { ReactNode } from 'react';
import { coloursOf } from '../../renderer/store/colours.ts';
import { snapshotAt } from '../../shared/trace/timeline.ts';
import { teachingLanguage } from '../i18n/index.ts';
import { DiagramBar } from './diagram/diagram-bar.tsx';
import { FramesAsText } from './frames-as-text.tsx';
import { LaneHead, laneHeadSize } from './diagram/lane-head.tsx';
import type { PeerActions } from './peer-actions.ts';
import { SpaceTimeDiagram } from './diagram/space-time.tsx';
import type { DiagramOptions } from './diagram/use-diagram.ts';
import type { DiagramProps } from './diagram/scene.ts';

export interface PaneProps extends Omit<DiagramProps, 'filter' | 'zoom'> {
  readonly diagramOptions: DiagramOptions;
  /** Null in read-only views. */
  readonly actions: PeerActions | null;
  /** Content at the start of the diagram's toolbar. */
  readonly before?: ReactNode;
  readonly children: ReactNode;
}

export function DiagramPane(props: PaneProps) {
  const { before, children, diagramOptions, actions, ...timelineProps } = props;
  const { filter, isText, zoom } = diagramOptions;
  const { at, timeline } = timelineProps;
  const colours = coloursOf(timeline.lanes.map(({ key }) => key));
  return (
    <main className="stage">
      <DiagramBar timeline={timeline} diagramOptions={diagramOptions}>
        {before}
      </DiagramBar>
      <SpaceTimeDiagram
        {...timelineProps}
        filter={filter}
        zoom={zoom}
        head={(lane, laneWidth) => (
          <LaneHead
            key={teachingLanguage}
            lane={lane}
            snapshot={snapshotAt(lane, at)}
            colour={colours.get(lane.key) ?? 0}
            nameOf={timeline.nameOf}
            isProgram={timeline.isProgram}
            size={laneHeadSize(laneWidth)}
            actions={actions}
          />
        )}
      />
      {isText && <FramesAsText {...timelineProps} filter={filter} />}
      {children}
    </main>
  );
}
