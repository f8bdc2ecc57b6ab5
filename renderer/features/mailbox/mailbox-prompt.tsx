/** Offers the mailbox to an admin of a group that is reachable over the internet, until the offer is answered. */
import { Mailbox } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ComposerHint } from '../composer/composer-hint.tsx';
import { canSwitchMailboxOn, explainMailbox, useMailboxCommand } from './use-mailbox.ts';
import { Banner } from '../../ui/banner.tsx';

export function isMailboxOffered(state: ChatState): boolean {
  const isElsewhere = state.status !== null && state.status.natTraversal !== 'off';
  const isUndecided = selectedGroup(state.app)?.mailbox === 'undecided';
  // The invite dialog asks the same question.
  return isElsewhere && isUndecided && state.dialog?.kind !== 'invite' && canSwitchMailboxOn(state);
}

export function MailboxPrompt() {
  const { dismissMailboxPrompt } = useActions();
  const { isBusy, problem, switchOn } = useMailboxCommand();
  const explained = useChat(explainMailbox);
  if (!useChat(isMailboxOffered)) return null;
  return (
    <Banner kind="mailbox">
      <ComposerHint Icon={Mailbox} onClose={() => void dismissMailboxPrompt()}>
        {isBusy ? t.mailbox.probing : (problem ?? `${t.mailbox.offer} ${explained}`)}{' '}
        <Button look="link" aria-disabled={isBusy} onClick={switchOn}>
          {t.mailbox.switchOn}
        </Button>
      </ComposerHint>
    </Banner>
  );
}
