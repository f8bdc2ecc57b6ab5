/** The card of an archive attached to a message. It is loaded at startup, so it must not import the archive parsers. */
import { Archive } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import {
  type AttachmentStateProps,
  DownloadButton,
  DownloadStatus,
  isDownloaded,
} from '../files/transfer.tsx';

export function ArchiveCard(props: AttachmentStateProps & { readonly title: string }) {
  const { file, isTabbable, messageId, state, title } = props;
  const { openDialog } = useActions();
  return (
    <div className="file" role="group" aria-label={t.archive.named(title)}>
      <Archive className="file-icon" size={20} aria-hidden />
      <div className="file-words">
        <bdi className="file-name" title={title}>
          {title}
        </bdi>
        <span className="file-size">
          {state?.isWanted === true ? (
            <DownloadStatus state={state} />
          ) : (
            `${t.archive.kind} · ${t.files.size(file.size)}`
          )}
        </span>
      </div>
      {isDownloaded(state) && (
        <Button
          tabIndex={isTabbable ? 0 : -1}
          onClick={() => openDialog({ kind: 'archive', messageId })}
        >
          {t.archive.read}
        </Button>
      )}
      {state !== undefined && !isDownloaded(state) && <DownloadButton {...props} state={state} />}
      <span className="file-note">{t.archive.unsigned}</span>
    </div>
  );
}
