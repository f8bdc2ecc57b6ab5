/** The entry point of everything that reads exports and archives. It is loaded on first use. */
import { useState } from 'react';
import type { DialogState } from '../../store/chat-state.ts';
import { useChat } from '../../store/store-context.tsx';
import { ArchiveDialog } from './archive-dialog.tsx';
import { ImportDialog } from './import-dialog.tsx';

export function ArchiveDialogs(props: {
  readonly dialog: Extract<DialogState, { readonly kind: 'import' | 'archive' }>;
  readonly onClose: () => void;
}) {
  const { dialog, onClose } = props;
  const group = useChat(({ app }) => app.selected);
  const [openedIn] = useState(group);
  if (dialog.kind === 'archive')
    return <ArchiveDialog messageId={dialog.messageId} hit={dialog.hit} onClose={onClose} />;
  // Clicking a notification can select another group, and the file must not be imported into that one.
  const file = group === openedIn ? dialog.file : undefined;
  return <ImportDialog key={group} file={file} onClose={onClose} />;
}
