/** Full-window viewer for a picture or video. Arrow keys go to the previous and next one; Escape closes it. */
import { ArrowDownToLine, ChevronLeft, ChevronRight, Copy, MessageSquare, X } from 'lucide-react';
import { useId, useState, type KeyboardEvent } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { plainText } from '../../../shared/markup/plain-text.ts';
import { withSpoilerMarks } from '../../../shared/markup/spoilers.ts';
import type { MessageId } from '../../../shared/model.ts';
import { useCanCopyPictures } from '../../hooks/use-capabilities.ts';
import { platformChordOf } from '../../hooks/use-shortcuts.ts';
import { adjacentPicture } from '../../store/conversation/references.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { attachmentUrl } from '../../store/files/file-url.ts';
import { senderName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatFull, formatShortDay, formatTime } from '../../text/dates.ts';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useModalDialog } from '../../ui/top-dialog.ts';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { thumbnailDataUrl, useReducedUrl } from '../files/file-parts.tsx';
import {
  type AttachmentProps,
  DownloadProgress,
  isDownloaded,
  MissingPictureHint,
  useFileState,
} from '../files/transfer.tsx';
import { useTextMessage } from '../message-text/quote.tsx';
import { useAnimated } from './use-animation.ts';
import { VideoPlayer } from './video.tsx';
import { ZoomedPicture } from './zoomed-picture.tsx';
import { TextWithSpoilers } from '../message-text/spoiler.tsx';
import './lightbox.css';
import { useFocused } from '../../hooks/use-focused.ts';
import { useToday } from '../../hooks/use-today.ts';

/** The lightbox for the conversation, which navigates to the neighbouring pictures. */
export function ConversationLightbox({ messageId }: { readonly messageId: MessageId }) {
  const { goToMessage, openDialog } = useActions();
  const before = useChat((state) => adjacentPicture(state, messageId, -1));
  const after = useChat((state) => adjacentPicture(state, messageId, 1));
  const close = (): void => openDialog(null);
  return (
    <Lightbox
      messageId={messageId}
      before={before}
      after={after}
      onShow={(other) => openDialog({ kind: 'picture', messageId: other })}
      onGo={() => {
        close();
        goToMessage(messageId);
      }}
      onClose={close}
    />
  );
}

interface LightboxProps {
  readonly messageId: MessageId;
  readonly before: MessageId | null;
  readonly after: MessageId | null;
  readonly onShow: (messageId: MessageId) => void;
  /** Shows the message in the conversation. */
  readonly onGo: () => void;
  readonly onClose: () => void;
}

export function Lightbox(props: LightboxProps) {
  const { after, before, messageId, onClose, onShow } = props;
  const dialog = useModalDialog(onClose);
  const title = useId();
  const row = useTextMessage(messageId, ({ file }) => file !== undefined, onClose);
  const { copyPictureOf } = useActions();
  const file = row?.content.file;

  const show = (other: MessageId | null): void => {
    if (other !== null) onShow(other);
  };
  const stepButton = (side: 'after' | 'before') => (
    <IconButton
      className="viewer-turn"
      Icon={side === 'before' ? ChevronLeft : ChevronRight}
      size={24}
      data-side={side}
      label={t.files[side]}
      onClick={() => show(props[side])}
    />
  );
  const onKeyDown = (event: KeyboardEvent): void => {
    const { defaultPrevented, key, target } = event;
    // Arrow keys seek in a video and pan a zoomed picture.
    if (target instanceof HTMLVideoElement || defaultPrevented) return;
    if (key === 'ArrowLeft') show(before);
    else if (key === 'ArrowRight') show(after);
    else if (platformChordOf(event) === 'Mod+C' && file?.media === 'picture') {
      // Leave copying of selected text to the browser.
      if (document.getSelection()?.isCollapsed !== false) void copyPictureOf(messageId);
    }
  };
  return (
    <dialog
      ref={dialog}
      tabIndex={-1}
      className="viewer"
      aria-labelledby={title}
      onClose={onClose}
      onKeyDown={onKeyDown}
    >
      {row && file !== undefined && (
        <>
          <LightboxHeader title={title} row={row} onGo={props.onGo} onClose={onClose} />
          <div className="viewer-picture">
            <LightboxContent
              key={messageId}
              messageId={messageId}
              file={file}
              reduced={row.content.reducedPicture}
              isTabbable
            />
            {before !== null && stepButton('before')}
            {after !== null && stepButton('after')}
          </div>
          {row.content.text !== '' && (
            <p className="viewer-words">
              <TextWithSpoilers text={withSpoilerMarks(row.content.text)} render={plainText} />
            </p>
          )}
        </>
      )}
    </dialog>
  );
}

/** The picture or video, or its reduced picture or thumbnail until the download completes. */
function LightboxContent(props: AttachmentProps) {
  const { file, messageId } = props;
  const group = useChat(({ app }) => app.selected);
  const state = useFileState(messageId, file);
  const [hasFailed, setFailed] = useState(false);
  const alt = t.files.named(t.files.media[file.media], file.name);
  const isAnimated = useAnimated({ file, messageId, state });
  const isMoving = useFocused() && isAnimated;
  const reducedUrl = useReducedUrl(props.reduced);
  const thumbnail = file.thumbnail.length > 0 ? thumbnailDataUrl(file.thumbnail) : null;
  const Progress = file.media === 'picture' ? MissingPictureHint : DownloadProgress;
  const picture = { file, messageId, state, alt };
  if (reducedUrl !== null && state !== undefined && !isDownloaded(state)) {
    return (
      <>
        <ZoomedPicture {...picture} address={reducedUrl} placeholder={thumbnail} />
        <div className="picture-state viewer-note">
          <MissingPictureHint {...props} state={state} />
        </div>
      </>
    );
  }
  if (isDownloaded(state) && !hasFailed && file.media === 'video') {
    return (
      <VideoPlayer
        address={attachmentUrl(group, messageId)}
        isOn
        isTabbable
        onDuration={(duration) => setFailed(duration === 'never')}
      />
    );
  }
  if (isDownloaded(state) && !hasFailed) {
    return (
      <ZoomedPicture
        {...picture}
        placeholder={reducedUrl ?? thumbnail}
        address={attachmentUrl(group, messageId, isMoving ? ['large', 'moving'] : ['large'])}
        onError={() => setFailed(true)}
      />
    );
  }
  return (
    <>
      {thumbnail !== null && (
        <img
          className="viewer-thumbnail"
          src={reducedUrl ?? thumbnail}
          alt={alt}
          draggable={false}
        />
      )}
      <div className="picture-state">
        {hasFailed && <span className="transfer">{t.files.onlySavedHere}</span>}
        {state !== undefined && !isDownloaded(state) && <Progress {...props} state={state} />}
      </div>
    </>
  );
}

/** The header with the sender and the actions. */
function LightboxHeader(
  props: Pick<LightboxProps, 'onClose' | 'onGo'> & {
    readonly row: ShownText;
    readonly title: string;
  },
) {
  const { onClose, onGo, row, title } = props;
  const { copyPictureOf, saveFileOf } = useActions();
  const canCopy = useCanCopyPictures();
  const hasFile = useChat(({ files }) => isDownloaded(files.get(row.content.file?.digest ?? '')));
  const name = useChat(({ status }) => senderName(status, row));
  const today = useToday();
  const sent = useIsTouch()
    ? `${formatShortDay(row.writtenAt, today)}, ${formatTime(row.writtenAt)}`
    : formatFull(row.writtenAt);
  return (
    <header className="viewer-head">
      <div className="file-words">
        <h2 id={title} className="file-name">
          <bdi>{name}</bdi>
        </h2>
        <span className="file-size">{sent}</span>
      </div>
      {hasFile && canCopy && row.content.file?.media === 'picture' && (
        <IconButton
          Icon={Copy}
          label={t.files.copyPicture}
          onClick={() => void copyPictureOf(row.id)}
        />
      )}
      {hasFile && (
        <Button onClick={() => void saveFileOf(row.id)}>
          <ArrowDownToLine size={16} aria-hidden />
          {t.files.save}
        </Button>
      )}
      <IconButton Icon={MessageSquare} label={t.message.show} onClick={onGo} />
      <IconButton Icon={X} size={20} label={t.common.close} onClick={onClose} />
    </header>
  );
}
