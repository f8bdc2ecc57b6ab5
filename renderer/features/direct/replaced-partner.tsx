/** Stands in for the composer of a direct chat whose other person an admin has locked out or replaced. */
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import './direct.css';

export function ReplacedPartner() {
  const { openDirectChat, reopenChat } = useActions();
  const { problem, run } = useCommand();
  const card = useChat(({ app }) => {
    const selected = selectedGroup(app);
    return selected?.replacement === undefined ? null : selected;
  });
  if (card?.replacement === undefined) return null;
  const { admin, group, isLockOut, who } = card.replacement;
  const name = sanitizeLine(card.name);
  return (
    <div className="replaced-partner">
      <p role="status">
        {t.direct.replaced[isLockOut ? 'lockedOut' : 'body'](sanitizeLine(admin), name)}
      </p>
      {isLockOut ? (
        card.phase === 'open' && (
          <Button onClick={() => void run(() => reopenChat({}))}>{t.direct.replaced.reopen}</Button>
        )
      ) : (
        <Button look="primary" onClick={() => void run(() => openDirectChat({ group, who }))}>
          {t.direct.replaced.write}
        </Button>
      )}
      {problem !== null && <p role="alert">{problem}</p>}
    </div>
  );
}
