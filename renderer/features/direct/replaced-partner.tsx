/** Stands in for the composer of a direct chat whose other person an admin has locked out or replaced, and warns in one that is open again. */
import { useState } from 'react';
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
  const [askedIn, setAskedIn] = useState('');
  const card = useChat(({ app }) => {
    const selected = selectedGroup(app);
    return selected?.replacement || selected?.isOpenDespiteLockOut ? selected : null;
  });
  const texts = t.direct.replaced;
  const setOpen = (isOpen: boolean): void =>
    void run(
      () => reopenChat({ isOpen }),
      () => setAskedIn(''),
    );
  if (card === null) return null;
  if (card.replacement === undefined)
    return (
      <p className="reopened-chat" role="status">
        {texts.risk}{' '}
        <Button look="link" onClick={() => setOpen(false)}>
          {texts.closeAgain}
        </Button>
      </p>
    );
  const isAsked = askedIn === card.ref;
  const { admin, group, isLockOut, isOwn, who } = card.replacement;
  const name = sanitizeLine(card.name);
  const question = isOwn ? texts.ownQuestion(name) : texts.question(name);
  const reason = isOwn ? 'own' : isLockOut ? 'lockedOut' : 'body';
  return (
    <div className="replaced-partner">
      <p role="status">{isAsked ? question : texts[reason](sanitizeLine(admin), name)}</p>
      {isLockOut ? (
        card.phase === 'open' && (
          <Button
            look={isAsked ? 'alarm' : 'plain'}
            onClick={() => (isAsked ? setOpen(true) : setAskedIn(card.ref))}
          >
            {isAsked ? texts.confirm : texts.reopen}
          </Button>
        )
      ) : (
        <Button look="primary" onClick={() => void openDirectChat({ group, who, name })}>
          {t.direct.replaced.write}
        </Button>
      )}
      {problem !== null && <p role="alert">{problem}</p>}
    </div>
  );
}
