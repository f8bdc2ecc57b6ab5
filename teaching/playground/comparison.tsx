/** The lesson that shows textbook Bully beside Lockstep, at one playhead. */
import './comparison.css';
import type { ReactNode } from 'react';
import type { TraceTimeline } from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';
import { PeerCircle } from '../views/circle.tsx';
import { SpaceTimeDiagram } from '../views/diagram/space-time.tsx';
import type { DiagramOptions } from '../views/diagram/use-diagram.ts';
import { LogRows } from '../views/logs.tsx';
import { CheckBadge } from '../views/verdict.tsx';
import { FrameCaption } from './caption.tsx';
import { session, usePlaygroundState } from './page-session.ts';
import { shownTimeline } from './run/session.ts';

export function ComparisonPane(props: {
  readonly isCircleView: boolean;
  readonly diagramOptions: DiagramOptions;
  /** The toolbar's content. */
  readonly before: ReactNode;
}) {
  const { before, diagramOptions, isCircleView } = props;
  const state = usePlaygroundState();
  const view = (timeline: TraceTimeline): ReactNode => {
    const pick = (frame: number): void => {
      session.showTextbook(timeline === state.textbook);
      session.pick(frame);
    };
    const picked = timeline === shownTimeline(state) ? state.picked : null;
    const shared = { timeline, since: state.run.since, at: state.at, picked, onPick: pick };
    return (
      <>
        {isCircleView ? (
          <PeerCircle
            {...shared}
            onPeer={() => session.showTextbook(timeline === state.textbook)}
          />
        ) : (
          <SpaceTimeDiagram
            {...shared}
            filter={diagramOptions.filter}
            zoom={diagramOptions.zoom}
            isPhone
            onDrag={pick}
            head={({ name }) => <strong>{name}</strong>}
          />
        )}
        <LogRows timeline={timeline} at={state.at} />
      </>
    );
  };
  return (
    <main className="stage">
      <div className="diagram-bar">{before}</div>
      <BothSides view={view} />
      <FrameCaption />
    </main>
  );
}

/** One view of each run, under its name and its verdict. */
export function BothSides({ view }: { readonly view: (timeline: TraceTimeline) => ReactNode }) {
  const { at, textbook, timeline } = usePlaygroundState();
  const { sides } = texts.program;
  const side = (name: string, shown: TraceTimeline): ReactNode => (
    <section aria-label={name}>
      <header>
        <h2>{name}</h2>
        <CheckBadge timeline={shown} at={at} hidesFuture />
      </header>
      {view(shown)}
    </section>
  );
  return (
    <div className="comparison">
      {textbook !== null && side(sides.textbook, textbook)}
      {side(sides.lockstep, timeline)}
    </div>
  );
}

/** Chooses the run for the views that have room for one only. Renders nothing outside this lesson. */
export function SidePicker() {
  const { isTextbookShown, textbook } = usePlaygroundState();
  if (textbook === null) return null;
  const { sides } = texts.program;
  return (
    <nav className="modes side-picker" aria-label={sides.label}>
      {[true, false].map((isTextbook) => (
        <button
          key={String(isTextbook)}
          type="button"
          aria-pressed={isTextbook === isTextbookShown}
          onClick={() => session.showTextbook(isTextbook)}
        >
          {isTextbook ? sides.textbook : sides.lockstep}
        </button>
      ))}
    </nav>
  );
}
