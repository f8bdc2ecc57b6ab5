/** In the invite dialog of a group without the mailbox: who can switch it on. */
import { t } from '../../../shared/i18n/texts.ts';
import { useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import {
  adminNames,
  canSwitchMailboxOn,
  explainMailbox,
  isMailboxAvailable,
  useMailboxCommand,
} from './use-mailbox.ts';
import './mailbox.css';

/** `failure`: the error from switching the mailbox on when the user chose “Somewhere else” in that dialog; null if there was none. */
export function MailboxInviteHint({ failure }: { readonly failure: string | null }) {
  const { isBusy, problem, switchOn } = useMailboxCommand();
  const status = useChat((state) => state.status);
  const isAvailable = useChat(isMailboxAvailable);
  const maySwitch = useChat(canSwitchMailboxOn);
  const explained = useChat(explainMailbox);
  if (status === null || status.mailbox !== undefined || !isAvailable) return null;
  if (!maySwitch) return <p className="field-hint">{t.mailbox.askAdmin(adminNames(status))}</p>;
  if (isBusy) return <ProgressLine words={t.mailbox.probing} />;
  return (
    <p className="field-hint" role="status">
      {problem ?? failure ?? explained}{' '}
      <Button look="link" onClick={switchOn}>
        {t.mailbox.switchOn}
      </Button>
    </p>
  );
}
