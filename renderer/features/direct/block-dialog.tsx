/** Confirmation before a block, since it closes a chat for good. */
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { authorName, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

export function BlockDialog(props: {
  readonly who: PersonKey | null;
  readonly onClose: () => void;
}) {
  const { onClose, who } = props;
  const { block } = useActions();
  const name = useChat(({ app, status }) =>
    who === null ? sanitizeLine(selectedGroup(app)?.name ?? '') : authorName(status, who),
  );
  const texts = t.direct.blocking;
  return (
    <ConfirmDialog
      title={texts.title(name)}
      label={t.direct.block}
      isDestructive
      onConfirm={() => block({ who })}
      onClose={onClose}
    >
      <p>{texts.chat(name)}</p>
      <p>{texts.groups(name)}</p>
    </ConfirmDialog>
  );
}
