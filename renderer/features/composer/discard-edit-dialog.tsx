/** Confirmation before a reply or another edit replaces an edit that has changes. */
import { t } from '../../../shared/i18n/texts.ts';
import type { DraftTarget } from '../../../shared/ipc/contract.ts';
import { useActions } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

export function DiscardEditDialog(props: {
  readonly next: DraftTarget;
  readonly onClose: () => void;
}) {
  const { setDraftTarget } = useActions();
  const texts = t.composer.discardEdit;
  return (
    <ConfirmDialog
      title={texts.title}
      label={texts.discard}
      cancelLabel={texts.keep}
      isDestructive
      onConfirm={() => {
        setDraftTarget(null);
        setDraftTarget(props.next);
      }}
      onClose={props.onClose}
    >
      <p>{texts.words}</p>
    </ConfirmDialog>
  );
}
