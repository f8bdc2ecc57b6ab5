/** Asks for a backup or a recovery file, and goes on as the file requires, whichever of the two the user has asked to restore. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { RestoreFile } from '../../../shared/ipc/recovery.ts';
import { ok } from '../../../shared/util/result.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { RestoreBackupDialog } from './restore-backup-dialog.tsx';
import { RestoreRecoveryDialog } from './restore-recovery-dialog.tsx';
import './recovery.css';

export function RestoreDialog(props: {
  readonly expected: RestoreFile['kind'];
  readonly onClose: () => void;
}) {
  const { onClose } = props;
  const { chooseRestoreFile, readRecoveryFile } = useActions();
  const [file, setFile] = useState<RestoreFile | null>(null);
  const { problem, run } = useCommand();

  async function choose() {
    const chosen = await chooseRestoreFile();
    if (chosen === null) return ok(null);
    const read =
      chosen.kind === 'backup'
        ? ok(null)
        : await readRecoveryFile({ file: chosen.bytes, words: null });
    setFile(read.ok ? chosen : null);
    return read;
  }

  const choice = (
    <>
      <div className="recovery-buttons">
        <Button look={file === null ? 'primary' : 'plain'} onClick={() => void run(choose)}>
          {t.recovery.restore.choose}
        </Button>
        <bdi role="status">{file?.name}</bdi>
      </div>
      <FieldError message={problem} />
    </>
  );
  return (file?.kind ?? props.expected) === 'backup' ? (
    <RestoreBackupDialog hasFile={file !== null} onClose={onClose}>
      {choice}
    </RestoreBackupDialog>
  ) : (
    <RestoreRecoveryDialog file={file?.kind === 'recovery' ? file.bytes : null} onClose={onClose}>
      {choice}
    </RestoreRecoveryDialog>
  );
}
