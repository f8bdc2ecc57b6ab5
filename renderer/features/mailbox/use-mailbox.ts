/** The selected group's mailbox: its status, and the commands that change it. */
import { t } from '../../../shared/i18n/texts.ts';
import { hasFeature, LIMITATION } from '../../../shared/features.ts';
import { isCurrentMember } from '../../../shared/model.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { areClubRelays, clubServersIn } from '../../../shared/mailbox/club-server.ts';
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

/** Where the mailbox puts messages, or would if this app switched it on. A group's relays may be anybody's, so they are only named. */
export function explainMailbox({ app, status }: ChatState): string {
  if (status?.mailbox !== undefined) {
    const names = relayUrlsOf(status).map(relayName);
    return names.length === 0
      ? t.mailbox.explainedUnknown
      : t.mailbox.explainedOn(names.join(', '));
  }
  if (app.capabilities.relays === 'club') return t.mailbox.explainedOn(location.host);
  return app.capabilities.hasFileServers ? t.mailbox.explainedWithFiles : t.mailbox.explained;
}

/** Whether one of the group's relays is a club server, which may be a member and read along. */
export function hasClubRelay({ status }: Pick<ChatState, 'status'>): boolean {
  return clubServersIn(relayUrlsOf(status)).length > 0;
}

/** What the servers see. A device that stays out does not know them, so it can't rule out a club server. */
export function explainWhatServersSee(state: ChatState): string {
  const { app, status } = state;
  const mayBeClub =
    status?.mailbox === undefined
      ? app.capabilities.relays === 'club'
      : hasClubRelay(state) || relayUrlsOf(status).length === 0;
  return mayBeClub ? t.mailbox.club.sees : t.mailbox.serversSee;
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
