/** The button on a member's card that opens a direct chat with that member, or unblocks them. */
import { MessageCircle } from 'lucide-react';
import { useId } from 'react';
import { directObstacle } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { isBlockedIn, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import './direct.css';
import type { PeerStatus } from '../../../shared/status/peer.ts';

export function DirectChatButton(props: {
  readonly status: PeerStatus;
  readonly who: PersonKey;
  readonly name: string;
  readonly onClose: () => void;
}) {
  const { name, onClose, status, who } = props;
  const { unblock, openDirectChat } = useActions();
  const { isBusy, problem, run } = useCommand();
  const noteId = useId();
  const isBlocked = useChat(({ app }) => isBlockedIn(selectedGroup(app), who));
  const servesPage = useChat(({ app }) =>
    (app.servedGroups ?? []).some((ref) => ref === app.selected),
  );
  const obstacle = directObstacle(status, who, { ...useCapabilities(), servesPage });
  const isUnreachable = status.direct !== undefined || obstacle === 'gone' || obstacle === 'server';
  if (isUnreachable && !isBlocked) return null;
  // This device cannot start a direct chat. A chat that the other person has started is in the group list.
  if (obstacle !== null && obstacle !== 'gone' && obstacle !== 'server' && !isBlocked)
    return <p className="write-to-unavailable">{t.direct.unavailable[obstacle]}</p>;
  const write = (): Promise<void> => {
    onClose();
    return openDirectChat({ who, name });
  };
  return (
    <div className="write-to">
      <Button
        look={isBlocked ? 'plain' : 'primary'}
        aria-disabled={isBusy}
        aria-describedby={isBlocked ? noteId : undefined}
        onClick={() => void (isBlocked ? run(() => unblock({ who })) : write())}
      >
        <MessageCircle size={16} aria-hidden />
        <span>{isBlocked ? t.direct.unblock(name) : t.direct.write(name)}</span>
      </Button>
      {isBlocked && <p id={noteId}>{t.direct.isBlocked(name)}</p>}
      {problem !== null && <p role="alert">{problem}</p>}
    </div>
  );
}
