/** Confirmation before an admin hides another member's message. Explains the limits of hiding. */
import { FEATURE } from '../../../shared/features.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { namesWithOlderApps } from '../../store/group-info.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

export function HidingDialog(props: { readonly message: ShownText; readonly onClose: () => void }) {
  const { message, onClose } = props;
  const { hideMessage } = useActions();
  const status = useChat((state) => state.status);
  const older = namesWithOlderApps(status, FEATURE.hidings);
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
      {older.length > 0 && <p className="dialog-note">{texts.older(older)}</p>}
    </ConfirmDialog>
  );
}
