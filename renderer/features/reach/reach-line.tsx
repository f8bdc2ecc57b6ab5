/** Says where the group works, with the yes for an admin who has yet to give it. */
import { t } from '../../../shared/i18n/texts.ts';
import { adminNames } from '../../store/alone.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import './reach.css';
import { mayChooseReach, type useReachCommand } from './use-reach.ts';
import { reachOf } from '../../store/reach.ts';

export function ReachLine({ command }: { readonly command: ReturnType<typeof useReachCommand> }) {
  const status = useChat((state) => state.status);
  const mayChoose = useChat(mayChooseReach);
  const { allowPublicServers } = useActions();
  if (status === null) return null;
  const { choose, isBusy, problem } = command;
  const reach = reachOf(status);
  // A group that has only the DHT works from anywhere, but not while its members are apart in time.
  const isOpen = status.reach?.isAnywhere !== true && status.mailbox === undefined;
  const asksAdmin = reach === 'local' && !mayChoose && status.direct === undefined;
  return (
    <div className="reach-line">
      <p role="status">
        <strong>{t.reach.standing[isOpen && reach === 'anywhere' ? 'together' : reach]}</strong>{' '}
        {asksAdmin && t.reach.askAdmin(adminNames(status))}
        {!isBusy && status.reach?.lacksMailbox === true && t.reach.lacksMailbox}
      </p>
      {reach === 'unanswered' && (
        <>
          <Button onClick={() => void allowPublicServers()}>{t.reach.consent.yes}</Button>
          <p className="field-hint">{t.reach.consent.question}</p>
        </>
      )}
      {mayChoose && (isOpen || isBusy) && (
        <Button aria-disabled={isBusy} onClick={() => choose(true)}>
          {isBusy ? t.reach.preparing : t.reach.yes}
        </Button>
      )}
      {isOpen && mayChoose && <p className="field-hint">{t.reach.yesReveals}</p>}
      {problem !== null && <p role="alert">{problem}</p>}
    </div>
  );
}
