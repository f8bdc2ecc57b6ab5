/** Asks the first admin for a name, while the club is still named after its server's address. */
import { Pencil } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { clubServersIn } from '../../../shared/mailbox/club-server.ts';
import { humansOf } from '../../../shared/mailbox/server-member.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { isAdmin } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { ComposerHint } from '../composer/composer-hint.tsx';

function lacksName({ status }: ChatState): boolean {
  const [server] = clubServersIn(relayUrlsOf(status));
  if (status === null || server === undefined || !isAdmin(status)) return false;
  const hostname = server.origin.replaceAll(/^.*\/|:\d+$/g, '');
  return status.groupName === hostname && humansOf(status).length === 1;
}

export function ClubNamePrompt() {
  const { openDialog } = useActions();
  const [isDismissed, setDismissed] = useState(false);
  const group = useChat(({ app }) => app.selected);
  if (!useChat(lacksName) || isDismissed || group === null) return null;
  return (
    <Banner kind="club-name">
      <ComposerHint Icon={Pencil} onClose={() => setDismissed(true)}>
        {t.club.name.question}{' '}
        <Button look="link" onClick={() => openDialog({ kind: 'name-group', group })}>
          {t.club.name.button}
        </Button>
      </ComposerHint>
    </Banner>
  );
}
