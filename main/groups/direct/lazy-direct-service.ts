/** Loads direct-service.ts only once the user has a direct chat or a note has arrived, and tells it when to reconcile. */
import type { DirectView, GroupEvent, GroupRef } from '../../../shared/ipc/contract.ts';
import { DIRECT_REQUESTS } from '../../../shared/ipc/requests.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import type { GroupSession } from '../session/group-session.ts';
import { documentExists } from '../user/document-exists.ts';
import { forward, type LazyHandlers, LazyService } from '../user/lazy-service.ts';
import { DIRECT_FILE } from './direct-file.ts';
import type { DirectService, DirectServiceDeps } from './direct-service.ts';

interface LazyDirectServiceDeps extends DirectServiceDeps {
  readonly afterFirstScreen: () => Promise<void>;
}

export class LazyDirectService {
  readonly requests: LazyHandlers<typeof DIRECT_REQUESTS>;
  readonly #deps: LazyDirectServiceDeps;
  readonly #service: LazyService<DirectService>;

  constructor(deps: LazyDirectServiceDeps) {
    this.#deps = deps;
    this.#service = new LazyService(
      async () => new (await import('./direct-service.ts')).DirectService(deps),
    );
    this.requests = forward(DIRECT_REQUESTS, this.#service);
  }

  get loaded(): DirectService | null {
    return this.#service.loaded;
  }

  /** Null if the code can't be fetched. */
  load(): Promise<DirectService | null> {
    return this.#service.tryLoad(this.#deps.logger);
  }

  /** Null if there is nothing to show. */
  view(): DirectView | null {
    const view = this.loaded?.view ?? null;
    return Object.values(view ?? {}).some(({ length }: []) => length > 0) ? view : null;
  }

  /** Tells the partner that the user is leaving, if the group is a direct chat. */
  async announceLeaving(session: GroupSession): Promise<void> {
    if (!session.directChat.isDirect) return;
    await (await this.load())?.announceLeaving(session);
  }

  onGroupEvent(ref: GroupRef, { kind }: GroupEvent): void {
    if (kind === 'message-durable' || kind === 'rows-changed') this.loaded?.onMessagesChanged(ref);
    if (kind === 'deliveries-changed' || kind === 'status-changed')
      this.loaded?.onDeliveryChanged(ref);
  }

  /** A group's members or its mailbox have changed. `isFirst`: this is the peer's first status. */
  async onMembersChanged(peer: Peer, status: PeerStatus, isFirst: boolean): Promise<void> {
    const { afterFirstScreen, logger, manager, settingsStore } = this.#deps;
    const isNeeded = this.loaded !== null || this.#service.isMissing || status.direct !== undefined;
    if (!isNeeded && !isFirst) return;
    // Load without delay while a chat is being joined: its screen shows the inviter's first texts, which the service holds.
    const isJoining = settingsStore
      .joins()
      .some(({ ref }) => manager.get(ref)?.directChat.isDirect);
    if (this.loaded === null && !isJoining) await afterFirstScreen();
    if (!isNeeded && !manager.isShutDown && !documentExists(settingsStore, DIRECT_FILE))
      await peer.notes.whenAnyStored();
    if (!manager.isShutDown) (await this.#service.tryLoad(logger))?.reconcile();
  }
}
