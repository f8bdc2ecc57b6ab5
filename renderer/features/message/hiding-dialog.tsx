/** Confirmation before an admin hides another member's message. Explains the limits of hiding. */
import { t } from '../../../shared/i18n/texts.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

export function HidingDialog(props: { readonly message: ShownText; readonly onClose: () => void }) {
  const { message, onClose } = props;
  const { hideMessage } = useActions();
  const status = useChat((state) => state.status);
  const texts = t.hiding;

  return (
    <ConfirmDialog
      title={texts.title}
      label={texts.hide}
      isDestructive
      onConfirm={() => hideMessage({ message: message.id, isHidden: true })}
      onClose={onClose}
    >
      <p>{texts.body}</p>
      <p>{texts.stays(authorName(status, message.author))}</p>
    </ConfirmDialog>
  );
}
