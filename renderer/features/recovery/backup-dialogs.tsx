/** Shows the dialog of a backup or restore. It is held outside the store, where another dialog would replace it and hide the outcome. */
import { lazy, useEffect, useState } from 'react';
import { useActions, useChat } from '../../store/store-context.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';

const BackupDialog = lazy(async () => ({
  default: (await import('./backup-dialog.tsx')).BackupDialog,
}));
const RestoreDialog = lazy(async () => ({
  default: (await import('./restore-dialog.tsx')).RestoreDialog,
}));

export function BackupDialogs() {
  const { openDialog } = useActions();
  const requested = useChat(({ dialog }) => dialog?.kind);
  const [shown, setShown] = useState<'backup' | 'restore' | 'restore-backup' | null>(null);
  useEffect(() => {
    if (requested !== 'backup' && requested !== 'restore' && requested !== 'restore-backup') return;
    setShown((before) => before ?? requested);
    openDialog(null);
  }, [openDialog, requested]);
  const close = (): void => setShown(null);
  return (
    <OnDemand onClose={close}>
      {shown === 'backup' && <BackupDialog onClose={close} />}
      {shown === 'restore' && <RestoreDialog expected="recovery" onClose={close} />}
      {shown === 'restore-backup' && <RestoreDialog expected="backup" onClose={close} />}
    </OnDemand>
  );
}
