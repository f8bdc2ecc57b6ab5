/** Confirmation before forking the group without voters who are permanently gone. */
import { t } from '../../../shared/i18n/texts.ts';
import { lostVoters } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { needsRetiredVote } from '../recovery/lost-vote.tsx';

export function ForkDialog({ onClose }: { readonly onClose: () => void }) {
  const { forkGroup } = useActions();
  const names = useChat((state) => t.and(lostVoters(state, Date.now())));
  const isStale = useChat(({ status }) => status?.stale === true && !status.established);
  const isRetired = useChat(needsRetiredVote);
  // No reason to fork remains, as when a missing voter has returned while the dialog was open.
  if (names === '' && !isStale && !isRetired) return null;
  const body = isRetired ? t.recovery.lostVote.body : t.fork.body;
  const title = isRetired ? t.recovery.lostVote.title : t.fork.title(names);
  return (
    <ConfirmDialog
      title={isStale ? t.fork.oldCopyTitle : title}
      label={t.fork.goOn}
      isDestructive
      onConfirm={() => forkGroup({ how: 'create' })}
      onClose={onClose}
    >
      <p>{isStale ? t.fork.oldCopyWords : body}</p>
    </ConfirmDialog>
  );
}
