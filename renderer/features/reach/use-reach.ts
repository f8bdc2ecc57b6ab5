/** The command that changes where the selected group works, and who may give it. */
import { useCommand } from '../../hooks/use-command.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { canSendToGroup, isAdmin } from '../../store/selectors.ts';
import { useActions } from '../../store/store-context.tsx';
import { isOnClubServer } from '../mailbox/use-mailbox.ts';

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
