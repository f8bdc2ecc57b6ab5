/** Asks whether this app may use public servers, once somebody else's choice calls for them. It stays until it is answered. */
import { t } from '../../../shared/i18n/texts.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import './reach.css';

export function ConsentQuestion() {
  const { allowPublicServers, setStaysOut } = useActions();
  const { problem, run } = useCommand();
  const group = useChat(({ app }) => selectedGroup(app));
  if (group?.awaitsConsent !== true) return null;
  return (
    <Banner kind="consent">
      <div className="reach-question" role="group" aria-label={t.reach.title}>
        <p>{problem ?? t.reach.consent.question}</p>
        <div className="reach-buttons">
          <Button look="primary" onClick={() => void allowPublicServers()}>
            {t.reach.consent.yes}
          </Button>
          {/* A join that is not wanted is cancelled instead. */}
          {group.phase === 'open' && (
            <Button onClick={() => void run(() => setStaysOut({ isOut: true }))}>
              {t.reach.stayOut}
            </Button>
          )}
        </div>
      </div>
    </Banner>
  );
}
