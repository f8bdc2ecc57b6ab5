/**
 * A message's attachment. A picture reserves its space to avoid layout shift and shows its reduced picture or its
 * thumbnail until it is downloaded. Audio and video get players; any other file is a line with its name.
 */
import { ImageIcon } from 'lucide-react';
import { type ReactNode, useCallback } from 'react';
import { DRAWN_PIXELS_MAX } from '../../../shared/files/sniff.ts';
import { isOpaqueWebp } from '../../../shared/files/webp.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { attachmentUrl } from '../../store/files/file-url.ts';
import { useLoadableUrl } from '../../store/files/loadable-url.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { FileLine } from '../files/file-line.tsx';
import { thumbnailDataUrl, mediaFrameStyle, useReducedUrl } from '../files/file-parts.tsx';
import { AudioAttachment } from '../media/audio-player.tsx';
import {
  type AttachmentProps,
  isDownloaded,
  SaveButton,
  type AttachmentStateProps,
  PictureProgress,
  TileUpload,
  useFileState,
} from '../files/transfer.tsx';
import { useDragOut } from '../files/use-drag-out.ts';
import { useImageDecoded } from '../files/use-image-decoded.ts';
import { useHoverPlayback } from '../media/use-animation.ts';
import { Video } from '../media/video.tsx';
import { archiveTitleIn } from '../../../shared/files/archive-name.ts';
import { ArchiveCard } from '../archive/archive-card.tsx';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import './attachment.css';

export function AttachedFile(props: AttachmentProps) {
  const { file, messageId } = props;
  const state = useFileState(messageId, file);
  const title = file.media === 'file' ? archiveTitleIn(file.name) : null;
  if (title !== null) return <ArchiveCard {...props} state={state} title={title} />;
  const View = VIEWS[file.media];
  const isReadable = file.media === 'file' && file.size > 0 && isDownloaded(state);
  return (
    <>
      <View {...props} state={state} />
      {isReadable && <FileStart {...props} />}
    </>
  );
}

function FileStart({ file: { name, size }, messageId }: AttachmentProps): ReactNode {
  const { readFilePart } = useActions();
  const load = useCallback(async () => {
    const view = await import('./file-start.tsx').catch(() => null);
    return view?.fileStartOf({ name, size }, (length) =>
      readFilePart({ message: messageId, at: 0, length }),
    );
  }, [messageId, name, readFilePart, size]);
  return useAsyncValue(load);
}

const VIEWS = { picture: Picture, file: FileLine, sound: AudioAttachment, video: Video };

function Picture(props: AttachmentStateProps) {
  const { file, isTabbable, messageId, state } = props;
  const { openDialog } = useActions();
  const group = useChat(({ app }) => app.selected);
  const label = t.files.named(t.files.media.picture, file.name);
  const { isAnimated, isMoving, ...handlers } = useHoverPlayback(props);
  const dragOut = useDragOut(props);
  // Too large to show inline; the lightbox still shows it.
  const isLarge = file.width * file.height > DRAWN_PIXELS_MAX;
  // A picture in an old log may have neither dimensions nor a thumbnail.
  const isUnsized = file.width === 0 || file.height === 0;
  const address = attachmentUrl(group, messageId, isMoving ? ['moving'] : []);
  const url = useLoadableUrl(isDownloaded(state) && !isLarge ? address : null);
  // The browser may discard the decoded pixels at any time, so the placeholder stays behind an opaque picture, which hides it.
  const keepsPlaceholder = isOpaqueWebp(file.thumbnail);
  const { drawn, onError, onLoad } = useImageDecoded(url, keepsPlaceholder);
  const reducedUrl = useReducedUrl(props.reduced);
  const isMissing = state !== undefined && !isDownloaded(state);
  if (isUnsized && (drawn === 'never' || isMissing)) return <FileLine {...props} />;
  return (
    <figure
      data-unsized={isUnsized}
      className="picture"
      style={props.isTile === true ? undefined : mediaFrameStyle(file)}
      {...dragOut}
    >
      {(drawn !== 'yes' || keepsPlaceholder) && <Placeholder file={file} reducedUrl={reducedUrl} />}
      {file.thumbnail.length === 0 && isMissing && reducedUrl === null && (
        <ImageIcon className="picture-placeholder" size={32} aria-hidden />
      )}
      {(isMissing || (isDownloaded(state) && drawn !== 'never')) && (
        <button
          type="button"
          className="picture-open"
          tabIndex={isTabbable ? 0 : -1}
          title={t.files.open}
          onClick={() => openDialog({ kind: 'picture', messageId })}
          {...handlers}
        >
          {url === undefined ? (
            <span className="sr-only">{label}</span>
          ) : (
            <img
              data-drawn={drawn === 'yes'}
              data-opaque={keepsPlaceholder}
              src={url}
              alt={label}
              decoding="async"
              draggable={false}
              onLoad={onLoad}
              onError={onError}
            />
          )}
          {isAnimated && !isMoving && (
            <span className="picture-moves" aria-hidden>
              {t.files.gif}
            </span>
          )}
        </button>
      )}
      {isMissing && <PictureProgress {...props} state={state} />}
      <TileUpload {...props} />
      {drawn === 'never' && isDownloaded(state) && (
        <div className="picture-state">
          <SaveButton {...props} />
        </div>
      )}
    </figure>
  );
}

function Placeholder({
  file,
  reducedUrl,
}: Pick<AttachmentProps, 'file'> & { readonly reducedUrl: string | null }) {
  if (reducedUrl !== null) return <img className="picture-reduced" src={reducedUrl} alt="" />;
  if (file.thumbnail.length === 0) return null;
  return <img className="picture-thumbnail" src={thumbnailDataUrl(file.thumbnail)} alt="" />;
}
