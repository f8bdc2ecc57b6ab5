/** The playground's root: diagram and logs, the tour and narrative beside them, playback controls below. */
import './app.css';
import { useCallback, useMemo, useState } from 'react';
import { useMediaQuery } from '../../renderer/hooks/use-media-query.ts';
import type { Language } from '../../shared/i18n/texts.ts';
import { FrameCaption, explainedFrame } from './caption.tsx';
import { PlaybackControls } from './controls.tsx';
import { FreePlayCard } from './free-card.tsx';
import { simulatedPeerActions } from './actions.ts';
import { PlaygroundHeader } from './header.tsx';
import { LessonCard } from './lesson-card.tsx';
import { CirclePane, ViewPicker } from './people-stage.tsx';
import { PhonePage } from './phone/phone-page.tsx';
import { type PlaygroundSession, lessonRun } from './run/session.ts';
import { type NameOf, setTeachingLanguage, teachingLanguage, texts } from '../i18n/index.ts';
import { SessionContext, usePlaygroundSession, usePlaygroundState } from './use-view.ts';
import { usePlaybackKeys } from './use-keys.ts';
import { useReadingSpeed } from './use-reading-speed.ts';
import { usePlaybackLoop } from './use-playing.ts';
import { LogRows } from '../views/logs.tsx';
import { SideTabs } from '../views/side-tabs.tsx';
import { DiagramPane } from '../views/stage.tsx';
import { useDiagram } from '../views/diagram/use-diagram.ts';
import { usePeerSnapshots } from '../views/use-snapshots.ts';

/**
 * Phones in either orientation, and tablets in portrait. An on-screen keyboard reduces only the height, and must not
 * switch the layout during typing.
 */
const PHONE = '(max-width: 640px), (max-height: 480px), (max-width: 900px) and (min-height: 640px)';

export function PlaygroundApp({ session }: { readonly session: PlaygroundSession }) {
  const [language, setLanguage] = useState(teachingLanguage);
  const choose = (next: Language): void => {
    setTeachingLanguage(next);
    setLanguage(next);
    // The tour's sample messages are localised too.
    const { lesson } = session.store.getState().run;
    if (lesson !== null) session.show(lessonRun(lesson));
  };
  return (
    <SessionContext value={session}>
      {/* Changing the language remounts the page. */}
      <Page key={language} onLanguage={choose} />
    </SessionContext>
  );
}

function Page({ onLanguage }: { readonly onLanguage: (language: Language) => void }) {
  const session = usePlaygroundSession();
  const view = usePlaygroundState((all) => all);
  const { timeline, at, run, picked, isPlaying, isRecorded } = view;
  const explained = explainedFrame(view);
  const choice = useDiagram();
  const { since } = run;
  const nameOf: NameOf = useCallback((id) => timeline.lane(id)?.name ?? String(id), [timeline]);
  const { pick: onPick, lose: onDrag } = session;
  const snapshots = usePeerSnapshots(timeline, at);
  const actions = useMemo(() => simulatedPeerActions(session), [session]);
  usePlaybackLoop(isPlaying, session.tick);
  usePlaybackKeys({
    player: session,
    zoom: choice.zoomBy,
    seen: () => ({ timeline, since, at, explained, filter: choice.filter }),
    lose: isRecorded ? null : onDrag,
    undo: session.undo,
  });
  const seen = { timeline, since, at, nameOf };
  const isPhone = useMediaQuery(PHONE);
  // First-time visitors get the circle view; the diagram suits counting and comparing.
  const [wanted, setWanted] = useState<boolean | null>(null);
  const isPeople = wanted ?? run.lesson !== null;
  useReadingSpeed(isPhone || isPeople);
  const touched = { choice, snapshots, actions: isRecorded ? null : actions, onPick, onDrag };
  if (isPhone) {
    return <PhonePage {...touched} explained={explained} nameOf={nameOf} onLanguage={onLanguage} />;
  }
  const viewChoice = <ViewPicker isPeople={isPeople} onChoose={setWanted} />;
  const below = (
    <>
      <FrameCaption frame={explained} nameOf={nameOf} />
      <LogRows lanes={timeline.lanes} snapshots={snapshots} nameOf={nameOf} />
    </>
  );
  return (
    <div className="page">
      <PlaygroundHeader onLanguage={onLanguage} />
      {isPeople ? (
        <CirclePane {...seen} {...touched} before={viewChoice} picked={picked}>
          {below}
        </CirclePane>
      ) : (
        <DiagramPane {...seen} {...touched} before={viewChoice} picked={picked}>
          {below}
        </DiagramPane>
      )}
      <aside className="side">
        {isRecorded && (
          <section className="lesson" aria-label={texts.recording.title}>
            <h2>{texts.recording.title}</h2>
            <p>{texts.recording.text}</p>
          </section>
        )}
        {!isRecorded && (run.lesson === null ? <FreePlayCard /> : <LessonCard />)}
        <SideTabs {...seen} onGo={session.go} />
      </aside>
      <PlaybackControls />
    </div>
  );
}
