/** Restores from a recovery file: choose it, enter its passphrase, confirm its groups. Nothing is contacted before the last click. */
import { type FormEvent, useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { RECOVERY_FILE_BYTES_MAX, type RecoveryPreview } from '../../../shared/ipc/recovery.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { formatDateTime } from '../../text/dates.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { Field } from '../../ui/field.tsx';
import { FileInput } from '../../ui/file-input.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import './recovery.css';

interface ChosenFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

interface UnlockedFile {
  readonly file: Uint8Array;
  readonly words: string;
  readonly preview: RecoveryPreview;
}

export function RestoreDialog({ onClose }: { readonly onClose: () => void }) {
  const [chosen, setChosen] = useState<ChosenFile | null>(null);
  const [unlocked, setUnlocked] = useState<UnlockedFile | null>(null);
  if (unlocked !== null) return <Confirmation {...unlocked} onClose={onClose} />;
  return (
    <Dialog title={t.recovery.restore.title} onClose={onClose}>
      <FileChoice chosen={chosen} onChoose={setChosen} />
      {chosen !== null && <PassphraseForm file={chosen.bytes} onUnlock={setUnlocked} />}
    </Dialog>
  );
}

function FileChoice(props: {
  readonly chosen: ChosenFile | null;
  readonly onChoose: (chosen: ChosenFile | null) => void;
}) {
  const { chosen, onChoose } = props;
  const { readRecoveryFile } = useActions();
  const input = useRef<HTMLInputElement>(null);
  const { problem, run } = useCommand();

  async function readPicked(picked: File) {
    const start = picked.slice(0, RECOVERY_FILE_BYTES_MAX);
    const bytes = new Uint8Array(await start.arrayBuffer().catch(() => new ArrayBuffer(0)));
    const read = await readRecoveryFile({ file: bytes, words: null });
    onChoose(read.ok ? { name: picked.name, bytes } : null);
    return read;
  }

  return (
    <>
      <div className="recovery-buttons">
        <Button look={chosen === null ? 'primary' : 'plain'} onClick={() => input.current?.click()}>
          {t.recovery.restore.choose}
        </Button>
        <bdi role="status">{chosen?.name}</bdi>
      </div>
      <FileInput ref={input} onFiles={([picked]) => picked && void run(() => readPicked(picked))} />
      <FieldError message={problem} />
    </>
  );
}

function PassphraseForm({
  file,
  onUnlock,
}: {
  readonly file: Uint8Array;
  readonly onUnlock: (unlocked: UnlockedFile) => void;
}) {
  const { readRecoveryFile } = useActions();
  const [words, setWords] = useState('');
  const { clear, problem, run } = useCommand();
  const [field, setField] = useState<HTMLInputElement | null>(null);
  useEffect(() => field?.focus(), [field]);

  function submit(event: FormEvent): void {
    event.preventDefault();
    void run(
      () => readRecoveryFile({ file, words }),
      (preview) => preview && onUnlock({ file, words, preview }),
    );
  }

  return (
    <form className="dialog-form" onSubmit={submit}>
      <Field
        label={t.recovery.restore.words}
        value={words}
        // After an error, repeat the whole passphrase, because on a phone the field shows only part of it.
        hint={problem !== null && words}
        error={problem}
        inputRef={setField}
        onChange={(typed) => {
          setWords(typed);
          clear();
        }}
      />
      <div className="dialog-actions">
        <Button type="submit" look="primary" disabled={words.trim() === ''}>
          {t.recovery.restore.next}
        </Button>
      </div>
    </form>
  );
}

function Confirmation({
  file,
  onClose,
  preview,
  words,
}: UnlockedFile & { readonly onClose: () => void }) {
  const { restoreFromFile } = useActions();
  const { listens } = useCapabilities();
  const [retiresOthers, setRetires] = useState(true);
  const { problem, run } = useCommand();
  const restore = (beginsLocally: boolean): void =>
    void run(() => restoreFromFile({ file, words, retiresOthers, beginsLocally }), onClose);
  const texts = t.recovery.restore;
  const asksWhere = preview.usesInternet && listens;
  return (
    <Dialog title={texts.title} onClose={onClose}>
      <p className="recovery">
        {t.recovery.opens(formatDateTime(preview.madeAt), preview.opens.map(sanitizeLine))}{' '}
        {texts.andNewer}
      </p>
      <ToggleField
        label={texts.retires}
        hint={texts.retiresHint}
        checked={retiresOthers}
        onChange={setRetires}
      />
      <p className="field-hint">
        {texts.needsMember} {preview.usesInternet && texts.internet}
      </p>
      {asksWhere && <p>{texts.saidNoSince}</p>}
      {problem !== null && <p role="alert">{problem}</p>}
      <div className="dialog-actions">
        {asksWhere && <Button onClick={() => restore(true)}>{texts.beginLocally}</Button>}
        <Button look="primary" onClick={() => restore(false)}>
          {texts.go}
        </Button>
      </div>
    </Dialog>
  );
}
