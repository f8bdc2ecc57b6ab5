/** Reminds a group's only member of their unused invite, and offers to copy it again. */
import { Check, Copy } from 'lucide-react';
import { useState } from 'react';
import type { PeerStatus } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { isMailLink, seedsIn } from '../../text/invite-link.ts';
import { isReachableFromInternet, addressScopeOf } from '../../text/address-scope.ts';
import { Button } from '../../ui/button.tsx';
import { describeTerms } from './invite-terms.tsx';
import { useInvitationCopy } from './use-invitation-copy.ts';
import { useOpenInvites } from './use-invites.ts';
import './invite-reminder.css';

export function InviteReminder({ status }: { readonly status: PeerStatus }) {
  const { own } = useOpenInvites();
  const [now] = useState(() => Date.now());
  const { copied, copy, done } = useInvitationCopy(own?.link ?? '');
  if (own === null || own.used > 0 || !worksRemotely(own.link, status)) return null;
  return (
    <section className="open-invitation" aria-label={t.invite.yours}>
      <p>{t.invite.isOpen(describeTerms(own, now).time)}</p>
      <Button onClick={() => void copy()}>
        {copied === 'yes' ? <Check size={16} aria-hidden /> : <Copy size={16} aria-hidden />}
        {t.invite.copyAgain}
      </Button>
      <p className="field-hint" role="status">
        {copied === 'yes' && done}
        {copied === 'failed' && t.invite.notCopiedHere}
      </p>
    </section>
  );
}

/** Whether the link is expected to work from another computer. */
function worksRemotely(link: string, { anywhere, id }: PeerStatus): boolean {
  if (isMailLink(link)) return true;
  const seeds = seedsIn(link);
  return anywhere === 'off'
    ? addressScopeOf(seeds) !== 'computer'
    : isReachableFromInternet(seeds, id, anywhere);
}
