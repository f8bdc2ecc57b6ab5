/** Confirmation before an admin takes the club server's admin rights. */
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

export function ServerDismissalDialog(props: {
  readonly who: PersonKey;
  readonly onClose: () => void;
}) {
  const { who } = props;
  const { setAdmin } = useActions();
  const name = useChat(({ status }) => authorName(status, who));
  return (
    <ConfirmDialog
      title={t.club.dismissing.title(name)}
      label={t.person.dismiss}
      isDestructive
      onConfirm={() => setAdmin({ who, isAdmin: false })}
      onClose={props.onClose}
    >
      <p>{t.club.dismissing.body}</p>
    </ConfirmDialog>
  );
}
