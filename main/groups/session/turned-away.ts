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

  onStatus({ turnedAway = [] }: PeerStatus): void {
    this.#update((stored) => withTurnedAway(stored, turnedAway));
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
