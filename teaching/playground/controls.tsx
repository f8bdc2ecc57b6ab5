/** Playback controls: play, step, seek and speed. */
import './controls.css';
import { SkipBack, Undo2 } from 'lucide-react';
import { IconButton } from '../../renderer/ui/icon-button.tsx';
import { PlayButtons, TimeSlider } from './player-controls.tsx';
import { SPEEDS } from './run/session.ts';
import { texts } from '../i18n/index.ts';
import { session, usePlaygroundState } from './page-session.ts';

export function PlaybackControls() {
  const { at, end, run } = usePlaygroundState();
  return (
    <footer className="controls">
      <StepButtons />
      <TimeSlider player={session} since={run.since} at={at} end={end} />
      <SpeedPicker />
    </footer>
  );
}

/** The playback buttons: to the start, step, play and undo. */
export function StepButtons() {
  const { isPlaying, undoStack } = usePlaygroundState();
  return (
    <>
      <IconButton
        label={texts.toStart}
        size={24}
        Icon={SkipBack}
        aria-keyshortcuts="Home"
        onClick={() => session.go(0)}
      />
      <PlayButtons player={session} isPlaying={isPlaying} />
      <IconButton
        label={texts.undo}
        size={24}
        Icon={Undo2}
        aria-keyshortcuts="Control+Z"
        disabled={undoStack.length === 0}
        onClick={session.undo}
      />
    </>
  );
}

export function SpeedPicker() {
  const { speed } = usePlaygroundState();
  return (
    <select
      aria-label={texts.speed}
      value={speed}
      onChange={(event) => session.setSpeed(Number(event.target.value))}
    >
      {SPEEDS.map((option) => (
        <option key={option} value={option}>
          {texts.speeds[option]}
        </option>
      ))}
    </select>
  );
}
