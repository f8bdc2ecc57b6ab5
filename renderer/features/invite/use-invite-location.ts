/** The invitees' location for the selected group, and the network settings that it requires. */
import { useState } from 'react';
import type { InviteReach, Identity } from '../../../shared/ipc/contract.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { reachOf } from '../../text/reach.ts';
import { selectedGroup } from '../../store/selectors.ts';

/** `self` is the user's identity in that group. */
export function useInviteLocation(self: Identity) {
  const { placeFriends, showNearby } = useActions();
  const known = useChat((state) => friendsIn(state, self));
  const [chosen, setChosen] = useState<InviteReach | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');

  async function choose(friends: InviteReach): Promise<void> {
    setChosen(friends);
    setProblem('');
    setBusy(true);
    const placed = await placeFriends({ friends });
    if (placed.ok && friends === 'here') await showNearby({ isOn: true });
    setBusy(false);
    if (placed.ok) return;
    setChosen(null);
    setProblem(placed.error.message);
  }

  return {
    /** Null until the user has answered. */
    friends: chosen ?? known,
    /** The group is being reopened for that location. */
    isBusy,
    /** Why reopening failed; empty otherwise. */
    problem,
    choose,
  };
}

/** The stored answer, provided that the group is still reachable from that location. */
function friendsIn({ app, status }: ChatState, { host }: Identity): InviteReach | null {
  const group = selectedGroup(app);
  if (group?.friends === 'here' && reachOf([host]) !== 'computer') return 'here';
  return (status?.anywhere ?? 'off') === 'off' ? null : 'elsewhere';
}
