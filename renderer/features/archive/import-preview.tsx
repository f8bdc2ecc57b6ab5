/** Preview of a parsed export, which the user confirms before it is sent. Asks if the timestamps are ambiguous. */
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import {
  type Archive,
  ARCHIVE_BYTES_MAX,
  archivedName,
  archiveLines,
} from '../../../shared/archive/archive.ts';
import { archiveFileName } from '../../../shared/files/archive-name.ts';
import type { ImportedChat } from '../../../shared/archive/imported-chat.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useMounted } from '../../hooks/use-mounted.ts';
import { shownPlace } from '../../store/composer/place.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { Field } from '../../ui/field.tsx';
import { ArchivedLine } from './archived-line.tsx';
import { countAttachments, describeRefusal, describeSpan, formatLocal } from './describe.ts';
import { createReaderDeps } from './reader-deps.ts';

const SAMPLES = 3;
const LISTED_LINES_MAX = 3;

export function ImportPreview(props: {
  readonly readings: readonly ImportedChat[];
  readonly chooser: ReactNode;
  readonly onClose: () => void;
}) {
  const { readings } = props;
  const { sendFileAsMessage } = useActions();
  const [place] = useState(useChat(useShallow(shownPlace)));
  const [chosen, setChosen] = useState(readings.length === 1 ? readings[0] : undefined);
  const [title, setTitle] = useState(
    readings[0]?.archive.title || (readings[0]?.archive.source ?? ''),
  );
  const [state, setState] = useState<'asking' | 'packing' | 'too-large'>('asking');
  const mounted = useMounted();
  // The button that chose the file or the chat has unmounted, so the preview takes the focus.
  const start = useRef<HTMLDivElement>(null);
  useEffect(() => start.current?.focus(), []);

  async function share({ archive }: ImportedChat): Promise<void> {
    setState('packing');
    const file = await packArchive({ ...archive, title: archivedName(title) || archive.source });
    if (!mounted.current) return;
    if (file.size > ARCHIVE_BYTES_MAX) return setState('too-large');
    if (place !== null) void sendFileAsMessage(place, file);
    props.onClose();
  }

  return (
    <>
      <div ref={start} className="import-preview" tabIndex={-1}>
        {readings.length > 1 && (
          <ReadingChoice readings={readings} chosen={chosen} onChoose={setChosen} />
        )}
        {chosen !== undefined && <ChatSummary chat={chosen} />}
      </div>
      <Field
        label={t.importing.name}
        hint={t.importing.whoReads}
        value={title}
        onChange={setTitle}
      />
      {state === 'too-large' && <FieldError message={describeRefusal({ kind: state })} />}
      <div className="dialog-actions">
        {props.chooser}
        <Button
          look="primary"
          disabled={chosen === undefined || state !== 'asking'}
          onClick={() => chosen && void share(chosen)}
        >
          {t.importing.share}
        </Button>
      </div>
    </>
  );
}

/** Asks how to interpret ambiguous timestamps. Nothing is preselected, because a wrong default could go unnoticed. */
function ReadingChoice(props: {
  readonly readings: readonly ImportedChat[];
  readonly chosen: ImportedChat | undefined;
  readonly onChoose: (chat: ImportedChat) => void;
}) {
  return (
    <fieldset className="settings-part">
      <legend>{t.importing.whichDates}</legend>
      {props.readings.map((chat) => {
        const { archive, reading } = chat;
        const { guess = null, order = 'day-first' } = reading ?? {};
        let name: string = t.importing.orders[order];
        let span = describeSpan(archive);
        if (guess !== null) {
          name += `; ${t.importing.means[guess.isAfternoon ? 'pm' : 'am'](sanitizeLine(guess.word))}`;
          span += `, ${t.importing.startsAt(formatLocal(archive.messages[0]?.time ?? '', 'time'))}`;
        }
        return (
          <label key={name} className="option">
            <input
              type="radio"
              name="reading"
              checked={props.chosen === chat}
              onChange={() => props.onChoose(chat)}
            />
            <span>
              {span}
              <span className="field-hint">{name}</span>
            </span>
          </label>
        );
      })}
    </fieldset>
  );
}

function ChatSummary({ chat }: { readonly chat: ImportedChat }) {
  const { archive, doubts } = chat;
  const { messages } = archive;
  const { attachments, garbled, people } = useMemo(
    () => ({
      attachments: countAttachments(archive),
      garbled: messages.filter(({ text }) => text.includes('\ufffd')).length,
      people: new Set(messages.map(({ author }) => author).filter((name) => name !== '')).size,
    }),
    [archive, messages],
  );
  const warnings = (['skipped', 'keptAsText', 'outOfOrder', 'unclearName', 'partial'] as const)
    .filter((kind) => doubts[kind].length > 0)
    .map((kind) =>
      t.importing.doubts[kind](
        doubts[kind].length,
        doubts[kind].slice(0, LISTED_LINES_MAX).join(', '),
      ),
    );
  if (garbled > 0) warnings.push(t.importing.garbled(garbled));
  const first = Math.max(
    0,
    messages.findIndex(({ author }) => author !== ''),
  );
  const samples = messages.slice(first, first + SAMPLES);
  return (
    <>
      <div role="status">
        <p className="import-summary">
          {t.importing.found(t.archive.count(messages.length), people, archive.source)}
        </p>
        <p className="archive-facts">{describeSpan(archive)}</p>
      </div>
      <ol className="archived-lines import-samples" aria-label={t.importing.samples}>
        {samples.map((message, at) => (
          <ArchivedLine
            key={first + at}
            index={first + at}
            message={message}
            above={samples[at - 1]}
          />
        ))}
      </ol>
      <p>{`${t.importing.leftOut(attachments)} ${t.importing.alsoLeftOut}`.trim()}</p>
      {warnings.map((warning) => (
        <p key={warning} className="import-warning">
          {warning}
        </p>
      ))}
    </>
  );
}

async function packArchive(archive: Archive): Promise<File> {
  const { pause } = createReaderDeps(new AbortController().signal);
  const parts: Blob[] = [];
  let text = '';
  for (const line of archiveLines(archive)) {
    text += line;
    if (text.length < 250_000) continue;
    parts.push(new Blob([text]));
    text = '';
    await pause();
  }
  return new File([...parts, text], archiveFileName(archive.title), { type: 'text/plain' });
}
