/** Loads people-service.ts only once the user has a second group, a note has arrived, or a window asks, and tells it when to reconcile. */
import type { PeopleView } from '../../../shared/ipc/people.ts';
import { PEOPLE_REQUESTS } from '../../../shared/ipc/requests.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { documentExists } from '../user/document-exists.ts';
import { forward, type LazyHandlers, LazyService } from '../user/lazy-service.ts';
import type { PeopleServiceDeps } from './people-context.ts';
import { PEOPLE_FILE, PROFILE_FILE } from './people-files.ts';
import type { PeopleService } from './people-service.ts';

interface LazyPeopleServiceDeps extends PeopleServiceDeps {
  readonly afterFirstScreen: () => Promise<void>;
}

export class LazyPeopleService {
  readonly requests: LazyHandlers<typeof PEOPLE_REQUESTS>;
  readonly #deps: LazyPeopleServiceDeps;
  readonly #service: LazyService<PeopleService>;
  #blockedCount = 0;

  constructor(deps: LazyPeopleServiceDeps) {
    this.#deps = deps;
    this.#service = new LazyService(
      async () => new (await import('./people-service.ts')).PeopleService(deps),
    );
    this.requests = forward(PEOPLE_REQUESTS, this.#service);
  }

  get loaded(): PeopleService | null {
    return this.#service.loaded;
  }

  /** Null if there is nothing to show. */
  view(): PeopleView | null {
    const view = this.loaded?.view ?? null;
    return Object.values(view ?? {}).some(({ length }: []) => length > 0) ? view : null;
  }

  /** Undefined if the user has set none, and no two groups could differ. */
  async profileName(): Promise<string | undefined> {
    const { logger, settingsStore } = this.#deps;
    if (settingsStore.groups().length < 2 && !documentExists(settingsStore, PROFILE_FILE))
      return undefined;
    return (await this.#service.tryLoad(logger))?.ownName;
  }

  /** A group's members or its mailbox have changed. `isFirst`: this is the peer's first status. */
  async onMembersChanged(peer: Peer, isFirst: boolean): Promise<void> {
    const { afterFirstScreen, logger, manager, settingsStore } = this.#deps;
    if (this.loaded === null && !this.#service.isMissing) {
      if (!isFirst) return;
      await afterFirstScreen();
      const isNeeded =
        settingsStore.groups().length > 1 ||
        [PEOPLE_FILE, PROFILE_FILE].some((name) => documentExists(settingsStore, name));
      if (!isNeeded && !manager.isShutDown) await peer.notes.whenAnyStored();
    }
    if (!manager.isShutDown) (await this.#service.tryLoad(logger))?.reconcile();
  }

  onStateChanged(): void {
    const blockedCount = this.#deps.direct.loaded?.view.blocked.length ?? 0;
    if (blockedCount !== this.#blockedCount) this.loaded?.reconcile();
    this.#blockedCount = blockedCount;
  }
}
