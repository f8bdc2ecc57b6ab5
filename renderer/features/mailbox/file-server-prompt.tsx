/** Offers file servers to the admins of a group that has the mailbox, until one of them answers. */
import { Mailbox } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCommand } from '../../hooks/use-command.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ComposerHint } from '../composer/composer-hint.tsx';
import { canSwitchMailboxOn, isOnClubServer, mayChooseServers } from './use-mailbox.ts';
import { Banner } from '../../ui/banner.tsx';

function isUndecided({ app, status }: ChatState): boolean {
  if (status?.mailbox?.state !== 'on' || status.mailbox.fileServers !== undefined) return false;
  if (isOnClubServer({ status })) return false;
  return app.capabilities.hasFileServers && mayChooseServers(status) && canSendToGroup(status);
}

export function FileServerPrompt() {
  const { chooseFileServers, switchFileServersOff } = useActions();
  const { isBusy, problem, run } = useCommand();
  const dismissal = useCommand();
  // Switching the mailbox on probes and picks file servers in the background. If none works, offer them on the group's next visit.
  const isOff = useChat(canSwitchMailboxOn);
  const [wasOff, setWasOff] = useState(false);
  if (isOff && !wasOff) setWasOff(true);
  if (!useChat(isUndecided) || wasOff) return null;
  return (
    <Banner kind="file-servers">
      <ComposerHint
        Icon={Mailbox}
        onClose={() => {
          if (!isBusy) void dismissal.run(() => switchFileServersOff());
        }}
      >
        {isBusy ? t.mailbox.probing : (dismissal.problem ?? problem ?? t.mailbox.files.offer)}{' '}
        <Button
          look="link"
          aria-disabled={isBusy}
          onClick={() => void run(() => chooseFileServers({ customUrls: null }))}
        >
          {t.mailbox.files.switchOn}
        </Button>
      </ComposerHint>
    </Banner>
  );
}
