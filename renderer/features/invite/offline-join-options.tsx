/** What the inviter can do for guests who come while this computer is off: leave a welcome, and let them in from a phone. */
import { Smartphone } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { DescriptionOffer, type WelcomePin } from './trust-line.tsx';

export function OfflineJoinOptions(props: {
  readonly link: string;
  readonly pin: WelcomePin | null;
}) {
  return (
    <div className="invite-hosts">
      <p>{t.mailbox.invite.anyTime}</p>
      <div className="invite-others">
        <DescriptionOffer {...props} />
      </div>
    </div>
  );
}

/** `isNext`: the invitation has been copied. */
export function AddPhoneStep({ isNext }: { readonly isNext: boolean }) {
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
    <div className="invite-hosts">
      <p>{t.mailbox.invite.whyPhone}</p>
      <Button look={isNext ? 'primary' : 'plain'} onClick={add}>
        <Smartphone size={16} aria-hidden />
        {t.mailbox.invite.addPhone}
      </Button>
    </div>
  );
}
