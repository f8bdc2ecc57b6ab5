/** The mailbox's status, and the members that it cannot reach. */
import { t } from '../../../shared/i18n/texts.ts';
import { hasUsableRelay } from '../../../shared/mailbox/availability.ts';
import { deviceOwnerLabel } from '../../store/selectors.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

export function MailboxSummary({ status }: { readonly status: PeerStatus }) {
  const { key: self, mailbox, members } = status;
  const unreachable = members
    .filter(
      ({ key }) => key !== self && mailbox?.state === 'on' && mailbox.unreachable.includes(key),
    )
    .map(({ key }) => deviceOwnerLabel(status, key));
  return (
    <>
      <p>{t.mailbox.standing[summaryKindOf(status)]}</p>
      {unreachable.length > 0 && <p>{t.mailbox.unreachable(unreachable)}</p>}
    </>
  );
}

function summaryKindOf({ awaitsConsent, mailbox }: PeerStatus): keyof typeof t.mailbox.standing {
  if (mailbox === undefined) return 'off';
  if (mailbox.state === 'opted-out') return awaitsConsent ? 'unanswered' : 'out';
  return hasUsableRelay(mailbox) ? 'on' : 'down';
}
