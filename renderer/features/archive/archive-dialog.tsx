/** Shows the archive that is attached to a message. The importer's name comes from the signed message, never from the file. */
import { Info } from 'lucide-react';
import { useCallback } from 'react';
import { archiveTitleIn } from '../../../shared/files/archive-name.ts';
import { readArchiveFile } from '../../../shared/archive/archive-file.ts';
import type { ReaderDeps } from '../../../shared/archive/streams.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import { useTextMessage } from '../message-text/quote.tsx';
import { ArchiveReader, type OpeningHit } from './archive-reader.tsx';
import { countAttachments, describeRefusal, describeSpan } from './describe.ts';
import { attachedSource } from './file-sources.ts';
import { useTask } from './use-task.ts';

export function ArchiveDialog(props: {
  readonly messageId: MessageId;
  readonly hit: OpeningHit | undefined;
  readonly onClose: () => void;
}) {
  const { messageId, onClose } = props;
  const row = useTextMessage(messageId, ({ file }) => file !== undefined, onClose);
  const file = row?.content.file;
  const importer = useChat(({ status }) => authorName(status, row?.author ?? ''));
  if (file === undefined) return null;
  return (
    <Dialog
      title={t.archive.named(sanitizeLine(archiveTitleIn(file.name) ?? ''))}
      isLarge
      onClose={onClose}
    >
      <Contents messageId={messageId} size={file.size} importer={importer} hit={props.hit} />
    </Dialog>
  );
}

function Contents(props: {
  readonly messageId: MessageId;
  readonly size: number;
  readonly importer: string;
  readonly hit: OpeningHit | undefined;
}) {
  const { importer, messageId, size } = props;
  const { readFilePart, saveFileOf } = useActions();
  const task = useTask(
    useCallback(
      (host: ReaderDeps) => readArchiveFile(attachedSource(readFilePart, messageId, size), host),
      [messageId, readFilePart, size],
    ),
  );
  if (task.kind === 'running') return <ProgressLine words={t.archive.opening} />;
  if (task.kind !== 'done' || !task.value.ok) {
    const refusal = task.kind === 'done' && !task.value.ok ? task.value.error : null;
    return (
      <>
        <FieldError message={refusal === null ? t.archive.unreadable : describeRefusal(refusal)} />
        <div className="dialog-actions">
          <Button onClick={() => void saveFileOf(messageId)}>{t.files.save}</Button>
        </div>
      </>
    );
  }
  const archive = task.value.value;
  const attachments = countAttachments(archive);
  const facts = [t.archive.count(archive.messages.length), describeSpan(archive)];
  if (attachments > 0) facts.push(t.archive.attachments(attachments));
  return (
    <>
      <div className="archive-origin">
        <Info size={16} aria-hidden />
        <div>
          <p>{t.archive.broughtBy(importer, archive.source)}</p>
          <p className="archive-facts">{facts.join(' · ')}</p>
        </div>
      </div>
      <ArchiveReader messages={archive.messages} hit={props.hit} />
    </>
  );
}
