/** Exports the whole conversation as HTML, text or JSON. */
import { LoaderCircle } from 'lucide-react';
import { useState } from 'react';
import type { ExportFormat, GroupCard } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/sanitize-line.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useMounted } from '../../hooks/use-mounted.ts';
import { FieldError } from '../../ui/field-error.tsx';
import './export-dialog.css';
import '../../ui/toggle.css';

const FORMS: readonly ExportFormat[] = ['page', 'text', 'json'];

type State =
  | { readonly kind: 'asking' | 'writing' }
  | { readonly kind: 'saved'; readonly path: string }
  | { readonly kind: 'failed'; readonly message: string };

export function ExportDialog(props: { readonly group: GroupCard; readonly onClose: () => void }) {
  const { group, onClose } = props;
  const { exportConversation, showExportInFolder } = useActions();
  const [form, setForm] = useState<ExportFormat>('page');
  const [state, setState] = useState<State>({ kind: 'asking' });
  const mounted = useMounted();
  const isWriting = state.kind === 'writing';

  async function save(): Promise<void> {
    setState({ kind: 'writing' });
    const saved = await exportConversation({ group: group.ref, form });
    if (!mounted.current) return;
    if (!saved.ok) setState({ kind: 'failed', message: saved.error.message });
    else if (saved.value === null) setState({ kind: 'asking' });
    else setState({ kind: 'saved', path: saved.value });
  }

  return (
    <Dialog title={t.export.title(sanitizeLine(group.name))} onClose={onClose}>
      <fieldset className="settings-part" disabled={isWriting}>
        <legend className="sr-only">{t.export.as}</legend>
        {FORMS.map((value) => (
          <label key={value} className="option">
            <input
              type="radio"
              name="form"
              checked={form === value}
              onChange={() => setForm(value)}
            />
            <span>
              {t.export.forms[value].name}
              <span className="field-hint">{t.export.forms[value].hint}</span>
            </span>
          </label>
        ))}
      </fieldset>
      <div role="status">
        {isWriting && t.export.writing}
        {state.kind === 'saved' && (
          <span className="export-path">{t.export.savedAs(state.path)}</span>
        )}
      </div>
      {state.kind === 'failed' && <FieldError message={state.message} />}
      <div className="dialog-actions">
        {state.kind === 'saved' ? (
          <Button onClick={() => void showExportInFolder()}>{t.export.showInFolder}</Button>
        ) : (
          <Button onClick={onClose}>{t.common.close}</Button>
        )}
        <Button look="primary" disabled={isWriting} onClick={() => void save()}>
          {isWriting && <LoaderCircle className="spinner" size={16} aria-hidden />}
          {t.export.save}
        </Button>
      </div>
    </Dialog>
  );
}
