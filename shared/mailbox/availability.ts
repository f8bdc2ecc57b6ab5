/** Pure predicates on a peer's status: whether it can reach other members through the mailbox. */
import type { ServerFinding } from '../diagnostics/findings.ts';
import { isCurrentMember } from '../model.ts';
import type { MailboxStatus, RelayStatus } from '../status/mailbox.ts';
import type { PeerStatus } from '../status/peer.ts';
import { clubServersIn } from './club-server.ts';

/** The group uses the mailbox, and this peer takes part. */
export function usesMailbox(status: Pick<PeerStatus, 'mailbox'> | null): boolean {
  return status?.mailbox?.state === 'on';
}

/** Whether a relay works, or may soon: a rate limit is temporary. */
export function hasUsableRelay({ relays }: MailboxStatus): boolean {
  return relays.some(
    ({ detail, state }) => state === 'ok' || state === 'connecting' || detail === 'rate-limit',
  );
}

/** Why the group's club server can't be reached. Null if a relay is usable, or no cause is known. */
export function serverFindingOf(mailbox: MailboxStatus | undefined): ServerFinding | null {
  if (mailbox === undefined || hasUsableRelay(mailbox)) return null;
  for (const { obstacle, url } of chosenRelaysOf({ mailbox })) {
    const [club] = clubServersIn([url]);
    if (club && obstacle) return { kind: 'server', origin: club.origin, obstacle };
  }
  return null;
}

/** Whether this peer uses the mailbox, and another member can get mail. */
export function hasMailRecipients({ key: self, mailbox, members }: PeerStatus): boolean {
  if (mailbox?.state !== 'on') return false;
  return members
    .filter(isCurrentMember)
    .some(({ key }) => key !== self && !mailbox.unreachable.includes(key));
}

/** Whether a message that is written now can be posted for another member. */
export function canPostMail(status: PeerStatus): boolean {
  const { mailbox } = status;
  return mailbox !== undefined && hasUsableRelay(mailbox) && hasMailRecipients(status);
}

/** The relays that this peer uses, without those that have been replaced. */
export function chosenRelaysOf(
  status: Pick<PeerStatus, 'mailbox'> | null | undefined,
): readonly RelayStatus[] {
  return (status?.mailbox?.relays ?? []).filter(({ isReplaced }) => isReplaced !== true);
}

export function relayUrlsOf(
  status: Pick<PeerStatus, 'mailbox'> | null | undefined,
): readonly string[] {
  return chosenRelaysOf(status).map(({ url }) => url);
}
