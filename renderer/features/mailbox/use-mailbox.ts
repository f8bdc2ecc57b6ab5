/** The selected group's mailbox: its status, and the commands that change it. */
import { t } from '../../../shared/i18n/texts.ts';
import { hasFeature, LIMITATION } from '../../../shared/features.ts';
import { isCurrentMember } from '../../../shared/model.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { areClubRelays } from '../../../shared/mailbox/club-server.ts';
import { relayName } from '../../../shared/mailbox/relay-text.ts';
import { useCommand } from '../../hooks/use-command.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { canSendToGroup, isAdmin } from '../../store/selectors.ts';
import { useActions } from '../../store/store-context.tsx';
import { isMailboxAvailable } from '../../store/reach.ts';

/** Whether the mailbox is off, and this user can switch it on. */
export function canSwitchMailboxOn(state: ChatState): boolean {
  const { status } = state;
  const isOff = status?.mailbox === undefined;
  return isOff && isMailboxAvailable(state) && mayChooseServers(status) && canSendToGroup(status);
}

/** Whether the group's mailbox is on a club server alone. Such a group is offered no public servers. */
export function isOnClubServer({ status }: Pick<ChatState, 'status'>): boolean {
  return areClubRelays(relayUrlsOf(status));
}

/** Whether a server is a member. It admits guests at any time. */
export function hasServerMember({ status }: ChatState): boolean {
  return (status?.members ?? [])
    .filter(isCurrentMember)
    .some(({ features = 0 }) => hasFeature(features, LIMITATION.oneGroup));
}

/** What the mailbox puts on servers, or would if this app switched it on. */
export function explainMailbox({ app, status }: ChatState): string {
  const mailbox = status?.mailbox;
  if (isOnClubServer({ status }))
    return t.mailbox.club.explained(relayUrlsOf(status).map(relayName).join(', '));
  if (mailbox === undefined && app.capabilities.relays === 'club')
    return t.mailbox.club.explained(location.host);
  const hasFiles =
    mailbox === undefined
      ? app.capabilities.hasFileServers
      : (mailbox.fileServers ?? []).length > 0;
  return hasFiles ? t.mailbox.explainedWithFiles : t.mailbox.explained;
}

/** The command that switches the mailbox on. That takes seconds, because it probes relays. */
export function useMailboxCommand() {
  const { chooseRelays } = useActions();
  const { isBusy, problem, run } = useCommand();
  const switchOn = (): void => void run(() => chooseRelays({ customUrls: null }));
  return { isBusy, problem, switchOn };
}

/** A direct chat has no admin, so both of its members may choose the relays. */
export function mayChooseServers(status: ChatState['status']): boolean {
  return isAdmin(status) || status?.direct !== undefined;
}
