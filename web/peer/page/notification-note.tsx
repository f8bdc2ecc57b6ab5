/** The offer to switch notifications on, or why they do not work. Declining sets them to off; the settings bring the offer back. */
import { useState } from 'react';
import { useActions, useChat } from '../../../renderer/store/store-context.tsx';
import { pageTexts } from '../i18n/texts.ts';
import { useNotificationState } from './notifications.ts';

export function NotificationNote({ onAccept }: { readonly onAccept: () => void }) {
  const state = useNotificationState();
  const { chooseSettings } = useActions();
  const settings = useChat(({ app }) => app.settings);
  const hasGroup = useChat(({ status }) => status !== null);
  // A private tab forgets the subscription.
  const isWanted = useChat(
    ({ app }) =>
      app.capabilities.retention === 'everything' &&
      app.groups.some(({ announced }) => (announced ?? app.settings.notifications) !== 'off'),
  );
  const [dismissed, dismiss] = useState<typeof state | null>(null);
  if (!hasGroup || !isWanted || state === 'impossible' || state === 'on' || state === dismissed)
    return null;
  const words = pageTexts().notifications;
  const text = {
    unasked: words.offer,
    blocked: words.blocked,
    'needs-home-screen': words.needsHomeScreen,
    'only-while-open': words.onlyWhileOpen,
  }[state];
  const close = (): void => {
    if (state === 'only-while-open' || settings.notifications === 'off') dismiss(state);
    else chooseSettings({ ...settings, notifications: 'off' });
  };
  return (
    <aside className="page-note page-offer">
      <p>{text}</p>
      <button type="button" className="button" onClick={close}>
        {state === 'unasked' ? words.decline : words.understood}
      </button>
      {state === 'unasked' && (
        <button type="button" className="button button-primary" onClick={onAccept}>
          {words.accept}
        </button>
      )}
    </aside>
  );
}
