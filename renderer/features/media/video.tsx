/** Inline video player. Shows a poster frame and the duration until the user plays it. */
import { Maximize2, Play } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { type Duration, measureDuration } from './audio/duration.ts';
import { setActivePlayer } from './audio/player.ts';
import { releasePlayer } from '../../store/files/player-source.ts';
import { attachmentUrl } from '../../store/files/file-url.ts';
import { useLoadableUrl } from '../../store/files/loadable-url.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatMediaDuration } from '../../text/duration.ts';
import { FileLine } from '../files/file-line.tsx';
import { thumbnailDataUrl, mediaFrameStyle } from '../files/file-parts.tsx';
import {
  isDownloaded,
  type AttachmentStateProps,
  DownloadRing,
  DownloadStatus,
} from '../files/transfer.tsx';
import { useDragOut } from '../files/use-drag-out.ts';
import './video.css';

/** Time of the poster frame, in seconds: many videos start black. */
const POSTER_SECONDS = 1;

/** Player for a video attachment. Falls back to a file line if it cannot be played. */
export function Video(props: AttachmentStateProps) {
  const { file, isTabbable, messageId, state } = props;
  const { setDownloadRequested, openDialog } = useActions();
  const group = useChat(({ app }) => app.selected);
  const [duration, setDuration] = useState<Duration>(null);
  /** The user has pressed play; playback starts once the file is downloaded. */
  const [isOn, setOn] = useState(false);
  const dragOut = useDragOut(props);
  if (duration === 'never') return <FileLine {...props} note={t.files.notPlayed} />;
  const hasFile = isDownloaded(state);
  const start = (): void => {
    setOn(true);
    if (!hasFile) void setDownloadRequested({ message: messageId, isOn: true });
  };
  return (
    <figure
      className="picture video"
      style={mediaFrameStyle(file)}
      aria-label={t.files.named(t.files.media.video, file.name)}
      // While the controls are shown, dragging seeks instead of dragging the file out.
      {...(!isOn && dragOut)}
    >
      {file.thumbnail.length > 0 && (
        <img className="picture-thumbnail" src={thumbnailDataUrl(file.thumbnail)} alt="" />
      )}
      {hasFile && (
        <VideoPlayer
          address={attachmentUrl(group, messageId)}
          isOn={isOn}
          isTabbable={isTabbable}
          onDuration={setDuration}
        />
      )}
      {state?.isWanted === true ? (
        <>
          <DownloadRing {...props} state={state} />
          <div className="picture-state">
            <div className="transfer">
              <DownloadStatus state={state} />
            </div>
          </div>
        </>
      ) : (
        !(hasFile && isOn) && (
          <button
            type="button"
            className="video-start"
            aria-label={t.sound.play}
            title={t.sound.play}
            tabIndex={isTabbable ? 0 : -1}
            onClick={start}
          >
            <span className="sound-play">
              <Play size={20} aria-hidden />
            </span>
            <span className="video-words">
              {duration === null ? t.files.size(file.size) : formatMediaDuration(duration)}
            </span>
          </button>
        )
      )}
      {hasFile && (
        <IconButton
          className="video-large"
          Icon={Maximize2}
          size={16}
          label={t.files.open}
          tabIndex={isTabbable ? 0 : -1}
          onClick={() => openDialog({ kind: 'picture', messageId })}
        />
      )}
    </figure>
  );
}

interface VideoPlayerProps {
  readonly address: string;
  /** Play the video and show its controls. */
  readonly isOn: boolean;
  readonly isTabbable: boolean;
  readonly onDuration: (duration: Duration) => void;
}

export function VideoPlayer({ address, isOn, isTabbable, onDuration }: VideoPlayerProps) {
  const player = useRef<HTMLVideoElement>(null);
  const url = useLoadableUrl(address);
  useEffect(() => {
    const video = player.current;
    return () => {
      if (video !== null) releasePlayer(video);
    };
  }, []);
  useEffect(() => {
    const video = player.current;
    if (!isOn || video === null || url === undefined) return;
    video.currentTime = 0;
    // The element's error event reports playback errors.
    video.play().catch(() => undefined);
    video.focus();
  }, [isOn, url]);
  return (
    // User videos have no captions.
    // oxlint-disable-next-line jsx-a11y/media-has-caption
    <video
      ref={player}
      src={url}
      preload="metadata"
      controls={isOn}
      controlsList="nodownload"
      disablePictureInPicture
      tabIndex={isOn && isTabbable ? 0 : -1}
      onLoadedMetadata={({ currentTarget: video }) => {
        // Chromium skips a video track that it can't decode, and would play the sound under a black box.
        if (video.videoWidth === 0) {
          onDuration('never');
          return;
        }
        measureDuration(video, (seconds) => {
          onDuration(seconds);
          if (!video.controls) video.currentTime = Math.min(POSTER_SECONDS, seconds / 2);
        });
      }}
      onPlay={({ currentTarget }) => setActivePlayer(currentTarget)}
      onError={() => onDuration('never')}
    />
  );
}
