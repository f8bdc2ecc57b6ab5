/** Context for a note of the host (a browser) beside an invite that works through the mailbox. */
import { createContext, type ReactNode } from 'react';

export const HostInviteHint = createContext<ReactNode>(null);
