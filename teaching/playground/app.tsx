/** The playground's root: diagram and logs, the tour and narrative beside them, playback controls below. */
import './app.css';
import { useEffect, useState } from 'react';
import { useMediaQuery } from '../../renderer/hooks/use-media-query.ts';
import { FrameCaption, explainedFrame } from './caption.tsx';
import { ComparisonPane, SidePicker } from './comparison.tsx';
import { PlaybackControls } from './controls.tsx';
import { DamageAlert } from './damage-alert.tsx';
import { FreePlayCard } from './free-card.tsx';
import { simulatedPeerActions } from './actions.ts';
import { PlaygroundHeader } from './header.tsx';
import { LessonCard } from './lesson-card.tsx';
import { CirclePane, ViewPicker } from './people-stage.tsx';
import { PhonePage } from './phone/phone-page.tsx';
import { RecordingCard } from './recording-card.tsx';
import { isReadOnly, shownTimeline } from './run/session.ts';
import { texts } from '../i18n/index.ts';
import { session, usePlaygroundState } from './page-session.ts';
import { usePlaybackKeys } from './use-keys.ts';
import { useReadingSpeed } from './use-reading-speed.ts';
import { usePlaybackLoop } from './use-playing.ts';
import { useKeptFocus } from '../views/use-kept-focus.ts';
import { LogRows } from '../views/logs.tsx';
import { SideTabs } from '../views/side-tabs.tsx';
import { DiagramPane } from '../views/stage.tsx';
import { useDiagramOptions } from '../views/diagram/use-diagram.ts';

/**
 * Phones in either orientation, and tablets in portrait. An on-screen keyboard reduces only the height, and must not
 * switch the layout during typing.
 */
const PHONE = '(max-width: 640px), (max-height: 480px), (max-width: 900px) and (min-height: 640px)';

export function PlaygroundApp() {
  useKeptFocus();
  return (
    <>
      <DamageAlert />
      <Page />
    </>
  );
}

function Page() {
  const state = usePlaygroundState();
  const { at, faultVisits, run, picked, isPlaying, isRecorded, textbook } = state;
  const timeline = shownTimeline(state);
  const explained = explainedFrame(state);
  const diagramOptions = useDiagramOptions();
  const actions = isReadOnly(state) ? null : simulatedPeerActions;
  usePlaybackLoop(isPlaying, session.tick);
  const timelineProps = { timeline, since: run.since, at };
  const lose = isReadOnly(state) ? null : session.lose;
  usePlaybackKeys({
    ...timelineProps,
    player: session,
    diagramOptions,
    explained,
    lose,
    undo: session.undo,
  });
  const isPhone = useMediaQuery(PHONE);
  // First-time visitors get the circle view; the diagram suits counting and comparing.
  const [wanted, setWanted] = useState<boolean | null>(null);
  const isCircleView = wanted ?? run.lesson !== null;
  useEffect(() => {
    if (faultVisits > 0) setWanted(null);
  }, [faultVisits]);
  useReadingSpeed(isPhone || isCircleView);
  useEffect(() => {
    document.title = texts.title;
  }, [state.language]);
  if (isPhone) return <PhonePage diagramOptions={diagramOptions} actions={actions} />;
  const Pane = isCircleView ? CirclePane : DiagramPane;
  const viewPicker = <ViewPicker isCircleView={isCircleView} onChoose={setWanted} />;
  return (
    <div className="page">
      <PlaygroundHeader />
      {textbook !== null ? (
        <ComparisonPane
          isCircleView={isCircleView}
          diagramOptions={diagramOptions}
          before={viewPicker}
        />
      ) : (
        <Pane
          key={faultVisits}
          {...timelineProps}
          diagramOptions={diagramOptions}
          actions={actions}
          picked={picked}
          onPick={session.pick}
          onDrag={session.lose}
          before={viewPicker}
        >
          <FrameCaption />
          <LogRows timeline={timeline} at={at} />
        </Pane>
      )}
      <aside className="side">
        {isRecorded && <RecordingCard />}
        {!isRecorded && (run.lesson === null ? <FreePlayCard /> : <LessonCard />)}
        <SidePicker />
        <SideTabs {...timelineProps} onGo={session.go} setCut={actions?.setCut} />
      </aside>
      <PlaybackControls />
    </div>
  );
}
