/** Where the selected group works, and the command that changes it. */
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { useCommand } from '../../hooks/use-command.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { canSendToGroup, isAdmin } from '../../store/selectors.ts';
import { useActions } from '../../store/store-context.tsx';
import { addressScopeOf } from '../../text/address-scope.ts';
import { isMailboxAvailable, isOnClubServer } from '../mailbox/use-mailbox.ts';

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

/** A direct chat follows the groups that its people share, and a club its server. */
export function mayChooseReach({ status }: ChatState): boolean {
  return isAdmin(status) && canSendToGroup(status) && !isOnClubServer({ status });
}

/** A yes takes seconds, because it probes relays. */
export function useReachCommand() {
  const { setReach } = useActions();
  const { isBusy, problem, run } = useCommand();
  const choose = (isAnywhere: boolean): void => void run(() => setReach({ isAnywhere }));
  return { choose, isBusy, problem };
}
