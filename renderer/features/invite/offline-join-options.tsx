/** What the inviter can do for guests who come while this computer is off: leave a welcome, and let them in from a phone. */
import { Smartphone } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isSiteLink } from '../../text/invite-link.ts';
import { Button } from '../../ui/button.tsx';
import { DescriptionOffer } from './trust-line.tsx';

export function OfflineJoinOptions({ link }: { readonly link: string }) {
  return (
    <div className="invite-hosts">
      <p>{t.mailbox.invite.anyTime}</p>
      <div className="invite-others">
        <DescriptionOffer link={link} />
        {isSiteLink(link) && <AddPhoneButton />}
      </div>
    </div>
  );
}

function AddPhoneButton() {
  const { offerPairingLink, openDialog } = useActions();
  const isOffered = useChat(
    ({ app: { devices } }) =>
      devices?.routes.includes('site') === true &&
      devices.list.every(({ kind }) => kind === 'computer'),
  );
  if (!isOffered) return null;
  const add = (): void => {
    void offerPairingLink({ route: 'site' });
    openDialog({ kind: 'devices', returnTo: 'invite' });
  };
  return (
    <Button onClick={add}>
      <Smartphone size={16} aria-hidden />
      {t.mailbox.invite.addPhone}
    </Button>
  );
}
