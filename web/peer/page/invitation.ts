/** The invitation in the address's fragment, which browsers never send to a server. */
import { linksDevice } from '../../../shared/invites/pairing-link.ts';
import { isFragmentUsed, noteFragmentUsed } from './home-screen.ts';

/** The fragment is an invite link, or only that link's query. It may be damaged; the form says so. */
export function invitationInAddress(): string | null {
  const fragment = location.hash.slice(1);
  if (!/lockstep:|(^|&)invite=/i.test(fragment) || isFragmentUsed()) return null;
  return /lockstep:/i.test(fragment) ? fragment : `lockstep://join?${fragment}`;
}

/**
 * A link between devices opens a dialog, which has its own entry in the history. Closing it must not lead back to an entry
 * that still has the link.
 */
export function forgetLinkOfDevice(): void {
  if (linksDevice(location.hash)) forgetInvitation();
}

/** Takes the secret out of the address, and so out of the browser's history and of a link that the user shares. */
export function forgetInvitation(): void {
  noteFragmentUsed();
  history.replaceState(history.state, '', location.pathname + location.search);
}
