/** The part of the settings that makes and restores backup files. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isCommandEnabled } from '../../store/ui-commands.ts';
import { formatDateTime } from '../../text/dates.ts';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { Section } from '../../ui/section.tsx';
import './recovery.css';

export function BackupSection() {
  const { getBackupStatus, run, stopWeeklyBackups } = useActions();
  const canBackUp = useChat((state) => isCommandEnabled(state, 'backup'));
  const canRecover = useChat((state) => isCommandEnabled(state, 'recovery'));
  const status = useAsyncValue(getBackupStatus);
  const [isStopped, setStopped] = useState(false);
  const stop = (): void => void stopWeeklyBackups().then(() => setStopped(true));
  return (
    <Section title={t.backup.title}>
      <p className="field-hint">{t.backup.about}</p>
      {status && (
        <p>
          {status.madeAt === null ? t.backup.never : t.backup.last(formatDateTime(status.madeAt))}
        </p>
      )}
      {status?.weekly && !isStopped && (
        <div className="recovery">
          <p>
            {t.backup.weekly.goesTo(status.weekly.folder)}{' '}
            <Button look="link" onClick={stop}>
              {t.backup.weekly.stop}
            </Button>
          </p>
          <FieldError message={status.weekly.problem} />
        </div>
      )}
      <div className="recovery-buttons">
        {canBackUp && <Button onClick={() => run('backup')}>{t.commands.backup}</Button>}
        <Button onClick={() => run('restore-backup')}>{t.commands['restore-backup']}</Button>
      </div>
      <p className="field-hint">
        {t.backup.orRecovery}{' '}
        {canRecover && (
          <Button look="link" onClick={() => run('recovery')}>
            {t.recovery.make}
          </Button>
        )}
      </p>
    </Section>
  );
}
