/** The now-playing bar: lets the user pause audio whose row is not visible. */
import { Pause, Play, X } from 'lucide-react';
import { useEffect } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId } from '../../../shared/model.ts';
import { isErasedOrHidden } from '../../../shared/view/row.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { stopPlayback, resumePlayback, pause, usePlayer } from './audio/player.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { messageOfAttachmentUrl } from '../../store/files/file-url.ts';
import { messageById } from '../../store/conversation/references.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatMediaDuration } from '../../text/duration.ts';
import './now-playing.css';

export function NowPlaying() {
  const { address, at, isRowVisible, isOn, title } = usePlayer();
  const { ensureMessageLoaded } = useActions();
  const message = useChat(({ app }) => address && messageOfAttachmentUrl(app.selected, address));
  const isUnknown = useChat((chat) => message !== null && messageById(chat, message) === undefined);
  // A message that disappears leaves the list, so only a lookup tells that it has gone.
  useEffect(() => {
    if (isUnknown && message !== null) ensureMessageLoaded(message);
  }, [ensureMessageLoaded, isUnknown, message]);
  const isMessageGone = useChat((chat) => message !== null && isUnreadable(chat, message));
  useEffect(() => {
    if (isMessageGone) stopPlayback();
  }, [isMessageGone]);
  if (address === null || isRowVisible || (!isOn && at === 0)) return null;
  const label = isOn ? t.sound.pause : t.sound.play;
  return (
    <section className="now-playing" aria-label={title}>
      <IconButton
        Icon={isOn ? Pause : Play}
        size={16}
        label={label}
        onClick={isOn ? pause : resumePlayback}
      />
      <bdi className="file-name">{title}</bdi>
      <span className="now-playing-time">{formatMediaDuration(at)}</span>
      <IconButton Icon={X} size={16} label={t.sound.end} onClick={stopPlayback} />
    </section>
  );
}

/** Whether the message with this sound has been deleted or hidden, or has disappeared. */
function isUnreadable(chat: ChatState, message: MessageId): boolean {
  const row = messageById(chat, message);
  return row !== null && row !== undefined && isErasedOrHidden(row.content);
}
