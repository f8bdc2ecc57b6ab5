/** The part of calls that is always loaded. It listens for their notes, and loads the service with the first note or tap. */
import { PRESENCE_MS } from '../../../shared/calls/limits.ts';
import type { CallsView } from '../../../shared/ipc/calls.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { CALL_REQUESTS } from '../../../shared/ipc/requests.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import type { Note } from '../../peer/note.ts';
import { wallNow } from '../../util/clock.ts';
import { forward, type LazyHandlers, LazyService } from '../common/lazy-service.ts';
import type { CallService, CallServiceDeps } from './call-service.ts';

/** The notes of a call that is under way are looked for among this many entries at the log's end. */
const RECENT_ENTRIES = 2_000;

export class LazyCallService {
  readonly requests: LazyHandlers<typeof CALL_REQUESTS>;
  readonly #deps: CallServiceDeps;
  readonly #service: LazyService<CallService>;
  /** A subscription ends with its peer. */
  readonly #subscribed = new WeakSet<Peer>();

  constructor(deps: CallServiceDeps) {
    this.#deps = deps;
    this.#service = new LazyService(
      deps.logger,
      async () => new (await import('./call-service.ts')).CallService(deps),
    );
    this.requests = forward(CALL_REQUESTS, () => this.#service.load());
  }

  get view(): CallsView | null {
    return this.#service.loaded?.view ?? null;
  }

  /** Call with each status of a group. */
  listen(session: GroupSession): void {
    const peer = session.peerHandle?.newestInstance;
    if (peer === undefined || session.phase.kind !== 'open' || this.#subscribed.has(peer)) return;
    this.#subscribed.add(peer);
    const from = Math.max(1, peer.status().commit - RECENT_ENTRIES);
    const query = { from, since: wallNow() - PRESENCE_MS };
    peer.notes.subscribe('calls', (note) => void this.#deliver(session.ref, note), query);
  }

  load(): Promise<CallService> {
    return this.#service.load();
  }

  onStateChanged(): void {
    this.#service.loaded?.onStateChanged();
  }

  close(): Promise<void> | undefined {
    return this.#service.loaded?.close();
  }

  async #deliver(ref: GroupRef, note: Note): Promise<void> {
    const service = await this.#service.tryLoad();
    if (!this.#deps.manager.isShutDown) service?.handleNote(ref, note);
  }
}
