/** Context through which the browser peer supplies a hint that is shown beside an invite that uses the mailbox. */
import { createContext, type ReactNode } from 'react';

export const HostInviteHint = createContext<ReactNode>(null);
