/** The inspector: the playground's views, showing the trace of real peers. */
import './app.css';
import { FolderOpen, Pause, Play, Save, StepBack, StepForward } from 'lucide-react';
import { useCallback, useMemo } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../renderer/ui/button.tsx';
import { IconButton } from '../../renderer/ui/icon-button.tsx';
import { type NameOf, texts } from '../i18n/index.ts';
import { usePlaybackKeys } from '../playground/use-keys.ts';
import { usePlaybackLoop } from '../playground/use-playing.ts';
import { FrameExplanation, lastArrived } from '../views/frame-explanation.tsx';
import { LogRows } from '../views/logs.tsx';
import type { SetConnectionCondition } from '../views/connections.tsx';
import { SideTabs } from '../views/side-tabs.tsx';
import { DiagramPane } from '../views/stage.tsx';
import { useDiagram } from '../views/diagram/use-diagram.ts';
import { usePeerSnapshots } from '../views/use-snapshots.ts';
import { VerdictBadge } from '../views/verdict.tsx';
import type { LabAction, InspectorBridge, InspectorView } from '../../shared/ipc/inspector.ts';
import { verdictAt } from '../../shared/trace/timeline.ts';
import { LabCard } from './lab-card.tsx';
import { labPeerActions } from './lab-actions.ts';
import type { InspectorSession } from './live.ts';

interface Props {
  readonly bridge: InspectorBridge;
  readonly live: InspectorSession;
  readonly view: InspectorView;
}

export function InspectorApp({ bridge, live, view }: Props) {
  const { timeline, version, since, at, picked, message, isFollowing } = useStore(live.store);
  // The selected frame, or else the last one delivered.
  const explained = picked === null ? lastArrived(timeline, since, at) : timeline.frame(picked);
  const choice = useDiagram();
  const nameOf: NameOf = useCallback((id) => timeline.lane(id)?.name ?? String(id), [timeline]);
  const snapshots = usePeerSnapshots(timeline, at);
  const isLab = view.kind === 'lab';
  // An action takes effect in the present, so jump there if the user is viewing the past.
  const act = useCallback(
    (what: LabAction): void => {
      live.follow();
      void bridge.act(what);
    },
    [bridge, live],
  );
  const actions = useMemo(
    () => (isLab ? labPeerActions(act, view.canPause) : null),
    [act, isLab, view],
  );
  const isRecording = view.kind === 'recording';
  usePlaybackLoop(isRecording && isFollowing, live.tick);
  const treat: SetConnectionCondition = (from, to, how) => act({ kind: 'treat', from, to, how });
  usePlaybackKeys({
    toggle: () => live.toggle(),
    stepOn: () => live.step(1),
    stepBack: () => live.step(-1),
    go: (to) => (to === Infinity ? live.follow() : live.go(to)),
    pick: live.pick,
    zoom: choice.zoomBy,
    seen: () => ({ timeline, since, at, explained, filter: choice.filter }),
    lose: null,
    undo: null,
  });
  const seen = { timeline, since, at, nameOf };
  // A recording's later events are already known.
  const isPast = at < timeline.until;
  // Only the logs of traced peers are known.
  const isWatched = (_: unknown, index: number): boolean =>
    timeline.lanes[index]?.isWatched === true;
  return (
    <div className="page">
      <header className="top">
        <h1>{view.title}</h1>
        <VerdictBadge judgement={verdictAt(timeline, at)} />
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
        {...seen}
        version={version}
        picked={picked}
        choice={choice}
        snapshots={snapshots}
        actions={actions}
        onPick={live.pick}
        // A frame between real peers cannot be dropped; dragging only selects it.
        onDrag={live.pick}
      >
        {explained === undefined ? (
          <p className="caption">{isPast ? texts.captionEmpty : texts.live.waiting}</p>
        ) : (
          <FrameExplanation frame={explained} nameOf={nameOf} />
        )}
        <LogRows
          lanes={timeline.lanes.filter(isWatched)}
          snapshots={snapshots.filter(isWatched)}
          nameOf={nameOf}
        />
      </DiagramPane>
      <aside className="side">
        {isLab && <LabCard onAct={act} peers={timeline.lanes.length} />}
        <SideTabs {...seen} onGo={live.go} message={message} {...(isLab && { treat })} />
      </aside>
      <Controls live={live} isRecording={isRecording} />
    </div>
  );
}

function Controls(props: { readonly live: InspectorSession; readonly isRecording: boolean }) {
  const { isRecording, live } = props;
  const { timeline, since, at, isFollowing } = useStore(live.store);
  const time = texts.seconds(at - since);
  return (
    <footer className="controls">
      <Button aria-keyshortcuts="ArrowLeft" onClick={() => live.step(-1)}>
        <StepBack aria-hidden /> {texts.stepBack}
      </Button>
      <Button
        look="primary"
        className="play"
        aria-keyshortcuts="Space"
        onClick={() => live.toggle()}
      >
        {isFollowing ? <Pause aria-hidden /> : <Play aria-hidden />}
        {isFollowing ? texts.pause : isRecording ? texts.play : texts.live.follow}
      </Button>
      <Button aria-keyshortcuts="ArrowRight" onClick={() => live.step(1)}>
        {texts.stepOn} <StepForward aria-hidden />
      </Button>
      <input
        type="range"
        className="time"
        aria-label={texts.time}
        aria-valuetext={time}
        min={since}
        max={Math.max(timeline.until, since + 1)}
        step="any"
        value={at}
        onChange={(event) => live.go(event.target.valueAsNumber)}
      />
      <output>{time}</output>
    </footer>
  );
}
