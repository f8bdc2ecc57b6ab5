/** The phone layout: one panel at a time, with all controls at the bottom. */
import './phone.css';
import { Tabs } from '@base-ui/react/tabs';
import { ArrowRightLeft, BookOpen, ListOrdered, Menu, MessagesSquare, Users } from 'lucide-react';
import { useEffect, useState } from 'react';
import { IconButton } from '../../../renderer/ui/icon-button.tsx';
import type { PeerId } from '../../../shared/model.ts';
import { FrameCaption } from '../caption.tsx';
import { BothSides, SidePicker } from '../comparison.tsx';
import { StepButtons } from '../controls.tsx';
import { FreePlayCard } from '../free-card.tsx';
import { LessonCard, LessonSteps } from '../lesson-card.tsx';
import { texts } from '../../i18n/index.ts';
import { session, usePlaygroundState } from '../page-session.ts';
import { RecordingCard } from '../recording-card.tsx';
import { shownTimeline } from '../run/session.ts';
import { DiagramBar } from '../../views/diagram/diagram-bar.tsx';
import { FramesAsText } from '../../views/frames-as-text.tsx';
import { PeerCircle } from '../../views/circle.tsx';
import { LogColumns } from '../../views/log-columns.tsx';
import { SideTabs } from '../../views/side-tabs.tsx';
import { SpaceTimeDiagram } from '../../views/diagram/space-time.tsx';
import type { PaneProps } from '../../views/stage.tsx';
import { CheckBadge } from '../../views/verdict.tsx';
import { PhoneGuide } from './guide.tsx';
import { MoreSheet } from './more-sheet.tsx';
import { PeerSheets } from './peer-sheet.tsx';

const PARTS = {
  peers: Users,
  lesson: BookOpen,
  diagram: ArrowRightLeft,
  logs: ListOrdered,
  story: MessagesSquare,
};

type Part = keyof typeof PARTS;

export function PhonePage(props: Pick<PaneProps, 'actions' | 'diagramOptions'>) {
  const { actions, diagramOptions } = props;
  const state = usePlaygroundState();
  const { at, faultVisits, isPlaying, isRecorded, language, picked, run, textbook } = state;
  const timeline = shownTimeline(state);
  const hasFault = isRecorded && timeline.fault !== null;
  const timelineProps = { timeline, since: run.since, at, picked, onPick: session.pick };
  const [part, setPart] = useState<Part>(hasFault ? 'diagram' : 'peers');
  const [peer, setPeer] = useState<PeerId | null>(null);
  const [isMoreOpen, setIsMoreOpen] = useState(false);
  // After an action from the text panel, switch to the panel that shows its effect.
  useEffect(() => {
    if (isPlaying) setPart((open) => (open === 'lesson' ? 'peers' : open));
  }, [isPlaying]);
  useEffect(() => {
    if (hasFault) setPart('diagram');
  }, [faultVisits, hasFault]);
  return (
    <Tabs.Root className="phone" value={part} onValueChange={setPart}>
      <header className="phone-top">
        {run.lesson === null ? (
          <h1>{isRecorded ? texts.recording.title : texts.free.title}</h1>
        ) : (
          <>
            <h1 className="sr-only">{texts.title}</h1>
            <LessonSteps />
          </>
        )}
        <IconButton label={texts.more} size={24} Icon={Menu} onClick={() => setIsMoreOpen(true)} />
      </header>
      <main className="phone-main">
        {part !== 'lesson' && part !== 'logs' && <SidePicker />}
        <Tabs.Panel className="phone-part phone-peers" value="peers">
          <PeerCircle {...timelineProps} onPeer={setPeer} />
          <PhoneGuide key={language} />
        </Tabs.Panel>
        <Tabs.Panel className="phone-part" value="lesson">
          {isRecorded && <RecordingCard />}
          {!isRecorded && (run.lesson === null ? <FreePlayCard /> : <LessonCard />)}
        </Tabs.Panel>
        <Tabs.Panel className="phone-part phone-diagram" value="diagram" data-fault={hasFault}>
          {isRecorded && timeline.isProgram && (
            <DiagramBar timeline={timeline} diagramOptions={diagramOptions} />
          )}
          <SpaceTimeDiagram
            key={faultVisits}
            {...timelineProps}
            filter={diagramOptions.filter}
            zoom={diagramOptions.zoom}
            isPhone
            onDrag={session.lose}
            head={({ id, name }) => (
              <button type="button" onClick={() => setPeer(id)}>
                {name}
              </button>
            )}
          />
          {isRecorded && timeline.isProgram && diagramOptions.isText && (
            <FramesAsText {...timelineProps} filter={diagramOptions.filter} />
          )}
          {hasFault && picked === null ? <RecordingCard /> : <FrameCaption />}
        </Tabs.Panel>
        <Tabs.Panel className="phone-part" value="logs">
          {textbook === null ? (
            <>
              <LogColumns timeline={timeline} at={at} />
              <CheckBadge timeline={timeline} at={at} />
            </>
          ) : (
            <BothSides view={(each) => <LogColumns timeline={each} at={at} />} />
          )}
        </Tabs.Panel>
        <Tabs.Panel className="phone-part" value="story">
          <SideTabs {...timelineProps} onGo={session.go} setCut={actions?.setCut} />
        </Tabs.Panel>
      </main>
      <footer className="phone-controls">
        <StepButtons />
      </footer>
      <nav className="phone-tabs">
        <Tabs.List aria-label={texts.parts.all} activateOnFocus>
          {(Object.keys(PARTS) as Part[]).map((name) => {
            const Icon = PARTS[name];
            return (
              <Tabs.Tab key={name} value={name}>
                <Icon aria-hidden /> {texts.parts[name]}
              </Tabs.Tab>
            );
          })}
        </Tabs.List>
      </nav>
      <PeerSheets actions={actions} open={peer} onOpen={setPeer} />
      <MoreSheet isOpen={isMoreOpen} onClose={() => setIsMoreOpen(false)} />
    </Tabs.Root>
  );
}
