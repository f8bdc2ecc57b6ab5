/** Ends the row that says that the group works from anywhere: what that reveals, and the way out. */
import { t } from '../../../shared/i18n/texts.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { reachOf } from '../../store/reach.ts';
import { hasClubRelay } from '../mailbox/use-mailbox.ts';
import './reach.css';

export function StayOutLink() {
  const { openDialog, setStaysOut } = useActions();
  const { listens } = useCapabilities();
  const reach = useChat(({ status }) =>
    status?.reach?.isAnywhere && canSendToGroup(status) ? reachOf(status) : 'local',
  );
  const isClub = useChat(hasClubRelay);
  if (reach === 'local' || reach === 'unanswered') return null;
  const isOut = reach === 'out';
  return (
    <>
      {' '}
      {!isOut && `${isClub ? t.mailbox.club.sees : t.reach.reveals} `}
      {listens && (
        <Button
          look="link"
          onClick={() =>
            isOut ? openDialog({ kind: 'reach' }) : void setStaysOut({ isOut: true })
          }
        >
          {isOut ? t.reach.short.out : t.reach.stayOut}
        </Button>
      )}
    </>
  );
}
