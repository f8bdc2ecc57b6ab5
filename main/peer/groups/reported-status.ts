/** The last status that a group's peer has reported. It outlives the peer, so an ended group still has its members and its name. */
import { isLive, type PeerStatus } from '../../../shared/model.ts';

export class ReportedStatus {
  #last: PeerStatus | null = null;
  #isBehind = true;

  get last(): PeerStatus | null {
    return this.#last;
  }

  /** Others may have final messages that this peer lacks. */
  get isBehind(): boolean {
    return this.#isBehind;
  }

  set(status: PeerStatus): void {
    this.#last = status;
    this.#isBehind = isBehind(status);
  }

  /** Call when entries have become final: the peer reports no status when it has caught up. */
  trackCatchUp(current: () => PeerStatus): void {
    this.#isBehind &&= isBehind(current());
  }
}

function isBehind({ commit, peers, progress }: PeerStatus): boolean {
  const others = peers.filter(isLive);
  return progress !== null || others.length === 0 || others.some((peer) => peer.commit > commit);
}
