/** The mailbox in the settings of touch mode: its status, and the members that it cannot reach. */
import { useId } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { hasUsableRelay } from '../../../shared/mailbox/availability.ts';
import type { MailboxStatus } from '../../../shared/status/mailbox.ts';
import { deviceOwnerLabel } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { isMailboxAvailable } from './use-mailbox.ts';
import './mailbox.css';
import type { PeerStatus } from '../../../shared/status/peer.ts';

export function MailboxSection({ status }: { readonly status: PeerStatus }) {
  const { openDialog } = useActions();
  const title = useId();
  const isAvailable = useChat(isMailboxAvailable);
  if (status.mailbox === undefined && !isAvailable) return null;
  return (
    <section className="mailbox-section" aria-labelledby={title}>
      <h2 className="section-title" id={title}>
        {t.mailbox.title}
      </h2>
      <MailboxSummary status={status} />
      <Button look="link" onClick={() => openDialog({ kind: 'mailbox' })}>
        {t.mailbox.settings}
      </Button>
    </section>
  );
}

export function MailboxSummary({ status }: { readonly status: PeerStatus }) {
  const { key: self, mailbox, members } = status;
  const unreachable = members
    .filter(
      ({ key }) => key !== self && mailbox?.state === 'on' && mailbox.unreachable.includes(key),
    )
    .map(({ key }) => deviceOwnerLabel(status, key));
  return (
    <>
      <p>{t.mailbox.standing[summaryKindOf(mailbox)]}</p>
      {unreachable.length > 0 && <p>{t.mailbox.unreachable(unreachable)}</p>}
    </>
  );
}

function summaryKindOf(mailbox: MailboxStatus | undefined): keyof typeof t.mailbox.standing {
  if (mailbox === undefined) return 'off';
  if (mailbox.state === 'opted-out') return 'out';
  return hasUsableRelay(mailbox) ? 'on' : 'down';
}
