/** Playback controls: play, step, seek and speed. */
import './controls.css';
import { Pause, Play, SkipBack, StepBack, StepForward, Undo2 } from 'lucide-react';
import { Button } from '../../renderer/ui/button.tsx';
import { IconButton } from '../../renderer/ui/icon-button.tsx';
import { SPEEDS } from './run/session.ts';
import { texts } from '../i18n/index.ts';
import { usePlaygroundSession, usePlaygroundState } from './use-view.ts';

export function PlaybackControls() {
  return (
    <footer className="controls">
      <StepButtons />
      <Moment />
      <SpeedPicker />
    </footer>
  );
}

/** Step forward, step back and undo. */
export function StepButtons() {
  const session = usePlaygroundSession();
  const isPlaying = usePlaygroundState((view) => view.isPlaying);
  const hasPast = usePlaygroundState((view) => view.undoable.length > 0);
  return (
    <>
      <IconButton
        label={texts.toStart}
        size={24}
        Icon={SkipBack}
        aria-keyshortcuts="Home"
        onClick={() => session.go(0)}
      />
      <Button aria-keyshortcuts="ArrowLeft" onClick={() => session.stepBack()}>
        <StepBack aria-hidden /> <span>{texts.stepBack}</span>
      </Button>
      <Button
        look="primary"
        className="play"
        aria-keyshortcuts="Space"
        onClick={() => session.toggle()}
      >
        {isPlaying ? <Pause aria-hidden /> : <Play aria-hidden />}
        {isPlaying ? texts.pause : texts.play}
      </Button>
      <Button aria-keyshortcuts="ArrowRight" onClick={() => session.stepOn()}>
        <span>{texts.stepOn}</span> <StepForward aria-hidden />
      </Button>
      <IconButton
        label={texts.undo}
        size={24}
        Icon={Undo2}
        aria-keyshortcuts="Control+Z"
        disabled={!hasPast}
        onClick={() => session.undo()}
      />
    </>
  );
}

function Moment() {
  const session = usePlaygroundSession();
  const { at, end, run } = usePlaygroundState((view) => view);
  const time = texts.seconds(at - run.since);
  return (
    <>
      <input
        type="range"
        className="time"
        aria-label={texts.time}
        aria-valuetext={time}
        min={run.since}
        max={Math.max(end, run.since + 1)}
        step="any"
        value={at}
        onChange={(event) => session.go(event.target.valueAsNumber)}
      />
      <output>{time}</output>
    </>
  );
}

export function SpeedPicker() {
  const session = usePlaygroundSession();
  const speed = usePlaygroundState((view) => view.speed);
  return (
    <select
      aria-label={texts.speed}
      value={speed}
      onChange={(event) => session.setSpeed(Number(event.target.value))}
    >
      {SPEEDS.map((each) => (
        <option key={each} value={each}>
          {texts.speeds[each]}
        </option>
      ))}
    </select>
  );
}
