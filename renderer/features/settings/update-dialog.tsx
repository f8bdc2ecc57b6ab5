/** Update notice below the group list, and the dialog with the release notes. */
import type { AvailableUpdate } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import './update-dialog.css';

export function UpdateLine() {
  const { openDialog } = useActions();
  const update = useChat((state) => state.app.update);
  if (update === null) return null;
  return (
    <button type="button" className="update-line" onClick={() => openDialog({ kind: 'update' })}>
      {t.update.line(update.version)}
    </button>
  );
}

export function UpdateDialog({
  onClose,
  update,
}: {
  readonly update: AvailableUpdate;
  readonly onClose: () => void;
}) {
  const { installUpdate } = useActions();
  const { isReady, news, version } = update;
  return (
    <ConfirmDialog
      title={t.update.title(version)}
      label={isReady ? t.update.restart : t.update.open}
      cancelLabel={t.update.later}
      onConfirm={() => void installUpdate({})}
      onClose={onClose}
    >
      {news.length > 0 && (
        <ul className="update-news">
          {news.map((point) => (
            <li key={point}>{point}</li>
          ))}
        </ul>
      )}
      <p>{isReady ? t.update.ready : t.update.elsewhere}</p>
    </ConfirmDialog>
  );
}
