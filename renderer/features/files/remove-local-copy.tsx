/**
 * Removes the local copy of a file. It can be downloaded again from other members; if none has it, the user must
 * confirm first.
 */
import { HardDrive } from 'lucide-react';
import type { MessageId } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';

/** Menu item, shown while any part of the file is stored locally. */
export function RemoveLocalCopyItem(props: {
  readonly messageId: MessageId;
  readonly digest: string;
  readonly onLastCopy: () => void;
}) {
  const { digest, messageId, onLastCopy } = props;
  const { evictFile } = useActions();
  const hasLocalBytes = useChat(({ files }) => (files.get(digest)?.localBytes ?? 0) > 0);
  if (!hasLocalBytes) return null;
  const free = async (): Promise<void> => {
    if (!(await evictFile({ message: messageId, evenIfLastCopy: false }))) onLastCopy();
  };
  return <MenuItem Icon={HardDrive} label={t.files.free} onClick={() => void free()} />;
}

export function LastCopyDialog(props: {
  readonly message: ShownText;
  readonly onClose: () => void;
}) {
  const { message, onClose } = props;
  const { evictFile } = useActions();
  const texts = t.files.last;
  return (
    <ConfirmDialog
      title={texts.title}
      label={texts.remove}
      cancelLabel={texts.keep}
      isDestructive
      onConfirm={() => void evictFile({ message: message.id, evenIfLastCopy: true })}
      onClose={onClose}
    >
      <p>{texts.body}</p>
    </ConfirmDialog>
  );
}
