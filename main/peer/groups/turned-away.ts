/** Stores the joining peers that were refused for an expired or used-up invite, so that the group's card can list them. */
import { type StoredTurnedAway, withTurnedAway } from '../../../shared/invites/turned-away.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { GroupArgs, TurnedAwayHandlers } from '../../../shared/ipc/requests.ts';
import type { PeerStatus } from '../../../shared/model.ts';
import type { SettingsStore } from './settings-store.ts';

interface TurnedAwayDeps {
  readonly store: SettingsStore;
  readonly onCardChanged: () => void;
}

export class TurnedAwayList implements TurnedAwayHandlers {
  readonly #ref: GroupRef;
  readonly #deps: TurnedAwayDeps;

  constructor(ref: GroupRef, deps: TurnedAwayDeps) {
    this.#ref = ref;
    this.#deps = deps;
  }

  onStatus({ turnedAway = [] }: PeerStatus): void {
    this.#update((stored) => withTurnedAway(stored, turnedAway));
  }

  dismissTurnedAway({ state }: GroupArgs<'dismissTurnedAway'>): null {
    this.#update((stored) => stored.map((one) => (one.state === 'new' ? { ...one, state } : one)));
    return null;
  }

  /** Writes synchronously, because the mailbox never re-reads a join request that it has refused. */
  #update(change: (stored: readonly StoredTurnedAway[]) => readonly StoredTurnedAway[]): void {
    const stored = this.#deps.store.group(this.#ref)?.turnedAway ?? [];
    const turnedAway = change(stored);
    if (turnedAway === stored) return;
    this.#deps.store.updateGroupNow(this.#ref, { turnedAway });
    this.#deps.onCardChanged();
  }
}
