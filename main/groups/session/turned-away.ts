/** Stores the joining peers that were refused for an expired or used-up invite, so that the group's card can list them. */
import type { GroupArgs } from '../../../shared/ipc/requests.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { type StoredTurnedAway, withTurnedAway } from '../../../shared/status/turned-away.ts';
import type { SessionContext } from '../session-context.ts';

export class TurnedAwayList {
  readonly #context: SessionContext;

  constructor(context: SessionContext) {
    this.#context = context;
  }

  onStatus({ members, turnedAway = [] }: PeerStatus): void {
    const hasJoinedSince = ({ state, who }: StoredTurnedAway): boolean =>
      state === 'new' && members.some(({ key }) => key === who);
    this.#update((stored) => {
      const all = withTurnedAway(stored, turnedAway);
      return all.some(hasJoinedSince) ? all.filter((guest) => !hasJoinedSince(guest)) : all;
    });
  }

  dismissTurnedAway({ state }: GroupArgs<'dismissTurnedAway'>): null {
    this.#update((stored) =>
      stored.map((guest) => (guest.state === 'new' ? { ...guest, state } : guest)),
    );
    return null;
  }

  /** Writes synchronously, because the mailbox never re-reads a join request that it has refused. */
  #update(change: (stored: readonly StoredTurnedAway[]) => readonly StoredTurnedAway[]): void {
    const stored = this.#context.groupSettings?.turnedAway ?? [];
    const turnedAway = change(stored);
    if (turnedAway !== stored) this.#context.updateSettingsNow({ turnedAway });
  }
}
