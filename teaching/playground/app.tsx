/** The playground's root: diagram and logs, the tour and narrative beside them, playback controls below. */
import './app.css';
import { useCallback, useMemo, useState } from 'react';
import { useMediaQuery } from '../../renderer/hooks/use-media-query.ts';
import type { Language } from '../../shared/i18n/texts.ts';
import { Caption, explainedIn } from './caption.tsx';
import { Controls } from './controls.tsx';
import { FreeCard } from './free-card.tsx';
import { handOf } from './actions.ts';
import { Header } from './header.tsx';
import { LessonCard } from './lesson-card.tsx';
import { PeopleStage, ViewChoice } from './people-stage.tsx';
import { PhonePage } from './phone/phone-page.tsx';
import { type Session, lessonRun } from './run/session.ts';
import { type NameOf, speak, spoken, texts } from '../i18n/index.ts';
import { SessionContext, useSession, useView } from './use-view.ts';
import { useKeys } from './use-keys.ts';
import { useReadingSpeed } from './use-reading-speed.ts';
import { usePlaying } from './use-playing.ts';
import { Logs } from '../views/logs.tsx';
import { SideTabs } from '../views/side-tabs.tsx';
import { Stage } from '../views/stage.tsx';
import { useDiagram } from '../views/diagram/use-diagram.ts';
import { useLooks } from '../views/use-snapshots.ts';

/**
 * Phones in either orientation, and tablets in portrait. An on-screen keyboard reduces only the height, and must not
 * switch the layout during typing.
 */
const PHONE = '(max-width: 640px), (max-height: 480px), (max-width: 900px) and (min-height: 640px)';

export function App({ session }: { readonly session: Session }) {
  const [language, setLanguage] = useState(spoken);
  const choose = (next: Language): void => {
    speak(next);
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
  const session = useSession();
  const view = useView((all) => all);
  const { picture, version, at, run, picked, isPlaying, isRecorded } = view;
  const explained = explainedIn(view);
  const choice = useDiagram();
  const { since } = run;
  const nameOf: NameOf = useCallback((id) => picture.lane(id)?.name ?? String(id), [picture]);
  const onPick = useCallback((frame: number) => session.pick(frame), [session]);
  const onPull = useCallback((frame: number) => session.lose(frame), [session]);
  const onGo = useCallback((at: number) => session.go(at), [session]);
  const looks = useLooks(picture, at);
  const hand = useMemo(() => handOf(session), [session]);
  usePlaying(isPlaying, session.tick);
  useKeys({
    toggle: () => session.toggle(),
    stepOn: () => session.stepOn(),
    stepBack: () => session.stepBack(),
    go: onGo,
    pick: onPick,
    zoom: choice.zoomBy,
    seen: () => ({ picture, since, at, explained, filter: choice.filter }),
    lose: isRecorded ? null : onPull,
    undo: () => session.undo(),
  });
  const seen = { picture, since, at, nameOf };
  const isPhone = useMediaQuery(PHONE);
  // First-time visitors get the circle view; the diagram suits counting and comparing.
  const [wanted, setWanted] = useState<boolean | null>(null);
  const isPeople = wanted ?? run.lesson !== null;
  useReadingSpeed(isPhone || isPeople);
  const touched = { choice, looks, hand: isRecorded ? null : hand, onPick, onPull };
  if (isPhone) {
    return (
      <PhonePage
        {...touched}
        explained={explained}
        nameOf={nameOf}
        onGo={onGo}
        onLanguage={onLanguage}
      />
    );
  }
  const viewChoice = <ViewChoice isPeople={isPeople} onChoose={setWanted} />;
  const below = (
    <>
      <Caption frame={explained} nameOf={nameOf} />
      <Logs lanes={picture.lanes} looks={looks} nameOf={nameOf} />
    </>
  );
  return (
    <div className="page">
      <Header onLanguage={onLanguage} />
      {isPeople ? (
        <PeopleStage {...seen} {...touched} before={viewChoice} picked={picked}>
          {below}
        </PeopleStage>
      ) : (
        <Stage {...seen} {...touched} before={viewChoice} version={version} picked={picked}>
          {below}
        </Stage>
      )}
      <aside className="side">
        {isRecorded && <RecordingCard />}
        {!isRecorded && (run.lesson === null ? <FreeCard /> : <LessonCard />)}
        <SideTabs {...seen} onGo={onGo} />
      </aside>
      <Controls />
    </div>
  );
}

function RecordingCard() {
  const { title, text } = texts.recording;
  return (
    <section className="lesson" aria-label={title}>
      <h2>{title}</h2>
      <p>{text}</p>
    </section>
  );
}
