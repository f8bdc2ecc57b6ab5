/** Stands in for the composer of a chat that is blocked or has ended, and of a group that a new one has replaced. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import './direct.css';

export function ClosedNotice() {
  const { openDirectChat, reopenChat, unblock } = useActions();
  const { problem, run } = useCommand();
  const [isAsked, setAsked] = useState(false);
  const card = useChat(({ app }) => selectedGroup(app));
  if (card?.closing === undefined) return null;
  const { closing } = card;
  // A lock-out has its own notice, and a new chat would be closed as well.
  if (card.replacement !== undefined && closing !== 'blocked') return null;
  const name = sanitizeLine(card.name);
  const texts = t.closed;
  const reopen = () =>
    run(
      () => reopenChat({ isOpen: true }),
      () => setAsked(false),
    );
  return (
    <div className="replaced-partner">
      <p role="status">{isAsked ? texts.question : texts.notices[closing](name)}</p>
      {closing === 'blocked' && (
        <Button onClick={() => void run(() => unblock({ who: null }))}>
          {t.direct.unblock(name)}
        </Button>
      )}
      {(closing === 'ended' || closing === 'left') && (
        <Button onClick={() => void openDirectChat({ who: null, name })}>{texts.begin}</Button>
      )}
      {closing === 'succeeded' && (
        <Button
          look={isAsked ? 'alarm' : 'plain'}
          onClick={() => void (isAsked ? reopen() : setAsked(true))}
        >
          {isAsked ? t.direct.replaced.confirm : t.direct.replaced.reopen}
        </Button>
      )}
      {problem !== null && <p role="alert">{problem}</p>}
    </div>
  );
}
