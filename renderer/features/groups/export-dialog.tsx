/** Exports the whole conversation as a ZIP file with its files, or as HTML, text or JSON. */
import { useId, useState } from 'react';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import { EXPORT_FORMAT_NAMES, type ExportFormat } from '../../../shared/ipc/export.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ExportProgressDialog, useExportProgress } from './export-progress.tsx';
import './export-dialog.css';
import '../../ui/toggle.css';

export function ExportDialog(props: { readonly group: GroupCard; readonly onClose: () => void }) {
  const { group, onClose } = props;
  const { exportConversation, showExportInFolder } = useActions();
  const { exportsJson, opensFiles } = useCapabilities();
  const [format, setFormat] = useState<ExportFormat>('zip');
  /** Null unless the last export was saved. */
  const [path, setPath] = useState<string | null>(null);
  const { isBusy, problem, run } = useCommand();
  const statusId = useId();
  const progress = useExportProgress(group.ref, isBusy);

  function save(): void {
    setPath(null);
    void run(() => exportConversation({ group: group.ref, format }), setPath);
  }

  if (isBusy || progress !== null)
    return <ExportProgressDialog group={group} progress={progress} />;
  return (
    <Dialog title={t.export.title(sanitizeLine(group.name))} onClose={onClose}>
      <fieldset className="settings-part">
        <legend className="sr-only">{t.export.as}</legend>
        {EXPORT_FORMAT_NAMES.filter((value) => exportsJson || value !== 'json').map((value) => (
          <label key={value} className="option">
            <input
              type="radio"
              name="form"
              checked={format === value}
              onChange={() => setFormat(value)}
            />
            <span>
              {t.export.forms[value].name}
              <span className="field-hint">{t.export.forms[value].hint}</span>
            </span>
          </label>
        ))}
      </fieldset>
      <div id={statusId} role="status">
        {path !== null && <span className="export-path">{t.export.savedAs(path)}</span>}
      </div>
      <FieldError message={problem} />
      <div className="dialog-actions">
        {path !== null && opensFiles ? (
          <Button onClick={() => void showExportInFolder()}>{t.export.showInFolder}</Button>
        ) : (
          <Button onClick={onClose}>{t.common.close}</Button>
        )}
        <Button look="primary" aria-describedby={statusId} onClick={save}>
          {t.export.save}
        </Button>
      </div>
    </Dialog>
  );
}
