/** Restores a backup file: choose it, enter its six words, and restart. */
import { type FormEvent, type ReactNode, useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { BackupProgress } from './backup-progress.tsx';
import './recovery.css';

export function RestoreBackupDialog(props: {
  readonly hasFile: boolean;
  /** The choice of the file. */
  readonly children: ReactNode;
  readonly onClose: () => void;
}) {
  const { onClose } = props;
  const { restartForRestore, restoreBackup } = useActions();
  const hasGroups = useChat(({ app }) => app.groups.length > 0);
  const [words, setWords] = useState('');
  const [restored, setRestored] = useState<readonly string[] | null>(null);
  const { clear, isBusy, problem, run } = useCommand();
  const [field, setField] = useState<HTMLInputElement | null>(null);
  useEffect(() => field?.focus(), [field]);

  function submit(event: FormEvent): void {
    event.preventDefault();
    void run(() => restoreBackup({ words }), setRestored);
  }

  const texts = t.backup.restore;
  if (isBusy) return <BackupProgress title={texts.running} />;
  if (restored !== null) {
    return (
      <ConfirmDialog
        title={texts.ready}
        label={texts.restart}
        cancelLabel={texts.later}
        onConfirm={() => void restartForRestore()}
        onClose={onClose}
      >
        <p className="recovery">{texts.adds(restored.map(sanitizeLine))}</p>
        <WeeklyHint />
      </ConfirmDialog>
    );
  }
  return (
    <Dialog title={texts.title} onClose={onClose}>
      <p>
        {texts.explained} {hasGroups && texts.keeps}
      </p>
      {props.children}
      {!props.hasFile && <p className="field-hint">{texts.orRecovery}</p>}
      {props.hasFile && (
        <form className="dialog-form" onSubmit={submit}>
          <Field
            label={t.recovery.restore.words}
            value={words}
            error={problem}
            inputRef={setField}
            onChange={(typed) => {
              setWords(typed);
              clear();
            }}
          />
          <div className="dialog-actions">
            <Button type="submit" look="primary" disabled={words.trim() === ''}>
              {texts.go}
            </Button>
          </div>
        </form>
      )}
    </Dialog>
  );
}

/** A restore never begins weekly backups: the file’s author knows its passphrase. */
function WeeklyHint() {
  const status = useAsyncValue(useActions().getBackupStatus);
  const { host } = useCapabilities();
  return host === 'desktop' && status?.weekly === null && <p>{t.backup.weekly.notRestored}</p>;
}
