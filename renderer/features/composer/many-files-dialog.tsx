/** Confirmation before attaching many files: a whole folder is easily dropped by accident. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { Dialog } from '../../ui/dialog.tsx';

export function ManyFilesDialog(props: {
  readonly files: readonly File[];
  readonly to: GroupRef;
  readonly onClose: () => void;
}) {
  const { files, onClose, to } = props;
  const { attachFiles } = useActions();
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  return (
    <Dialog title={t.files.many.title(files.length)} onClose={onClose}>
      <p>{t.files.many.words(bytes)}</p>
      <div className="dialog-actions">
        <button type="button" className="button" onClick={onClose}>
          {t.words.cancel}
        </button>
        <button
          type="button"
          className="button button-primary"
          onClick={() => {
            attachFiles(files, to, true);
            onClose();
          }}
        >
          {t.files.many.add}
        </button>
      </div>
    </Dialog>
  );
}
