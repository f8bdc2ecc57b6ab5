/** A file as one line: name, kind, size and actions. */
import { File, Film, Music } from 'lucide-react';
import { canBeOpened } from '../../../shared/files/names.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useActions } from '../../store/store-context.tsx';
import { FileName } from './file-parts.tsx';
import {
  type AttachmentStateProps,
  DownloadButton,
  DownloadStatus,
  isDownloaded,
  SaveButton,
} from './transfer.tsx';
import { useDragOut } from './use-drag-out.ts';
import { useFileKind } from './use-file-kind.ts';

const ICONS = { file: File, picture: File, sound: Music, video: Film };

/** `note` says why the file is not shown inline. */
export function FileLine(props: AttachmentStateProps & { readonly note?: string }) {
  const { file, isTabbable, messageId, note, state } = props;
  const { openFileOf } = useActions();
  const { opensFiles } = useCapabilities();
  const dragOut = useDragOut(props);
  const kind = useFileKind(file.name);
  const Icon = kind?.Icon ?? ICONS[file.media];
  const size = (kind === null ? '' : `${kind.word} · `) + t.files.size(file.size);
  return (
    <div
      className="file"
      role="group"
      aria-label={t.files.named(t.files.media[file.media], file.name)}
      {...dragOut}
    >
      {opensFiles && isDownloaded(state) && canBeOpened(file.name) && (
        <button
          type="button"
          className="file-open"
          tabIndex={isTabbable ? 0 : -1}
          aria-label={t.files.openNamed(file.name)}
          title={t.files.openIt}
          onClick={() => void openFileOf(messageId)}
        />
      )}
      <Icon className="file-icon" size={20} aria-hidden />
      <div className="file-words">
        <FileName name={file.name} />
        <span className="file-size">
          {state?.isWanted === true ? <DownloadStatus state={state} /> : size}
        </span>
      </div>
      {isDownloaded(state) && <SaveButton {...props} />}
      {state !== undefined && !isDownloaded(state) && <DownloadButton {...props} state={state} />}
      {note !== undefined && <span className="file-note">{note}</span>}
    </div>
  );
}
