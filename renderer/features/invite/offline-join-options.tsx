/** Says what happens to guests who come while this computer is off, and offers to let them in from the inviter's phone. */
import { Smartphone } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isSiteLink } from '../../text/invite-link.ts';
import { Button } from '../../ui/button.tsx';
import { hasServerMember } from '../mailbox/use-mailbox.ts';
import type { InviteWithLink } from './use-invites.ts';

/** Once the invitation is copied, adding a phone becomes the primary action. */
export function OfflineJoinOptions({
  isInviteCopied,
  invite: { asks, link },
}: {
  readonly invite: InviteWithLink;
  readonly isInviteCopied: boolean;
}) {
  const { createPairingLink, openDialog } = useActions();
  const isOffered = useChat(
    ({ app: { devices } }) =>
      devices?.media.includes('site') === true &&
      devices.list.every(({ kind }) => kind === 'computer'),
  );
  if (useChat(hasServerMember)) return null;
  const anyTime = asks === true ? t.mailbox.invite.anyTimeAsking : t.mailbox.invite.anyTime;
  if (!isOffered || !isSiteLink(link)) return <p className="field-hint">{anyTime}</p>;
  const add = (): void => {
    void createPairingLink({ medium: 'site' });
    openDialog({ kind: 'devices', returnTo: 'invite' });
  };
  return (
    <div className="invite-hosts">
      <h3 className="field-label">{t.mailbox.invite.nextStep}</h3>
      <p>{anyTime}</p>
      <Button look={isInviteCopied ? 'primary' : 'plain'} onClick={add}>
        <Smartphone size={16} aria-hidden />
        {t.mailbox.invite.addPhone}
      </Button>
    </div>
  );
}
