/** Confirmation before attaching many files: a whole folder is easily dropped by accident. */
import { t } from '../../../shared/i18n/texts.ts';
import type { Place } from '../../store/composer/place.ts';
import { useActions } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

export function ManyFilesDialog(props: {
  readonly files: readonly File[];
  readonly to: Place;
  readonly onClose: () => void;
}) {
  const { files, onClose, to } = props;
  const { attachFiles } = useActions();
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  return (
    <ConfirmDialog
      title={t.files.many.title(files.length)}
      label={t.files.many.add}
      onConfirm={() => attachFiles(to, files, true)}
      onClose={onClose}
    >
      <p>{t.files.many.body(bytes)}</p>
    </ConfirmDialog>
  );
}
