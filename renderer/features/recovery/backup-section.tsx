/** The part of the settings that makes and restores backup files. */
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isCommandEnabled } from '../../store/ui-commands.ts';
import { Button } from '../../ui/button.tsx';
import './recovery.css';

export function BackupSection() {
  const { run } = useActions();
  const canBackUp = useChat((state) => isCommandEnabled(state, 'backup'));
  return (
    <fieldset className="settings-part">
      <legend className="section-title">{t.backup.title}</legend>
      <p className="field-hint">{t.backup.about}</p>
      <div className="recovery-buttons">
        {canBackUp && <Button onClick={() => run('backup')}>{t.commands.backup}</Button>}
        <Button onClick={() => run('restore-backup')}>{t.commands['restore-backup']}</Button>
      </div>
    </fieldset>
  );
}
