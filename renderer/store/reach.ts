/** Where the selected group works, and whether the user is offered a choice about that. Pure. */
import type { PeerStatus } from '../../shared/status/peer.ts';
import { addressScopeOf } from '../text/address-scope.ts';
import type { ChatState } from './chat-state.ts';
import { canSendToGroup, selectedGroup } from './selectors.ts';

/** False if the app was started without the mailbox. */
export function isMailboxAvailable({ app }: ChatState): boolean {
  return selectedGroup(app)?.mailbox !== undefined;
}

/** What holds for this device. A group may have its mailbox or the DHT without an admin's word on both. */
export function reachOf(status: PeerStatus): 'local' | 'anywhere' | 'unanswered' | 'out' {
  const { awaitsConsent, mailbox, natTraversal, reach, staysOut } = status;
  if (awaitsConsent) return 'unanswered';
  const isAnywhere = reach?.isAnywhere === true || mailbox !== undefined;
  if (isAnywhere && natTraversal === 'off' && (staysOut === true || mailbox?.state === 'opted-out'))
    return 'out';
  return isAnywhere || natTraversal !== 'off' ? 'anywhere' : 'local';
}

/** False for a group on this computer alone, as in the lab, and in a page that reaches nothing but its host. */
export function hasReachSetting(state: ChatState): boolean {
  const { app, phase, status } = state;
  if (status === null || !canSendToGroup(status)) return false;
  if (reachOf(status) !== 'local') return true;
  if (!app.capabilities.listens) return isMailboxAvailable(state);
  return phase.kind === 'open' && addressScopeOf([phase.self.host]) !== 'computer';
}
