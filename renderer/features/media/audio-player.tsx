/** Inline audio player with a play button and a seek bar. Voice messages show their waveform in the bar. */
import { Pause, Play } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import type { CSSProperties, KeyboardEvent, ReactNode, RefObject } from 'react';
import { type Attachment, isVoice } from '../../../shared/files/attachment.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { type Duration, measureDuration } from './audio/duration.ts';
import {
  changeSpeed,
  stopPlayback,
  onPlaybackEnded,
  pause,
  play,
  seek,
  usePlayer,
} from './audio/player.ts';
import { releasePlayer, setSource } from '../../store/files/player-source.ts';
import type { AttachmentMetadata } from '../../store/files/file-metadata.ts';
import { attachmentUrl } from '../../store/files/file-url.ts';
import { voiceAbove } from '../../store/conversation/references.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatMediaDuration } from '../../text/duration.ts';
import { FileLine } from '../files/file-line.tsx';
import { thumbnailDataUrl, FileName } from '../files/file-parts.tsx';
import { isDownloaded, type AttachmentStateProps, DownloadProgress } from '../files/transfer.tsx';
import { useDragOut } from '../files/use-drag-out.ts';
import './audio-player.css';

/** Seek step of an arrow key, seconds. */
const SEEK_STEP_SECONDS = 5;

/** Player for an audio attachment. Falls back to a file line if it cannot be played. */
export function AudioAttachment(props: AttachmentStateProps) {
  const { file, isTabbable, messageId, state } = props;
  const { setDownloadRequested, markPlayed } = useActions();
  const group = useChat(({ app }) => app.selected);
  const address = isDownloaded(state) ? attachmentUrl(group, messageId) : null;
  const duration = useDuration(address);
  const title = titleOf(file);
  const [isPlayQueued, setPlayQueued] = useState(false);
  useEffect(() => {
    if (address === null || !isPlayQueued) return;
    setPlayQueued(false);
    play(address, title);
  }, [address, isPlayQueued, title]);
  // A voice message is new until the user first plays it.
  const isNew = isVoice(file) && state?.isPlayedOrOwn === false;
  const isPlaying = usePlayer((player) => player.isOn && player.address === address);
  useEffect(() => {
    if (isNew && isPlaying) void markPlayed({ message: messageId });
  }, [markPlayed, isNew, isPlaying, messageId]);
  const above = useChat((chat) => (isVoice(file) ? voiceAbove(chat, messageId) : null));
  useEffect(() => {
    if (address === null || above === null) return undefined;
    return onPlaybackEnded((ended) => {
      if (ended === attachmentUrl(group, above)) play(address, title);
    });
  }, [above, address, group, title]);
  const dragOut = useDragOut(props);
  if (duration === 'never') return <FileLine {...props} />;
  const downloadAndPlay = (): void => {
    setPlayQueued(true);
    void setDownloadRequested({ message: messageId, isOn: true });
  };
  return (
    <SoundPlayer
      address={address}
      file={file}
      duration={duration}
      isNew={isNew}
      dragOut={dragOut}
      isTabbable={isTabbable}
      onPlay={address === null ? downloadAndPlay : () => play(address, title)}
    >
      <DownloadHint {...props} isPlayQueued={isPlayQueued} />
    </SoundPlayer>
  );
}

/** Size or download state. The long explanation for a file without a source appears only after the user presses play. */
function DownloadHint(props: AttachmentStateProps & { readonly isPlayQueued: boolean }) {
  const { file, isPlayQueued, state } = props;
  if (state?.isWanted !== true)
    return isVoice(file) && isDownloaded(state) ? null : t.files.size(file.size);
  if (state.sources > 0 || isPlayQueued) return <DownloadProgress {...props} state={state} />;
  return t.files.size(file.size);
}

/** Player for an unsent attachment. */
export function DraftAudio(props: { readonly metadata: AttachmentMetadata; readonly file: File }) {
  const { metadata, file } = props;
  const [address, setAddress] = useState<string | null>(null);
  useEffect(() => {
    const url = URL.createObjectURL(file);
    setAddress(url);
    return () => {
      if (usePlayer.getState().address === url) stopPlayback();
      URL.revokeObjectURL(url);
    };
  }, [file]);
  const duration = useDuration(address);
  return (
    <SoundPlayer
      address={address}
      file={metadata}
      duration={duration === 'never' ? null : duration}
      isTabbable
      onPlay={() => address !== null && play(address, titleOf(metadata))}
    >
      {t.files.size(file.size)}
    </SoundPlayer>
  );
}

/** Cache of durations by URL, since rows unmount while scrolling. */
const durations = new Map<string, number>();

/** The audio's duration; `never` if it cannot be played. */
function useDuration(address: string | null): Duration {
  const [duration, setDuration] = useState<Duration>(() => durations.get(address ?? '') ?? null);
  useEffect(() => {
    if (address === null) return undefined;
    const cachedDuration = durations.get(address);
    if (cachedDuration !== undefined) {
      setDuration(cachedDuration);
      return undefined;
    }
    const sound = new Audio();
    sound.preload = 'metadata';
    sound.addEventListener('loadedmetadata', () => {
      measureDuration(sound, (seconds) => {
        durations.set(address, seconds);
        setDuration(seconds);
      });
    });
    sound.addEventListener('error', () => setDuration('never'));
    setSource(sound, address);
    return () => releasePlayer(sound);
  }, [address]);
  return duration;
}

interface SoundPlayerProps {
  /** Null until the file is downloaded. */
  readonly address: string | null;
  readonly file: Pick<Attachment, 'media' | 'name' | 'thumbnail'>;
  readonly duration: number | null;
  /** Not played on this computer yet. */
  readonly isNew?: boolean;
  readonly dragOut?: ReturnType<typeof useDragOut>;
  readonly isTabbable: boolean;
  readonly onPlay: () => void;
  /** Shown in place of the time until the duration is known. */
  readonly children?: ReactNode;
}

function SoundPlayer(props: SoundPlayerProps) {
  const { address, children, file, isNew = false, isTabbable, duration, onPlay } = props;
  const playing = usePlayer((player) =>
    address !== null && player.address === address ? player : null,
  );
  const row = useRef<HTMLDivElement>(null);
  useRowVisibility(row, playing !== null);
  const isOn = playing?.isOn === true;
  const label = isOn ? t.sound.pause : t.sound.play;
  const tabIndex = isTabbable ? 0 : -1;
  return (
    <div
      ref={row}
      className="sound"
      role="group"
      aria-label={isVoice(file) ? t.voice.title : t.files.named(t.files.media.sound, file.name)}
      data-voice={isVoice(file)}
      {...props.dragOut}
    >
      <button
        type="button"
        className="sound-play"
        aria-label={label}
        title={label}
        tabIndex={tabIndex}
        onClick={isOn ? pause : onPlay}
      >
        {isOn ? <Pause size={18} aria-hidden /> : <Play size={18} aria-hidden />}
      </button>
      <div className="file-words">
        {!isVoice(file) && <FileName name={file.name} />}
        <SeekBar {...props} at={playing?.at ?? 0} />
        <div className="sound-time">
          <span>
            {duration === null ? children : timeOf(playing?.at ?? 0, duration)}
            {isNew && (
              <span
                className="sound-new"
                role="img"
                aria-label={t.voice.isNew}
                title={t.voice.isNew}
              />
            )}
          </span>
          {playing !== null && (
            <button
              type="button"
              className="sound-speed"
              aria-label={t.sound.speed(playing.speed)}
              title={t.sound.speed(playing.speed)}
              tabIndex={tabIndex}
              onClick={changeSpeed}
            >
              {t.sound.times(playing.speed)}
            </button>
          )}
        </div>
      </div>
    </div>
  );
}

/** Reports to the shared player whether the current audio's row is visible. */
function useRowVisibility(row: RefObject<HTMLElement | null>, isCurrent: boolean): void {
  useEffect(() => {
    if (!isCurrent || row.current === null) return undefined;
    const observer = new IntersectionObserver((entries) => {
      usePlayer.setState({ isRowVisible: entries.at(-1)?.isIntersecting === true });
    });
    observer.observe(row.current);
    return () => {
      observer.disconnect();
      usePlayer.setState({ isRowVisible: false });
    };
  }, [isCurrent, row]);
}

function titleOf(file: SoundPlayerProps['file']): string {
  return isVoice(file) ? t.voice.title : file.name;
}

/** The duration, which is never 0:00, and the position once playback has started. */
function timeOf(at: number, duration: number): string {
  const total = formatMediaDuration(Math.max(1, duration));
  return at === 0 ? total : `${formatMediaDuration(at)} / ${total}`;
}

function SeekBar(props: SoundPlayerProps & { readonly at: number }) {
  const { address, at, file, isTabbable, duration, onPlay } = props;
  const style = {
    '--played': `${duration === null ? 0 : (100 * at) / duration}%`,
    ...(isVoice(file) && { '--wave': `url("${thumbnailDataUrl(file.thumbnail)}")` }),
  } as CSSProperties;
  const seekTo = (to: number): void => {
    if (usePlayer.getState().address !== address) onPlay();
    seek(Math.min(duration ?? 0, Math.max(0, to)));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return;
    event.preventDefault();
    seekTo(at + (event.key === 'ArrowLeft' ? -SEEK_STEP_SECONDS : SEEK_STEP_SECONDS));
  };
  return (
    <div className="sound-seek" style={style}>
      <div className="sound-bar" />
      <input
        type="range"
        min={0}
        max={duration ?? 0}
        step="any"
        value={at}
        disabled={duration === null}
        aria-label={t.sound.place}
        aria-valuetext={formatMediaDuration(at)}
        tabIndex={isTabbable ? 0 : -1}
        onChange={({ target }) => seekTo(target.valueAsNumber)}
        onKeyDown={onKeyDown}
        // Dragging here seeks, and must not drag the file out.
        draggable
        onDragStart={(event) => {
          event.preventDefault();
          event.stopPropagation();
        }}
      />
    </div>
  );
}
