/** Restores from a recovery file: choose it, enter its passphrase, confirm its groups. Nothing is contacted before the last click. */
import { type FormEvent, type ReactNode, useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { RecoveryPreview } from '../../../shared/ipc/recovery.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { formatDateTime } from '../../text/dates.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import './recovery.css';

interface UnlockedFile {
  readonly file: Uint8Array;
  readonly words: string;
  readonly preview: RecoveryPreview;
}

export function RestoreRecoveryDialog(props: {
  /** Null until one is chosen. */
  readonly file: Uint8Array | null;
  /** The choice of the file. */
  readonly children: ReactNode;
  readonly onClose: () => void;
}) {
  const { file, onClose } = props;
  const [unlocked, setUnlocked] = useState<UnlockedFile | null>(null);
  if (unlocked !== null) return <Confirmation {...unlocked} onClose={onClose} />;
  return (
    <Dialog title={t.recovery.restore.title} onClose={onClose}>
      {props.children}
      {file !== null && <PassphraseForm file={file} onUnlock={setUnlocked} />}
    </Dialog>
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
