/** Suspends the peers of a hidden page, as the app does before the computer sleeps. A suspended page has no socket and no timer. */
import type { GroupSession } from '../../../main/groups/session/group-session.ts';
import type { SuspendablePeers } from '../../../main/groups/peer-handle/suspendable-peer.ts';

/**
 * How long a hidden page keeps its connections, so that a brief switch to another app does not drop them. Also the interval at which
 * a busy page is checked again; milliseconds.
 */
export const GRACE_MS = 10_000;
/** The longest wait for work that may never finish, such as a file that no member fetches, milliseconds. */
export const UNFINISHED_MS_MAX = 10 * 60_000;

/** Why a group must run in a hidden page. `unfinished` delays suspension by up to {@link UNFINISHED_MS_MAX}, `needed` without limit. */
export type BackgroundDemand = 'none' | 'unfinished' | 'needed';

type GroupActivity = Pick<
  GroupSession,
  'hasConnectedPeer' | 'phase' | 'lastStatus' | 'undeliveredFiles'
>;

export function demandOf(group: GroupActivity): BackgroundDemand {
  const { hasConnectedPeer, phase, lastStatus: status } = group;
  // The answer to the join request may arrive, and the messages that the user has written meanwhile must then be sent.
  if (phase.kind === 'joining') return 'needed';
  if (phase.kind !== 'open' || status === null) return 'none';
  // A browser votes only if it founded the group, and must then keep running to order the connected peers' messages. With no peer
  // connected, keep running for a limited time, because the user may have just sent an invite from another app.
  if (status.voters.includes(status.id)) return hasConnectedPeer ? 'needed' : 'unfinished';
  const isExchanging =
    status.pendingCount > 0 || status.progress !== null || group.undeliveredFiles > 0;
  const isPosting = (status.mailbox?.unposted ?? 0) > 0 || status.mailbox?.isTransferring === true;
  return isPosting || (hasConnectedPeer && isExchanging) ? 'unfinished' : 'none';
}

export interface PageSuspenderOptions {
  readonly peers: Pick<SuspendablePeers, 'suspend' | 'resume'>;
  readonly demands: () => readonly BackgroundDemand[];
}

export class PageSuspender {
  readonly #options: PageSuspenderOptions;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isVisible = true;
  #isSuspended = false;

  constructor(options: PageSuspenderOptions) {
    this.#options = options;
  }

  setVisible(isVisible: boolean): void {
    if (isVisible === this.#isVisible) return;
    this.#isVisible = isVisible;
    this.trackUse();
  }

  /** Resumes the peers and restarts the grace period: a hidden page may still add a file, or play the next voice message. */
  trackUse(): void {
    clearTimeout(this.#timer);
    if (this.#isSuspended) void this.#options.peers.resume();
    this.#isSuspended = false;
    if (!this.#isVisible) this.#checkLater(GRACE_MS);
  }

  #checkLater(idleMs: number): void {
    this.#timer = setTimeout(() => {
      const demands = this.#options.demands();
      const isFinishing = demands.includes('unfinished') && idleMs < UNFINISHED_MS_MAX;
      if (isFinishing || demands.includes('needed')) return this.#checkLater(idleMs + GRACE_MS);
      this.#isSuspended = true;
      void this.#options.peers.suspend();
    }, GRACE_MS);
  }
}
