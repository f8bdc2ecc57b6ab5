/** Voice message recorder, shown in place of the input. A recording can be sent at once or played back first. */
import { Mic, SendHorizontal, Square, Trash2 } from 'lucide-react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { MessageId } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { setActivePlayer } from '../media/audio/player.ts';
import { LEVELS_PER_SECOND, recordVoice } from '../media/audio/recording.ts';
import { onBeforeUnload } from '../../store/before-unload.ts';
import { belongsTo, draftArgsOf, type Place } from '../../store/composer/place.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatMediaDuration } from '../../text/duration.ts';
import { ComposerHint } from './composer-hint.tsx';
import './voice-recorder.css';

/** Number of level samples shown, one per tenth of a second. */
const SHOWN_LEVELS = 60;

/** Holding the microphone button longer than this sends the recording on release. */
const HOLD_TO_SEND_MS = 500;

export function VoiceButton(props: {
  readonly hidden: boolean;
  readonly start: (how: 'held' | 'pressed') => void;
}) {
  const { hidden, start } = props;
  return (
    <IconButton
      hidden={hidden}
      className="composer-send"
      Icon={Mic}
      label={t.voice.record}
      onPointerDown={({ button, pointerType }) => {
        if (pointerType === 'mouse' && button === 0) start('held');
      }}
      onClick={() => start('pressed')}
    />
  );
}

interface VoiceRecorderProps {
  readonly place: Place;
  /** The mouse button is still down on the microphone button. */
  readonly isHeld: boolean;
  readonly replyTo: MessageId | null;
  readonly onEnd: () => void;
}

export function VoiceRecorder(props: VoiceRecorderProps) {
  const { levels, cancel, send, stop } = useRecording(props);
  const stopButton = useRef<HTMLButtonElement>(null);
  useEffect(() => stopButton.current?.focus(), []);
  return (
    <div
      className="composer-box voice"
      role="group"
      aria-label={t.voice.recording}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.preventDefault();
        cancel();
      }}
    >
      <IconButton
        Icon={Trash2}
        label={t.voice.cancel}
        title={t.voice.cancelHint}
        onClick={cancel}
      />
      <span className="voice-time" role="timer">
        {formatMediaDuration(levels.length / LEVELS_PER_SECOND)}
      </span>
      <div className="voice-levels" aria-hidden>
        {levels.slice(-SHOWN_LEVELS).map((level, index) => (
          <span key={index} style={{ height: `${Math.round(100 * level)}%` }} />
        ))}
      </div>
      <IconButton ref={stopButton} Icon={Square} size={16} label={t.voice.stop} onClick={stop} />
      <IconButton
        className="composer-send"
        Icon={SendHorizontal}
        label={t.composer.send}
        data-ready
        onClick={send}
      />
    </div>
  );
}

/** What to do with a recording when it ends. */
type Outcome =
  | { readonly kind: 'kept' | 'discarded' }
  | { readonly kind: 'sent'; readonly replyTo: MessageId | null };

/** Records while mounted. A recording that is neither sent nor discarded is attached to its place's draft. */
function useRecording({ isHeld, onEnd, place, replyTo }: VoiceRecorderProps) {
  const actions = useActions();
  const { group, thread, topic } = place;
  const [levels, setLevels] = useState<readonly number[]>([]);
  const recording = useRef<AbortController | null>(null);
  const outcome = useRef<Outcome>({ kind: 'kept' });
  const end = useRef(onEnd);
  useEffect(() => {
    // Pause playback, which the microphone would pick up.
    setActivePlayer(null);
    const started = new AbortController();
    recording.current = started;
    const handled = recordVoice(started.signal, setLevels).then((ended) => {
      end.current();
      if (!ended.ok) actions.showWarning(t.voice[ended.error]);
      if (!ended.ok || ended.value === null) return;
      const recorded = { ...draftArgsOf({ group, thread, topic }), ...ended.value };
      const decision = outcome.current;
      if (decision.kind === 'sent')
        void actions.sendRecording({ ...recorded, replyTo: decision.replyTo });
      else if (decision.kind === 'kept') actions.attachRecording(recorded);
      else actions.setDiscardedRecording(recorded);
    });
    const stopBeforeUnload = onBeforeUnload(() => {
      started.abort();
      return handled.then(actions.untilFilesStored);
    });
    return () => {
      stopBeforeUnload();
      started.abort();
    };
  }, [actions, group, thread, topic]);
  const finish = (decision: Outcome): void => {
    // The first decision wins: the mouse may be released after Escape.
    if (outcome.current.kind === 'kept') outcome.current = decision;
    recording.current?.abort();
  };
  const send = (): void => {
    finish({ kind: 'sent', replyTo });
    if (replyTo !== null) actions.setDraftTarget(place, null);
  };
  useSendOnRelease(isHeld, send);
  return {
    levels,
    cancel: (): void => finish({ kind: 'discarded' }),
    stop: (): void => finish({ kind: 'kept' }),
    send,
  };
}

/** Offers to restore the last discarded recording. */
export function DiscardedRecording(props: { readonly place: Place; readonly refocus: () => void }) {
  const { place, refocus } = props;
  const { attachRecording, setDiscardedRecording } = useActions();
  const recorded = useChat((state) =>
    state.discardedRecording !== null && belongsTo(state, state.discardedRecording, place)
      ? state.discardedRecording
      : null,
  );
  if (recorded === null) return null;
  const end = (): void => {
    setDiscardedRecording(null);
    refocus();
  };
  return (
    <ComposerHint Icon={Trash2} onClose={end}>
      {t.voice.discarded}{' '}
      <Button
        look="link"
        onClick={() => {
          attachRecording(recorded);
          end();
        }}
      >
        {t.voice.undo}
      </Button>
    </ComposerHint>
  );
}

/** Sends on mouse release, unless the press was a short click. */
function useSendOnRelease(isHeld: boolean, send: () => void): void {
  const onRelease = useEffectEvent(send);
  useEffect(() => {
    if (!isHeld) return undefined;
    const since = performance.now();
    // Use the event's timestamp instead of the current time, because a busy window handles the event late.
    const onPointerUp = ({ timeStamp }: PointerEvent): void => {
      if (timeStamp - since >= HOLD_TO_SEND_MS) onRelease();
    };
    window.addEventListener('pointerup', onPointerUp, { once: true });
    return () => window.removeEventListener('pointerup', onPointerUp);
  }, [isHeld]);
}
