/** Lets a host say that it may not show notifications, whatever the settings choose. */
import { createContext } from 'react';

interface MissingPermission {
  /** Says that notifications are off. */
  readonly body: string;
  /** Null if only the browser's own settings can allow them. */
  readonly action: { readonly label: string; readonly run: () => void } | null;
}

/** Null while the host may notify. */
export const MissingNotificationPermission = createContext<MissingPermission | null>(null);
