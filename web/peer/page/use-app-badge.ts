/** Keeps the badge on the installed page's icon at the unread count. */
import { useEffect } from 'react';
import { useListener } from '../../../renderer/hooks/use-listener.ts';
import { setBadge } from '../app-badge.ts';

export function useAppBadge(unread: number): void {
  useEffect(() => void setBadge(unread), [unread]);
  // While the page was hidden, pushes may have raised the badge for messages that are now read at once.
  useListener(document, 'visibilitychange', () => void setBadge(unread));
}
