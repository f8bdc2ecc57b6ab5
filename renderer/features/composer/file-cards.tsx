/** Cards for the draft's attachments, above the composer's input. Each attachment can be removed. */
import { File as FileIcon, Files, X } from 'lucide-react';
import { useShallow } from 'zustand/react/shallow';
import { withoutSpoilerMarks } from '../../../shared/markup/spoilers.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { isOpaqueWebp } from '../../../shared/files/webp.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { usesMailbox } from '../../../shared/mailbox/availability.ts';
import { MAILED_FILE_BYTES_MAX } from '../../../shared/record/file-servers.ts';
import { MANY_ATTACHMENTS, type DraftAttachment } from '../../store/files/draft-attachments.ts';
import { belongsTo, type Place } from '../../store/composer/place.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { thumbnailDataUrl, FileName } from '../files/file-parts.tsx';
import { useFileKind } from '../files/use-file-kind.ts';
import { DraftAudio } from '../media/audio-player.tsx';
import './file-cards.css';

/** The unsent attachments of a draft. */
export function useDraftAttachments(place: Place): readonly DraftAttachment[] {
  return useChat(
    useShallow((state) => state.draftAttachments.filter((file) => belongsTo(state, file, place))),
  );
}

interface DraftFilesProps {
  readonly place: Place;
  readonly files: readonly DraftAttachment[];
}

export function FileCards({ files, place }: DraftFilesProps) {
  const waiting = files.filter(({ sending }) => sending === null);
  const outgoing = files.filter(({ sending }) => sending !== null);
  return (
    <>
      {outgoing.length > 0 && <SendingFiles files={outgoing} />}
      {waiting.length > 0 && (
        <>
          <CardList files={waiting} />
          <LocationHint place={place} files={waiting} />
          {waiting.some(({ file }) => file.size > MAILED_FILE_BYTES_MAX) && <TooLargeNote />}
        </>
      )}
    </>
  );
}

function CardList({ files }: { readonly files: readonly DraftAttachment[] }) {
  return (
    <ul className="file-cards" aria-label={t.files.toSend}>
      {files.length > MANY_ATTACHMENTS ? (
        <SummaryCard files={files} />
      ) : (
        files.map((file) => <FileCard key={file.id} attachment={file} />)
      )}
    </ul>
  );
}

/** The files that are being uploaded, with their caption, so that they look neither like a draft nor lost. */
function SendingFiles({ files }: { readonly files: readonly DraftAttachment[] }) {
  const captions = new Set(files.flatMap(({ sending }) => sending?.text || []));
  return (
    <section className="file-sending" aria-label={t.delivery.sending}>
      <CardList files={files} />
      {[...captions].map((text) => (
        <p key={text} className="file-caption truncate" dir="auto">
          {withoutSpoilerMarks(text)}
        </p>
      ))}
      <p className="file-size" role="status">
        {t.delivery.sending}
      </p>
    </section>
  );
}

/** Says whether the files carry location metadata, and offers to send photos with it. */
function LocationHint({ files, place }: DraftFilesProps) {
  const { setSendUnchanged } = useActions();
  const hasPictures = files.some(({ fileMetadata }) => fileMetadata?.media === 'picture');
  const strippedFiles = files.filter(
    ({ fileMetadata }) =>
      fileMetadata?.media === 'picture' || fileMetadata?.metadata === 'stripped',
  );
  const isUnchanged = strippedFiles.some((file) => file.isUnchanged);
  const [firstWithMetadata, ...othersWithMetadata] = files.filter(
    ({ fileMetadata }) => fileMetadata?.metadata === 'kept',
  );
  return (
    <div className="file-place">
      {strippedFiles.length > 0 && (
        <label>
          <input
            type="checkbox"
            checked={isUnchanged}
            onChange={({ target }) => setSendUnchanged(place, target.checked)}
          />
          {hasPictures ? t.files.unchanged : t.files.allUnchanged}
        </label>
      )}
      {isUnchanged && <span>{t.files.tellsPlace}</span>}
      {firstWithMetadata !== undefined && (
        <span role="alert">
          {t.files.keepsPlace(sanitizeLine(firstWithMetadata.file.name), othersWithMetadata.length)}
        </span>
      )}
    </div>
  );
}

/** Says that a file is too large for the mailbox. Hidden if the group has no mailbox, since every file then needs a live connection. */
function TooLargeNote() {
  if (!useChat(({ status }) => usesMailbox(status))) return null;
  return (
    <p className="file-place" role="status">
      {t.delivery.tooLarge}
    </p>
  );
}

/** A single summary card for many files. */
function SummaryCard({ files }: { readonly files: readonly DraftAttachment[] }) {
  const { detachFile } = useActions();
  const bytes = files.reduce((sum, { file }) => sum + file.size, 0);
  const isSending = files.some(({ sending }) => sending !== null);
  const lost = files.find(({ isLost }) => isLost);
  return (
    <li className="file-card" data-lost={lost !== undefined}>
      <Files size={20} aria-hidden />
      <span className="file-words">
        <span className="file-name">{t.files.many.count(files.length)}</span>
        <span className="file-size">
          {lost === undefined ? t.files.size(bytes) : t.files.lost(sanitizeLine(lost.file.name))}
        </span>
      </span>
      {isSending && <progress aria-label={t.files.many.count(files.length)} />}
      <IconButton
        Icon={X}
        size={14}
        label={t.files.many.takeOff}
        onClick={() => {
          for (const { id } of files) detachFile(id);
        }}
      />
    </li>
  );
}

function FileCard({ attachment }: { readonly attachment: DraftAttachment }) {
  const { fileMetadata, file, id, isLost, sending, uploadedBytes } = attachment;
  const { detachFile } = useActions();
  return (
    <li
      className="file-card"
      data-media={isLost ? undefined : fileMetadata?.media}
      data-lost={isLost}
      title={isLost ? t.files.unreadable(sanitizeLine(file.name)) : file.name}
    >
      <CardBody {...attachment} />
      {sending !== null && (
        <progress
          aria-label={t.files.sending(file.name)}
          max={Math.max(1, file.size)}
          // Indeterminate while the file is prepared, or waits for its turn.
          value={uploadedBytes === 0 ? undefined : uploadedBytes}
        />
      )}
      <IconButton
        Icon={X}
        size={14}
        label={t.files.takeOff(file.name)}
        title={t.files.takeOff(sanitizeLine(file.name))}
        onClick={() => detachFile(id)}
      />
    </li>
  );
}

function CardBody({ fileMetadata, file, isLost }: DraftAttachment) {
  const Icon = useFileKind(file.name)?.Icon ?? FileIcon;
  const metadata = isLost ? null : fileMetadata;
  if (metadata?.media === 'sound') return <DraftAudio metadata={metadata} file={file} />;
  if (metadata !== null && metadata.thumbnail.length > 0) {
    const { media, thumbnail } = metadata;
    const alt = t.files.named(t.files.media[media], file.name);
    return (
      <img src={thumbnailDataUrl(thumbnail)} data-opaque={isOpaqueWebp(thumbnail)} alt={alt} />
    );
  }
  return (
    <>
      <Icon size={20} aria-hidden />
      <span className="file-words">
        <FileName name={file.name} />
        <span className="file-size">{isLost ? t.files.isLost : t.files.size(file.size)}</span>
      </span>
    </>
  );
}
