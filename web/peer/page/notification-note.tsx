/** The offer to switch notifications on, or why they do not work. Declining sets them to off; the settings bring the offer back. */
import { Bell } from 'lucide-react';
import { useState } from 'react';
import { ComposerNote } from '../../../renderer/features/composer/composer-note.tsx';
import { useActions, useChat } from '../../../renderer/store/store-context.tsx';
import { pageTexts } from '../i18n/texts.ts';
import { useNotificationState } from './notifications.ts';

export function NotificationNote({ onAccept }: { readonly onAccept: () => void }) {
  const state = useNotificationState();
  const { chooseSettings } = useActions();
  const settings = useChat(({ app }) => app.settings);
  // A private tab forgets the subscription.
  const isWanted = useChat(
    ({ app }) =>
      app.capabilities.retention === 'everything' &&
      app.groups.some(({ announced }) => (announced ?? app.settings.notifications) !== 'off'),
  );
  const [dismissed, dismiss] = useState<typeof state | null>(null);
  const isJoining = useChat(({ phase }) => phase.kind === 'joining');
  const [hasAccepted, setAccepted] = useState(false);
  if (!isWanted || state === 'impossible' || state === dismissed) return null;
  // What to expect of them is said once, right after the tap.
  if (state === 'on' && !hasAccepted) return null;
  if (isJoining && state === 'needs-home-screen') return null;
  const { joining, ...usual } = pageTexts().notifications;
  const words = { ...usual, ...(isJoining && joining) };
  const text = {
    unasked: words.offer,
    on: words.on,
    blocked: words.blocked,
    'needs-home-screen': words.needsHomeScreen,
    'only-while-open': words.onlyWhileOpen,
  }[state];
  const close = (): void => {
    if (state === 'on' || state === 'only-while-open' || settings.notifications === 'off')
      dismiss(state);
    else chooseSettings({ ...settings, notifications: 'off' });
  };
  const accept = (): void => {
    setAccepted(true);
    onAccept();
  };
  const action = state === 'unasked' ? { words: words.accept, run: accept } : undefined;
  return (
    <ComposerNote Icon={Bell} action={action} onClose={close}>
      {text}
    </ComposerNote>
  );
}
