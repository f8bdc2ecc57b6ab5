/** Confirmation before a reply or another edit replaces an edit that has changes. */
import { t } from '../../../shared/i18n/texts.ts';
import type { DraftTarget } from '../../../shared/ipc/contract.ts';
import type { Place } from '../../store/composer/place.ts';
import { useActions } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

export function DiscardEditDialog(props: {
  readonly place: Place;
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
        setDraftTarget(props.place, null);
        setDraftTarget(props.place, props.next);
      }}
      onClose={props.onClose}
    >
      <p>{texts.words}</p>
    </ConfirmDialog>
  );
}
