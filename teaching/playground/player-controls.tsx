/** The playback controls that the playground and the inspector share. */
import { Pause, Play, StepBack, StepForward } from 'lucide-react';
import { Button } from '../../renderer/ui/button.tsx';
import { texts } from '../i18n/index.ts';
import type { Player } from './use-keys.ts';

export function PlayButtons(props: {
  readonly player: Player;
  readonly isPlaying: boolean;
  readonly playLabel?: string;
}) {
  const { player, isPlaying, playLabel = texts.play } = props;
  return (
    <>
      <Button aria-keyshortcuts="ArrowLeft" onClick={player.stepBack}>
        <StepBack aria-hidden /> <span>{texts.stepBack}</span>
      </Button>
      <Button look="primary" className="play" aria-keyshortcuts="Space" onClick={player.toggle}>
        {isPlaying ? <Pause aria-hidden /> : <Play aria-hidden />}
        {isPlaying ? texts.pause : playLabel}
      </Button>
      <Button aria-keyshortcuts="ArrowRight" onClick={player.stepForward}>
        <span>{texts.stepOn}</span> <StepForward aria-hidden />
      </Button>
    </>
  );
}

export function TimeSlider(props: {
  readonly player: Player;
  readonly since: number;
  readonly at: number;
  readonly end: number;
}) {
  const { player, since, at, end } = props;
  const time = texts.seconds(at - since);
  return (
    <>
      <input
        type="range"
        className="time"
        aria-label={texts.time}
        aria-valuetext={time}
        min={since}
        max={Math.max(end, since + 1)}
        step="any"
        value={at}
        onChange={(event) => player.go(event.target.valueAsNumber)}
      />
      <output>{time}</output>
    </>
  );
}
