/** Imports another messenger's export: the user chooses the file, picks chats if it holds several, and confirms a preview. */
import { type ReactNode, useCallback, useRef, useState } from 'react';
import { ARCHIVE_BYTES_MAX, ARCHIVE_MESSAGES_MAX } from '../../../shared/archive/archive.ts';
import { readExport } from '../../../shared/archive/read-export.ts';
import type { ReaderDeps } from '../../../shared/archive/streams.ts';
import type { ListedChat } from '../../../shared/archive/imported-chat.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { nameMatches } from '../../../shared/view/search-text.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { FileInput } from '../../ui/file-input.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import { describeRefusal } from './describe.ts';
import { localSource } from './file-sources.ts';
import { ImportPreview } from './import-preview.tsx';
import { SlackImport } from './slack-import.tsx';
import { useTask } from './use-task.ts';

/** How far in the future a message may be dated: the exporting phone may be in another time zone, or its clock ahead. */
const CLOCK_SLACK_MS = 2 * DAY_MS;
const CHATS_SHOWN = 50;

export function ImportDialog(props: {
  readonly file: File | undefined;
  readonly onClose: () => void;
}) {
  const { onClose } = props;
  const [chosen, setChosen] = useState(props.file ? { file: props.file, key: 0 } : null);
  const input = useRef<HTMLInputElement>(null);
  const chooser = (
    <Button look={chosen === null ? 'primary' : 'plain'} onClick={() => input.current?.click()}>
      {chosen === null ? t.importing.choose : t.importing.chooseAnother}
    </Button>
  );
  return (
    <Dialog title={t.importing.title} onClose={onClose}>
      <FileInput
        ref={input}
        aria-label={t.importing.choose}
        onFiles={([file]) => file && setChosen({ file, key: (chosen?.key ?? 0) + 1 })}
      />
      {chosen === null ? (
        <>
          <p>{t.importing.about}</p>
          <ExportSteps />
          <p>{t.importing.limit(ARCHIVE_MESSAGES_MAX, t.files.size(ARCHIVE_BYTES_MAX))}</p>
          <div className="dialog-actions">{chooser}</div>
        </>
      ) : (
        <ChosenFile key={chosen.key} file={chosen.file} chooser={chooser} onClose={onClose} />
      )}
    </Dialog>
  );
}

function ExportSteps() {
  return (
    <dl className="import-steps">
      {t.importing.steps.map(({ messenger, steps }) => (
        <div key={messenger}>
          <dt>{messenger}</dt>
          <dd>{steps}</dd>
        </div>
      ))}
    </dl>
  );
}

function ChosenFile(props: {
  readonly file: File;
  readonly chooser: ReactNode;
  readonly onClose: () => void;
}) {
  const { chooser, file } = props;
  const [chat, setChat] = useState('');
  const task = useTask(
    useCallback(
      (host: ReaderDeps) => {
        const latestDay = new Date(Date.now() + CLOCK_SLACK_MS).toISOString().slice(0, 10);
        return readExport(localSource(file), host, { latestDay, chat });
      },
      [chat, file],
    ),
  );
  const result = task.kind === 'done' ? task.value : null;
  const found = result?.ok === true ? result.value : null;
  if (found?.kind === 'readings') return <ImportPreview {...props} readings={found.readings} />;
  if (found?.kind === 'workspace') return <SlackImport {...props} workspace={found.workspace} />;
  return (
    <>
      {task.kind === 'running' && (
        <ProgressLine words={t.importing.reading(sanitizeLine(file.name))} />
      )}
      {found !== null && <ChatChoice chats={found.chats} onChoose={setChat} />}
      {task.kind === 'failed' && <FieldError message={t.archive.unreadable} />}
      {result?.ok === false && <FieldError message={describeRefusal(result.error)} />}
      {result?.ok === false && <ExportSteps />}
      <div className="dialog-actions">{chooser}</div>
    </>
  );
}

/** Lets the user pick one chat of a whole account's export. The largest chats are listed first. */
function ChatChoice(props: {
  readonly chats: readonly ListedChat[];
  readonly onChoose: (id: string) => void;
}) {
  const [typed, setTyped] = useState('');
  const matching = props.chats.filter(({ title }) => nameMatches(title, typed));
  const shown = matching.toSorted((a, b) => b.messages - a.messages).slice(0, CHATS_SHOWN);
  return (
    <>
      <p role="status">{t.importing.whichChat}</p>
      <div className="archive-tools">
        <input
          type="search"
          className="search-field"
          aria-label={t.importing.findChat}
          placeholder={t.importing.findChat}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
      </div>
      <ul className="import-chats">
        {shown.map(({ id, messages, title }) => (
          <li key={id}>
            <button type="button" onClick={() => props.onChoose(id)}>
              <bdi className="truncate">{sanitizeLine(title) || t.importing.untitled}</bdi>{' '}
              <span className="archive-facts">{t.archive.count(messages)}</span>
            </button>
          </li>
        ))}
      </ul>
      {matching.length > shown.length && (
        <p>{t.importing.moreChats(matching.length - shown.length)}</p>
      )}
    </>
  );
}
