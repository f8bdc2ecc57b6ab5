/** Where the people are whom somebody invites to the selected group, and what lets these in. */
import { useState } from 'react';
import type { Friends, Identity } from '../../../shared/ipc/contract.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { reachOf } from '../../text/reach.ts';
import { selectedGroup } from '../../store/selectors.ts';

/** `self`: this app's user in that group. */
export function useFriends(self: Identity) {
  const { placeFriends, showNearby } = useActions();
  const known = useChat((state) => friendsIn(state, self));
  const [chosen, setChosen] = useState<Friends | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');

  async function choose(friends: Friends): Promise<void> {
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
    /** Null while nobody has said it. */
    friends: chosen ?? known,
    /** The group is just being opened to them. */
    isBusy,
    /** Why it could not be opened to them; empty if nothing went wrong. */
    problem,
    choose,
  };
}

/** What somebody has said, as long as these people still get in. */
function friendsIn({ app, status }: ChatState, { host }: Identity): Friends | null {
  const group = selectedGroup(app);
  if (group?.friends === 'here' && reachOf([host]) !== 'computer') return 'here';
  return (status?.anywhere ?? 'off') === 'off' ? null : 'elsewhere';
}
