/** The mailbox in the People tab, or in touch mode in the settings: its status, and the members that it cannot reach. */
import { useId } from 'react';
import { FEATURE, hasFeature } from '../../../shared/features.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { hasUsableRelay } from '../../../shared/mailbox/availability.ts';
import type { MailboxStatus } from '../../../shared/mailbox/status.ts';
import type { PeerStatus } from '../../../shared/model.ts';
import { deviceName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { isMailboxAvailable } from './use-mailbox.ts';
import './mailbox.css';

export function MailboxSection({ status }: { readonly status: PeerStatus }) {
  const { openDialog } = useActions();
  const title = useId();
  const isTouch = useIsTouch();
  const isAvailable = useChat(isMailboxAvailable);
  if (status.mailbox === undefined && !isAvailable) return null;
  return (
    <section className="mailbox-section" aria-labelledby={title}>
      <h2 className="section-title" id={title}>
        {t.mailbox.title}
      </h2>
      <MailboxStanding status={status} isBrief={isTouch} />
      <Button look="link" onClick={() => openDialog({ kind: 'mailbox' })}>
        {t.mailbox.settings}
      </Button>
    </section>
  );
}

export function MailboxStanding(props: {
  readonly status: PeerStatus;
  /** Omits the members that mail does not reach; the settings list them. */
  readonly isBrief?: boolean;
}) {
  const { isBrief = false, status } = props;
  const { key: self, mailbox, members } = status;
  const unreachable = members.filter(
    ({ key }) => key !== self && mailbox?.state === 'on' && mailbox.unreachable.includes(key),
  );
  const standing = standingOf(mailbox);
  if (isBrief) {
    const isPartly = standing === 'on' && unreachable.length > 0;
    return <p>{t.mailbox.standing[isPartly ? 'partly' : standing]}</p>;
  }
  const namesOf = (isOlder: boolean): readonly string[] =>
    unreachable
      .filter(({ features = 0 }) => hasFeature(features, FEATURE.mailbox) !== isOlder)
      .map(({ key }) => deviceName(status, key));
  const [older, keyless] = [namesOf(true), namesOf(false)];
  return (
    <>
      <p>{t.mailbox.standing[standing]}</p>
      {older.length > 0 && <p>{t.mailbox.unreachable.older(older)}</p>}
      {keyless.length > 0 && <p>{t.mailbox.unreachable.keyless(keyless)}</p>}
    </>
  );
}

function standingOf(mailbox: MailboxStatus | undefined): keyof typeof t.mailbox.standing {
  if (mailbox === undefined) return 'off';
  if (mailbox.state === 'opted-out') return 'out';
  return hasUsableRelay(mailbox) ? 'on' : 'down';
}
