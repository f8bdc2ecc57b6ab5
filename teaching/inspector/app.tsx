/** The inspector: the playground's views, showing the trace of real peers. */
import './app.css';
import { FolderOpen, Save } from 'lucide-react';
import { useCallback, useMemo } from 'react';
import { useStore } from 'zustand';
import { IconButton } from '../../renderer/ui/icon-button.tsx';
import { texts } from '../i18n/index.ts';
import { PlayButtons, TimeSlider } from '../playground/player-controls.tsx';
import { usePlaybackKeys } from '../playground/use-keys.ts';
import { usePlaybackLoop } from '../playground/use-playing.ts';
import { FaultCard } from '../views/fault-card.tsx';
import { FrameExplanation, lastArrived } from '../views/frame-explanation.tsx';
import { LogRows } from '../views/logs.tsx';
import type { SetConnectionCondition } from '../views/connections.tsx';
import { SideTabs } from '../views/side-tabs.tsx';
import { DiagramPane } from '../views/stage.tsx';
import { useDiagramOptions } from '../views/diagram/use-diagram.ts';
import { useKeptFocus } from '../views/use-kept-focus.ts';
import { CheckBadge } from '../views/verdict.tsx';
import type { LabAction, InspectorBridge, InspectorView } from '../../shared/ipc/inspector.ts';
import { LabCard } from './lab-card.tsx';
import type { InspectorSession } from './live.ts';

interface Props {
  readonly bridge: InspectorBridge;
  readonly live: InspectorSession;
  readonly view: InspectorView;
}

export function InspectorApp({ bridge, live, view }: Props) {
  const { timeline, since, at, picked, message, isFollowing } = useStore(live.store);
  // The selected frame, or else the last one delivered.
  const explained = picked === null ? lastArrived(timeline, since, at) : timeline.frame(picked);
  useKeptFocus();
  const diagramOptions = useDiagramOptions();
  const isLab = view.kind === 'lab';
  // An action takes effect in the present, so jump there if the user is viewing the past.
  const act = useCallback(
    (what: LabAction): void => {
      live.follow();
      void bridge.act(what);
    },
    [bridge, live],
  );
  const actions = useMemo(() => {
    let said = 0;
    const suggestText = (): string => texts.phrases[said++ % texts.phrases.length] ?? '';
    return isLab ? { act, canPause: view.canPause, suggestText } : null;
  }, [act, isLab, view]);
  const isRecording = view.kind === 'recording';
  usePlaybackLoop(isRecording && isFollowing, live.tick);
  const treat: SetConnectionCondition = (from, to, how) => act({ kind: 'treat', from, to, how });
  const timelineProps = { timeline, since, at };
  usePlaybackKeys({
    ...timelineProps,
    player: live,
    diagramOptions,
    explained,
    lose: null,
    undo: null,
  });
  // A recording's later events are already known.
  const isPast = at < timeline.until;
  return (
    <div className="page">
      <header className="top">
        <h1>{view.title}</h1>
        <CheckBadge timeline={timeline} at={at} />
        <div className="top-end">
          {!isRecording && (
            <IconButton label={texts.live.save} Icon={Save} onClick={() => void bridge.save()} />
          )}
          <IconButton
            label={texts.live.open}
            Icon={FolderOpen}
            onClick={() => void bridge.open()}
          />
        </div>
      </header>
      <DiagramPane
        {...timelineProps}
        picked={picked}
        diagramOptions={diagramOptions}
        actions={actions}
        onPick={live.pick}
        // A frame between real peers cannot be dropped; dragging only selects it.
        onDrag={live.pick}
      >
        {explained === undefined ? (
          <p className="caption">{isPast ? texts.captionEmpty : texts.live.waiting}</p>
        ) : (
          <FrameExplanation frame={explained} timeline={timeline} />
        )}
        <LogRows timeline={timeline} at={at} />
      </DiagramPane>
      <aside className="side">
        {isLab && <LabCard onAct={act} peers={timeline.lanes.length} />}
        <FaultCard timeline={timeline} onGo={live.go} />
        <SideTabs {...timelineProps} onGo={live.go} message={message} {...(isLab && { treat })} />
      </aside>
      <footer className="controls">
        <PlayButtons
          player={live}
          isPlaying={isFollowing}
          playLabel={isRecording ? texts.play : texts.live.follow}
        />
        <TimeSlider player={live} since={since} at={at} end={timeline.until} />
      </footer>
    </div>
  );
}
