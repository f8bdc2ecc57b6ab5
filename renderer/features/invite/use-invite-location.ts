/** The invitees' location for the selected group, and the network settings that it requires. */
import { useState } from 'react';
import type { InviteReach, PeerProfile } from '../../../shared/ipc/contract.ts';
import { useCommand } from '../../hooks/use-command.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { addressScopeOf } from '../../text/address-scope.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { canSwitchMailboxOn, isOnClubServer } from '../mailbox/use-mailbox.ts';

/** `self` is the user's identity in that group. */
export function useInviteLocation(self: PeerProfile) {
  const { chooseRelays, setInviteReach, advertiseNearby } = useActions();
  const savedReach = useChat((state) => storedReach(state, self));
  const switchesMailboxOn = useChat(canSwitchMailboxOn);
  const isMailboxOn = useChat(({ status }) => status?.mailbox !== undefined);
  const isClub = useChat(isOnClubServer);
  const mailbox = useCommand();
  // Null while the user is changing the answer.
  const [chosen, setChosen] = useState<InviteReach | null>();
  const { isBusy, problem, run } = useCommand();

  async function applyReach(where: InviteReach) {
    setChosen(where);
    const result = await setInviteReach({ reach: where });
    if (result.ok && where === 'here') await advertiseNearby({ isOn: true });
    if (result.ok && where === 'elsewhere' && switchesMailboxOn)
      await mailbox.run(() => chooseRelays({ customUrls: null }));
    if (!result.ok) setChosen(undefined);
    return result;
  }

  const reach = isClub ? 'elsewhere' : chosen === undefined ? savedReach : chosen;
  return {
    /** A club server reaches everybody, without the DHT, so the user is not asked. */
    isAsked: !isClub,
    offersClubServers: switchesMailboxOn && !isBusy,
    /** Null until the user has answered. */
    reach,
    /** Choosing “Somewhere else” will switch the mailbox on, or the mailbox is already on. */
    hasMailbox: isMailboxOn || switchesMailboxOn,
    /** The attempt to switch the mailbox on. If it fails, the invite works without it. */
    mailbox,
    /** The group is being reopened for that location. */
    isBusy,
    /** Why reopening failed; null otherwise. */
    problem,
    choose: (where: InviteReach | null): void => {
      if (where !== null) void run(() => applyReach(where));
      else if (!isBusy) setChosen(null);
    },
  };
}

/** The stored answer, provided that the group is still reachable from that location. */
function storedReach({ app, status }: ChatState, { host }: PeerProfile): InviteReach | null {
  const group = selectedGroup(app);
  if (group?.reach === 'here' && addressScopeOf([host]) !== 'computer') return 'here';
  return (status?.natTraversal ?? 'off') === 'off' ? null : 'elsewhere';
}
