/** Confirmation before forking the group without voters who are permanently gone. */
import { t } from '../../../shared/i18n/texts.ts';
import { lostVoters, offeredTakeover } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

export function ForkDialog({ onClose }: { readonly onClose: () => void }) {
  const { forkGroup } = useActions();
  const names = useChat((state) => t.and(lostVoters(state, Date.now())));
  const isStale = useChat(({ status }) => status?.stale === true && !status.established);
  const takeover = useChat((state) => offeredTakeover(state, Date.now())?.takeover);
  const lacksAdmin = useChat(
    (state) => offeredTakeover(state, Date.now())?.kind === 'admins-silent',
  );
  const isFollowedUnasked =
    useChat(({ status }) => status?.succession !== undefined) && takeover === 'allowed';
  // No reason to fork remains, as when a missing voter has returned while the dialog was open.
  if (takeover === undefined && !isStale) return null;
  const isOldCopy = isStale || (names === '' && !lacksAdmin);
  const { body, title } = lacksAdmin
    ? t.fork.noAdmin
    : { title: t.fork.title(names), body: isFollowedUnasked ? t.fork.byAdmin : t.fork.body };
  return (
    <ConfirmDialog
      title={isOldCopy ? t.fork.oldCopyTitle : title}
      label={t.fork.goOn}
      isDestructive={isOldCopy || !isFollowedUnasked}
      onConfirm={() => forkGroup({ how: 'create' })}
      onClose={onClose}
    >
      <p>{isOldCopy ? t.fork.oldCopyWords : body}</p>
      {takeover === 'makes-admin' && !lacksAdmin && <p>{t.fork.makesAdmin}</p>}
    </ConfirmDialog>
  );
}
