/** The card of an archive attached to a message. It is loaded at startup, so it must not import the archive parsers. */
import { Archive } from 'lucide-react';
import { useCallback } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import {
  type AttachmentStateProps,
  DownloadButton,
  DownloadStatus,
  isDownloaded,
} from '../files/transfer.tsx';

const NO_BREAK_SPACE = '\u00a0';

export function ArchiveCard(props: AttachmentStateProps & { readonly title: string }) {
  const { file, isTabbable, messageId, state, title } = props;
  const { openDialog, readFilePart } = useActions();
  const isHere = isDownloaded(state);
  const facts = useAsyncValue(
    useCallback(async () => {
      if (!isHere) return null;
      // Offline, the page may fail to load the reader. The card then shows the file's size.
      const reader = await import('./card-facts.ts').catch(() => null);
      return reader?.readCardFacts(readFilePart, messageId, file.size);
    }, [file.size, isHere, messageId, readFilePart]),
  );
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
            `${t.archive.kind} · ${facts?.count ?? t.files.size(file.size)}`
          )}
        </span>
      </div>
      {isHere && (
        <Button
          tabIndex={isTabbable ? 0 : -1}
          onClick={() => openDialog({ kind: 'archive', messageId })}
        >
          {t.archive.read}
        </Button>
      )}
      {state !== undefined && !isHere && <DownloadButton {...props} state={state} />}
      {/* The line is kept free while the dates are read, so that the card does not grow. */}
      {isHere && <span className="file-note">{facts?.span ?? NO_BREAK_SPACE}</span>}
      <span className="file-note">{t.archive.unsigned}</span>
    </div>
  );
}
