/**
 * Offers the club servers of the user's other groups for this group's mailbox. The app never picks one itself, because invitations lead
 * there, and an admin of any group can name one.
 */
import { t } from '../../../shared/i18n/texts.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { relayName } from '../../../shared/mailbox/relay-text.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import './mailbox.css';

export function ClubServerChoices() {
  const { chooseRelays } = useActions();
  const { isBusy, problem, run } = useCommand();
  const status = useChat((state) => state.status);
  const { capabilities, clubRelays = [] } = useChat(({ app }) => app);
  const offered = clubRelays.filter((url) => !relayUrlsOf(status).includes(url));
  if (offered.length === 0 || capabilities.relays === 'club') return null;
  return (
    <div className="mailbox-standing">
      <p className="field-hint">{t.mailbox.club.offer}</p>
      <div className="mailbox-buttons">
        {offered.map((url) => (
          <Button
            key={url}
            aria-disabled={isBusy}
            onClick={() => void run(() => chooseRelays({ customUrls: url }))}
          >
            {t.mailbox.club.use(relayName(url))}
          </Button>
        ))}
      </div>
      {isBusy && <ProgressLine words={t.mailbox.probing} />}
      {problem !== null && <p role="alert">{problem}</p>}
    </div>
  );
}
