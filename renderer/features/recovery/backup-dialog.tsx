/** Makes a backup file: shows its six words, and saves it. */
import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { SavedBackup } from '../../../shared/ipc/recovery.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { BackupProgress } from './backup-progress.tsx';
import { RecoveryWords } from './recovery-words.tsx';

export function BackupDialog({ onClose }: { readonly onClose: () => void }) {
  const { createBackupWords, saveBackup, startWeeklyBackups } = useActions();
  const [words, setWords] = useState<readonly string[] | null>(null);
  const [isNoted, setNoted] = useState(false);
  const [hasFiles, setHasFiles] = useState(true);
  const [isWeekly, setWeekly] = useState(false);
  const { host } = useCapabilities();
  const [saved, setSaved] = useState<SavedBackup | null>(null);
  const { isBusy, problem, run } = useCommand();
  useEffect(() => void createBackupWords().then(setWords), [createBackupWords]);
  if (words === null) return null;
  if (isBusy) return <BackupProgress title={t.backup.saving} />;
  const request = isWeekly ? startWeeklyBackups : saveBackup;
  const save = (): void =>
    void run(() => request({ words: words.join(' '), omitsFiles: !hasFiles }), setSaved);
  const leftOut = saved?.leftOut.map(sanitizeLine) ?? [];
  const texts = t.recovery.words;
  return (
    <Dialog title={saved === null ? t.backup.title : t.backup.saved} onClose={onClose}>
      <p>
        {t.backup.about} {texts.explained}
      </p>
      <RecoveryWords words={words} />
      {saved === null ? (
        <>
          <ToggleField label={texts.noted} checked={isNoted} onChange={setNoted} />
          <ToggleField label={t.backup.withFiles} checked={hasFiles} onChange={setHasFiles} />
          {host === 'desktop' && (
            <ToggleField
              label={t.backup.weekly.offer}
              hint={t.backup.weekly.hint}
              checked={isWeekly}
              onChange={setWeekly}
            />
          )}
        </>
      ) : (
        <p className="recovery">{saved.path}</p>
      )}
      <p className="field-hint">{t.backup.where}</p>
      <FieldError message={leftOut.length > 0 ? t.backup.leftOut(leftOut) : problem} />
      <div className="dialog-actions">
        <Button look="primary" disabled={!isNoted} onClick={saved === null ? save : onClose}>
          {saved === null ? texts.save : texts.done}
        </Button>
      </div>
    </Dialog>
  );
}
