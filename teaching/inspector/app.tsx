/** The inspector: the playground's views, showing the trace of real peers. */
import './app.css';
import { FolderOpen, Pause, Play, Save, StepBack, StepForward } from 'lucide-react';
import { useCallback, useMemo } from 'react';
import { useStore } from 'zustand';
import { IconButton } from '../playground/icon-button.tsx';
import { type NameOf, texts } from '../i18n/index.ts';
import { useKeys } from '../playground/use-keys.ts';
import { usePlaying } from '../playground/use-playing.ts';
import { Explained, lastArrived } from '../views/frame-explanation.tsx';
import { Logs } from '../views/logs.tsx';
import type { Treat } from '../views/connections.tsx';
import { SideTabs } from '../views/side-tabs.tsx';
import { Stage } from '../views/stage.tsx';
import { useDiagram } from '../views/diagram/use-diagram.ts';
import { useLooks } from '../views/use-snapshots.ts';
import { Verdict } from '../views/verdict.tsx';
import type { LabAct, SightBridge, SightView } from '../../shared/ipc/inspector.ts';
import { type Frame, type Picture, judgementAt } from '../../shared/trace/timeline.ts';
import { LabCard } from './lab-card.tsx';
import { handIn } from './lab-actions.ts';
import type { Live } from './live.ts';

interface Props {
  readonly bridge: SightBridge;
  readonly live: Live;
  readonly view: SightView;
}

export function App({ bridge, live, view }: Props) {
  const { picture, version, since, at, picked, message, isFollowing } = useStore(live.store);
  // The selected frame, or else the last one delivered.
  const explained = picked === null ? lastArrived(picture, since, at) : picture.frame(picked);
  const choice = useDiagram();
  const nameOf: NameOf = useCallback((id) => picture.lane(id)?.name ?? String(id), [picture]);
  const looks = useLooks(picture, at);
  const isLab = view.kind === 'lab';
  // An action takes effect in the present, so jump there if the user is viewing the past.
  const act = useCallback(
    (what: LabAct): void => {
      live.follow();
      void bridge.act(what);
    },
    [bridge, live],
  );
  const hand = useMemo(() => (isLab ? handIn(act, view.canPause) : null), [act, isLab, view]);
  const isRecording = view.kind === 'recording';
  usePlaying(isRecording && isFollowing, live.tick);
  const treat: Treat = (from, to, how) => act({ kind: 'treat', from, to, how });
  useKeys({
    toggle: () => live.toggle(),
    stepOn: () => live.step(1),
    stepBack: () => live.step(-1),
    go: (to) => (to === Infinity ? live.follow() : live.go(to)),
    pick: live.pick,
    zoom: choice.zoomBy,
    seen: () => ({ picture, since, at, explained, filter: choice.filter }),
    lose: null,
    undo: null,
  });
  const seen = { picture, since, at, nameOf };
  return (
    <div className="page">
      <Header bridge={bridge} live={live} view={view} />
      <Stage
        {...seen}
        version={version}
        picked={picked}
        choice={choice}
        looks={looks}
        hand={hand}
        onPick={live.pick}
        // A frame between real peers cannot be dropped; dragging only selects it.
        onPull={live.pick}
      >
        <Caption {...seen} frame={explained} />
        <WatchedLogs picture={picture} looks={looks} nameOf={nameOf} />
      </Stage>
      <aside className="side">
        {isLab && <LabCard onAct={act} peers={picture.lanes.length} />}
        <SideTabs {...seen} onGo={live.go} message={message} {...(isLab && { treat })} />
      </aside>
      <Controls live={live} isRecording={isRecording} />
    </div>
  );
}

function Header({ bridge, live, view }: Props) {
  const { at, picture } = useStore(live.store);
  return (
    <header className="top">
      <h1>{view.title}</h1>
      <Verdict judgement={judgementAt(picture, at)} />
      <div className="top-end">
        {view.kind !== 'recording' && (
          <IconButton label={texts.live.save} icon={Save} onPress={() => void bridge.save()} />
        )}
        <IconButton label={texts.live.open} icon={FolderOpen} onPress={() => void bridge.open()} />
      </div>
    </header>
  );
}

function Caption(props: {
  readonly picture: Picture;
  readonly at: number;
  readonly frame: Frame | undefined;
  readonly nameOf: NameOf;
}) {
  const { picture, at, frame, nameOf } = props;
  if (frame === undefined) {
    // A recording's later events are already known.
    const isPast = at < picture.until;
    return <p className="caption">{isPast ? texts.captionEmpty : texts.live.waiting}</p>;
  }
  return <Explained frame={frame} nameOf={nameOf} />;
}

/** Only the logs of traced peers are known. */
function WatchedLogs(props: {
  readonly picture: Picture;
  readonly looks: ReturnType<typeof useLooks>;
  readonly nameOf: NameOf;
}) {
  const { picture, looks, nameOf } = props;
  const isWatched = (_: unknown, index: number): boolean =>
    picture.lanes[index]?.isWatched === true;
  return (
    <Logs lanes={picture.lanes.filter(isWatched)} looks={looks.filter(isWatched)} nameOf={nameOf} />
  );
}

function Controls(props: { readonly live: Live; readonly isRecording: boolean }) {
  const { isRecording, live } = props;
  const { picture, since, at, isFollowing } = useStore(live.store);
  const time = texts.seconds(at - since);
  return (
    <footer className="controls">
      <button
        type="button"
        className="button"
        aria-keyshortcuts="ArrowLeft"
        onClick={() => live.step(-1)}
      >
        <StepBack aria-hidden /> {texts.stepBack}
      </button>
      <button
        type="button"
        className="button button-primary play"
        aria-keyshortcuts="Space"
        onClick={() => live.toggle()}
      >
        {isFollowing ? <Pause aria-hidden /> : <Play aria-hidden />}
        {isFollowing ? texts.pause : isRecording ? texts.play : texts.live.follow}
      </button>
      <button
        type="button"
        className="button"
        aria-keyshortcuts="ArrowRight"
        onClick={() => live.step(1)}
      >
        {texts.stepOn} <StepForward aria-hidden />
      </button>
      <input
        type="range"
        className="time"
        aria-label={texts.time}
        aria-valuetext={time}
        min={since}
        max={Math.max(picture.until, since + 1)}
        step="any"
        value={at}
        onChange={(event) => live.go(event.target.valueAsNumber)}
      />
      <output>{time}</output>
    </footer>
  );
}
