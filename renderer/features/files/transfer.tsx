/** Download progress of an attachment, and the buttons to download, cancel and save it. */
import { ArrowDownToLine, CloudOff, CloudUpload, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { SMALL_FILE_BYTES_MAX } from '../../../shared/files/chunks.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId } from '../../../shared/model.ts';
import { type Attachment, isVoice } from '../../../shared/files/attachment.ts';
import { describeDelivery, uploadOf } from '../../store/conversation/delivery.ts';
import { isDisconnectedBrowser } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import type { FileState } from '../../../shared/status/peer.ts';

export interface AttachmentProps {
  readonly messageId: MessageId;
  readonly file: Attachment;
  /** The picture's screen-sized copy from the log. */
  readonly reduced?: Uint8Array | undefined;
  /** Whether the buttons are in the tab order; if not, they are reached through their message. */
  readonly isTabbable: boolean;
  /** The picture is an album tile, which determines its size. */
  readonly isTile?: boolean;
}

/** The attachment's download state; undefined while loading. */
export function useFileState(messageId: MessageId, file: Attachment): FileState | undefined {
  const { setDownloadRequested, ensureFileState } = useActions();
  const state = useChat(({ files }) => files.get(file.digest));
  const hasRequestedDownload = useRef(false);
  // A snapshot clears all file states while the row may stay mounted. Each snapshot has a new phase object, which
  // triggers a reload.
  const phase = useChat((chat) => chat.phase);
  useEffect(() => ensureFileState(messageId), [messageId, ensureFileState, phase]);
  const isMissing =
    state !== undefined && state.localBytes < state.size && !state.isWanted && !state.isHeldBack;
  const isAutoFetched =
    (file.media === 'picture' || isVoice(file)) && file.size <= SMALL_FILE_BYTES_MAX;
  useEffect(() => {
    if (!isMissing || !isAutoFetched || hasRequestedDownload.current) return;
    hasRequestedDownload.current = true;
    void setDownloadRequested({ message: messageId, isOn: true });
  }, [isAutoFetched, setDownloadRequested, isMissing, messageId]);
  // A file that waits for an unmetered connection gets the same button as one that the user has not asked for.
  return state?.mail?.kind === 'metered' ? { ...state, isWanted: false } : state;
}

export type AttachmentStateProps = AttachmentProps & { readonly state: FileState | undefined };

export function isDownloaded(state: FileState | undefined): boolean {
  return state !== undefined && state.localBytes === state.size;
}

function isWaitingForSource({ isWanted, sources }: FileState): boolean {
  return isWanted && sources === 0;
}

/** The text that explains how a requested file can still arrive while it has no source. */
function useWaitNote({ mail }: FileState): string {
  const isCutOff = useChat(isDisconnectedBrowser);
  const { later, needsConnection, unreachable } = t.delivery.download;
  if (mail?.kind === 'not-uploaded' || mail?.kind === 'gone') return later;
  if (mail?.kind === 'unreachable') return unreachable;
  if (mail?.kind === 'too-large') return t.delivery.tooLarge;
  // The file can come only from a peer, and NAT may keep a browser from connecting even to members who are online.
  return isCutOff ? needsConnection : later;
}

export function SaveButton({ isTabbable, messageId }: AttachmentProps) {
  const { saveFileOf } = useActions();
  // In touch mode the button is only an icon, to leave room for the file name in the message bubble.
  const isIcon = useIsTouch();
  return (
    <button
      type="button"
      className={isIcon ? 'icon-button' : 'button'}
      aria-label={isIcon ? t.files.save : undefined}
      tabIndex={isTabbable ? 0 : -1}
      onClick={() => void saveFileOf(messageId)}
    >
      {isIcon ? <ArrowDownToLine size={18} aria-hidden /> : t.files.save}
    </button>
  );
}

type TransferProps = AttachmentProps & { readonly state: FileState };

/** Download button and progress, in words. */
export function DownloadProgress(props: TransferProps) {
  return (
    <div className="transfer">
      {props.state.isWanted && <DownloadStatus state={props.state} />}
      <DownloadButton {...props} />
    </div>
  );
}

/** A progress ring around the cancel button, in the middle of a picture or video. */
export function DownloadRing({
  isTabbable,
  messageId,
  state: { localBytes, size },
}: TransferProps) {
  const { setDownloadRequested } = useActions();
  const progress = t.files.coming(localBytes, size);
  return (
    <div className="download-ring">
      <svg
        viewBox="0 0 44 44"
        // A progress element can't be drawn as a ring.
        // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
        role="progressbar"
        aria-label={progress}
        aria-valuetext={progress}
        aria-valuenow={Math.floor((100 * localBytes) / size)}
      >
        <circle cx={22} cy={22} r={18} />
        <circle
          cx={22}
          cy={22}
          r={18}
          pathLength={size}
          strokeDasharray={`${localBytes} ${size}`}
        />
      </svg>
      <button
        type="button"
        tabIndex={isTabbable ? 0 : -1}
        aria-label={t.files.stop}
        title={`${t.files.stop} (${progress})`}
        onClick={() => void setDownloadRequested({ message: messageId, isOn: false })}
      >
        <X size={18} aria-hidden />
      </button>
    </div>
  );
}

/** Overlay of a picture that is not downloaded. Without a source it shows at most an icon; the lightbox has the reason. */
export function PictureProgress(props: TransferProps) {
  const { reduced, state } = props;
  const note = useWaitNote(props.state);
  if (!state.isWanted) {
    return (
      <div className="picture-state">
        <DownloadButton {...props} />
      </div>
    );
  }
  if (!isWaitingForSource(state)) return <DownloadRing {...props} />;
  if (reduced !== undefined) return null;
  // The icon is an inline SVG.
  // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
  return <CloudOff className="picture-later transfer-no-source" role="img" aria-label={note} />;
}

/** Explains in the lightbox why a smaller copy is shown instead of the original. */
export function MissingPictureHint(props: TransferProps) {
  const note = useWaitNote(props.state);
  if (!isWaitingForSource(props.state)) return <DownloadProgress {...props} />;
  return <span className="transfer transfer-no-source">{note}</span>;
}

export function DownloadStatus({ state }: { readonly state: FileState }) {
  const { localBytes, size, sources } = state;
  const note = useWaitNote(state);
  if (sources > 0) return <span>{t.files.coming(localBytes, size)}</span>;
  return <span className="transfer-no-source">{note}</span>;
}

/** The upload icon of one album picture. The album has only one delivery tick, which cannot show each picture's upload state. */
export function TileUpload({ isTile, state }: AttachmentStateProps) {
  if (isTile !== true || state?.isUndelivered !== true) return null;
  const { mail } = state;
  if (mail?.kind !== 'uploading' && mail?.kind !== 'refused') return null;
  const note =
    mail.kind === 'uploading' ? describeDelivery(uploadOf(mail.fraction)) : t.delivery.refused;
  return <CloudUpload className="picture-later" aria-label={note} />;
}

export function DownloadButton({
  isTabbable,
  messageId,
  state: { isWanted, size },
}: TransferProps) {
  const { setDownloadRequested } = useActions();
  const common = { type: 'button', tabIndex: isTabbable ? 0 : -1 } as const;
  const change = (): void => void setDownloadRequested({ message: messageId, isOn: !isWanted });
  if (!isWanted) {
    return (
      <Button {...common} onClick={change}>
        <ArrowDownToLine size={16} aria-hidden />
        {t.files.fetch(size)}
      </Button>
    );
  }
  return <IconButton {...common} Icon={X} size={16} label={t.files.stop} onClick={change} />;
}
