/** Context through which the host (a browser) reports that it lacks the permission to show notifications, whatever the app's settings. */
import { createContext } from 'react';

interface MissingPermission {
  /** Says that notifications are off. */
  readonly body: string;
  /** Null if only the browser's own settings can allow notifications. */
  readonly action: { readonly label: string; readonly run: () => void } | null;
}

/** Null while the host may notify. */
export const MissingNotificationPermission = createContext<MissingPermission | null>(null);
