/** The now-playing bar: lets the user pause audio whose row is not visible. */
import { Pause, Play, X } from 'lucide-react';
import { useEffect } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { isErasedOrHidden } from '../../../shared/view/row.ts';
import { stopPlayback, resumePlayback, pause, usePlayer } from './audio/player.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { messageOfAttachmentUrl } from '../../store/files/file-url.ts';
import { messageById } from '../../store/conversation/references.ts';
import { useChat } from '../../store/store-context.tsx';
import { formatMediaDuration } from '../../text/duration.ts';
import './now-playing.css';

export function NowPlaying() {
  const { address, at, isInSight, isOn, title } = usePlayer();
  const isOver = useChat((chat) => address !== null && isUnreadable(chat, address));
  useEffect(() => {
    if (isOver) stopPlayback();
  }, [isOver]);
  if (address === null || isInSight || (!isOn && at === 0)) return null;
  const label = isOn ? t.sound.pause : t.sound.play;
  return (
    <section className="now-playing" aria-label={title}>
      <button
        type="button"
        className="icon-button"
        aria-label={label}
        title={label}
        onClick={isOn ? pause : resumePlayback}
      >
        {isOn ? <Pause size={16} aria-hidden /> : <Play size={16} aria-hidden />}
      </button>
      <bdi className="file-name">{title}</bdi>
      <span className="now-playing-time">{formatMediaDuration(at)}</span>
      <button
        type="button"
        className="icon-button"
        aria-label={t.sound.end}
        title={t.sound.end}
        onClick={stopPlayback}
      >
        <X size={16} aria-hidden />
      </button>
    </section>
  );
}

/** Whether the message with this sound has been deleted or hidden. */
function isUnreadable(chat: ChatState, address: string): boolean {
  const message = messageOfAttachmentUrl(chat.app.selected, address);
  const row = message === null ? null : messageById(chat, message);
  return row !== null && row !== undefined && isErasedOrHidden(row.said);
}
