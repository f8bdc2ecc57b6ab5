/** Confirmation before deleting messages, which is irreversible and applies to all members. */
import { t } from '../../../shared/i18n/texts.ts';
import { isDeletable } from '../../store/conversation/references.ts';
import { isText, type ShownMessage } from '../../store/conversation/rows.ts';
import { isSelfPerson } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

export function DeletionDialog(props: {
  /** Texts that the user may not delete are skipped. Only an admin is offered to delete a hidden message. */
  readonly messages: readonly ShownMessage[];
  readonly onDelete?: () => void;
  readonly onClose: () => void;
}) {
  const { messages, onClose, onDelete } = props;
  const { deleteMessage } = useActions();
  const status = useChat((state) => state.status);
  const deletable = messages.filter((message) => !isText(message) || isDeletable(status, message));
  const others = messages.length - deletable.length;
  return (
    <ConfirmDialog
      title={t.deletion.title(deletable.length, messages.length)}
      label={t.deletion.delete}
      cancelLabel={t.deletion.keep}
      isDestructive
      onConfirm={() => {
        for (const { id } of deletable) void deleteMessage({ message: id });
        onDelete?.();
      }}
      onClose={onClose}
    >
      <p>{t.deletion.body(deletable.length)}</p>
      {deletable.some(({ author }) => !isSelfPerson(status, author)) && <p>{t.deletion.asAdmin}</p>}
      {others > 0 && <p>{t.deletion.others(others)}</p>}
    </ConfirmDialog>
  );
}
