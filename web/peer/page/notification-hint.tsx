/** The offer to switch notifications on, or why they do not work. Declining sets them to off; the menu and the settings keep the offer. */
import { Bell } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { ComposerHint } from '../../../renderer/features/composer/composer-hint.tsx';
import { HostInviteHint } from '../../../renderer/features/invite/host-invite-hint.ts';
import { MissingNotificationPermission } from '../../../renderer/features/settings/notification-permission.ts';
import { useSettings } from '../../../renderer/hooks/use-settings.ts';
import { selectedGroup } from '../../../renderer/store/selectors.ts';
import { useActions, useChat } from '../../../renderer/store/store-context.tsx';
import { recipientsOf } from '../../../renderer/store/conversation/holders.ts';
import { Button } from '../../../renderer/ui/button.tsx';
import { pushAvailabilityOf } from '../../../shared/push/availability.ts';
import { pageTexts } from '../i18n/texts.ts';
import { FORWARDER, useNotificationState } from './notifications.ts';
import { Banner } from '../../../renderer/ui/banner.tsx';

interface Props {
  readonly onAccept: () => void;
  readonly children: ReactNode;
}

/** Context provider that tells the menus, the settings and the invite dialog when the browser lacks the notification permission. */
export function NotificationPermission({ children, onAccept }: Props) {
  const state = useNotificationState();
  const [settings, choose] = useSettings();
  const { blocked, off, turnOn } = pageTexts().notifications;
  const run = (): void => {
    if (settings.notifications === 'off') choose({ notifications: 'all' });
    onAccept();
  };
  const unasked = state === 'unasked' ? { body: off, action: { label: turnOn, run } } : null;
  const missing = state === 'blocked' ? { body: blocked, action: null } : unasked;
  return (
    <MissingNotificationPermission value={missing}>
      <HostInviteHint value={<WaitingInviteesHint onAccept={onAccept} />}>
        {children}
      </HostInviteHint>
    </MissingNotificationPermission>
  );
}

export function NotificationHint({ onAccept }: Pick<Props, 'onAccept'>) {
  const state = useNotificationState();
  const [settings, choose] = useSettings();
  // Offer notifications only with persistent storage, because a private tab loses the push subscription.
  const isWanted = useChat(
    ({ app }) =>
      app.capabilities.retention === 'everything' &&
      app.groups.some(
        ({ notificationLevel }) => (notificationLevel ?? app.settings.notifications) !== 'off',
      ),
  );
  const [dismissed, dismiss] = useState<typeof state | null>(null);
  const isJoining = useChat(({ phase }) => phase.kind === 'joining');
  const availability = useChat(({ status }) =>
    pushAvailabilityOf(isJoining ? null : status, FORWARDER !== null),
  );
  // A founder's first invite switches the mailbox on, so a warning before that would be premature.
  const isPremature = useChat(
    ({ status }) =>
      availability === 'never' && status?.members.length === 1 && status.mailbox === undefined,
  );
  const lastSent = useChat(
    (chat) => chat.lastSent ?? selectedGroup(chat.app)?.earlyMessages?.length ?? null,
  );
  const [accepted, setAccepted] = useState<{ readonly lastSent: typeof lastSent } | null>(null);
  if (!isWanted || isPremature || state === 'impossible' || state === dismissed) return null;
  // Once notifications are on, the hint shows only if push is limited, and only from the accepting tap until the user's next message.
  if (state === 'on' && (availability === 'always' || accepted?.lastSent !== lastSent)) return null;
  if (isJoining && state === 'needs-home-screen') return null;
  const texts = pageTexts().notifications;
  const text = {
    unasked: texts.offer,
    on: texts.on,
    blocked: texts.blocked,
    'needs-home-screen': texts.needsHomeScreen,
    'only-while-open': texts.onlyWhileOpen,
  }[state];
  const isLimited = availability !== 'always' && state !== 'blocked' && state !== 'only-while-open';
  const close = (): void => {
    if (state === 'on' || state === 'only-while-open' || settings.notifications === 'off')
      dismiss(state);
    else choose({ notifications: 'off' });
  };
  const accept = (): void => {
    setAccepted({ lastSent });
    onAccept();
  };
  const action = state === 'unasked' ? { label: texts.accept, run: accept } : undefined;
  return (
    <Banner kind="notifications">
      <ComposerHint Icon={Bell} action={action} onClose={close}>
        {text}
        {isLimited && <small className="page-note-limit"> {texts.limits[availability]}</small>}
      </ComposerHint>
    </Banner>
  );
}

/** In the invite dialog: says that guests have to wait for admission. Hidden if a waiting guest can notify this browser by push. */
function WaitingInviteesHint({ onAccept }: Pick<Props, 'onAccept'>) {
  const state = useNotificationState();
  const { setNotificationLevel } = useActions();
  const [settings, choose] = useSettings();
  const group = useChat(({ app }) => selectedGroup(app));
  const isAlone = useChat(({ status }) => recipientsOf(status).length === 0);
  // The guest's page sends the push itself, so a member's computer can't stand in for the forwarder.
  const canPush = useChat(
    ({ app }) => FORWARDER !== null && app.capabilities.retention === 'everything',
  );
  if (!group) return null;
  const isOff = (group.notificationLevel ?? settings.notifications) === 'off';
  const isMuted = group.mutedUntil !== undefined;
  if (canPush && state === 'on' && !isOff && !isMuted) return null;
  const accept = (): void => {
    if (isOff && group.notificationLevel === null && !isMuted) choose({ notifications: 'all' });
    else if (isOff || isMuted)
      void setNotificationLevel({
        group: group.ref,
        notificationLevel: isOff ? 'all' : group.notificationLevel,
      });
    if (state === 'unasked') onAccept();
  };
  const texts = pageTexts().notifications;
  return (
    <div className="invite-hosts">
      <p>{isAlone ? texts.guestsWait.forYou : texts.guestsWait.forMember}</p>
      {canPush && state === 'needs-home-screen' && (
        <p className="field-hint">{texts.needsHomeScreen}</p>
      )}
      {canPush && (state === 'unasked' || state === 'on') && (
        <Button onClick={accept}>
          <Bell size={16} aria-hidden />
          {texts.accept}
        </Button>
      )}
    </div>
  );
}
