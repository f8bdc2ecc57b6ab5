/**
 * Web Push for a direct chat that only one of its two people has joined. A browser peer whose tab is closed can neither receive an
 * invitation nor admit the addressee, so it gets a push notification through its subscription in the group that both people are in.
 */
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import { type ActiveMembership, activeMembershipOf } from '../common/active-membership.ts';
import { type ChatFinder, isOpeningOrJoining, chatStageOf } from './chat-finder.ts';
import type { SentChatInvitation } from './direct-store.ts';

/** Call it at each reconciliation: the peer rings each device once. */
export function notifyInvited(
  chat: ActiveMembership,
  carrier: ActiveMembership,
  { rings }: SentChatInvitation,
): void {
  const isDue = (): boolean => {
    const now = activeMembershipOf(chat.session);
    return now !== null && chatStageOf(now) === 'inviting';
  };
  for (const { device, note } of rings ?? []) {
    carrier.peer.pushSender.notifyDirect(device, {
      news: { kind: 'invited', chat: chat.origin },
      note,
      isDue,
    });
  }
}

/**
 * Sends a push notification to each inviting device when the user accepts, and another for the user's first reply. Only the inviting
 * device can admit the user.
 */
export function notifyInviters(finder: ChatFinder, settingsStore: SettingsStore): void {
  for (const received of finder.received) {
    const { author, chat, isAccepted, pushed } = received.invitation;
    const session =
      isAccepted === true && pushed !== 'answered' ? finder.sessionWithOrigin(chat) : null;
    if (session === null) continue;
    const texts = (): readonly string[] =>
      settingsStore.earlyMessages(chat).map(({ text }) => text);
    const [text] = texts();
    const isDue = (): boolean =>
      isOpeningOrJoining(session) &&
      finder.sessionWithOrigin(chat) === session &&
      received.invitation.isWithdrawn !== true &&
      (text === undefined || texts().includes(text));
    const step =
      text === undefined ? { kind: 'accepted' as const } : { kind: 'answered' as const, text };
    if (step.kind === pushed || !isDue()) continue;
    received.carrier.peer.pushSender.notifyDirect(author, { news: { ...step, chat }, isDue });
  }
}
