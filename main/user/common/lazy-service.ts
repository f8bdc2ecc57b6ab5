/** A service whose code is loaded when it is first needed, so that it does not delay the start. */
import type { ResponseTo, Handlers, Args, RequestName } from '../../../shared/ipc/requests.ts';
import type { Logger } from '../../util/logger.ts';
import type { GroupManager } from '../../groups/group-manager.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { JobList } from '../jobs/job-list.ts';
import type { JobOf } from '../jobs/job.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';

export type LeavingTerms = Partial<Pick<JobOf<'leaving'>, 'isProofWaived' | 'mode' | 'stage'>>;

/** What each of the user's services gets. */
export interface ServiceDeps {
  readonly manager: GroupManager;
  readonly settingsStore: SettingsStore;
  readonly jobs: JobList;
  readonly leaving: {
    readonly leave: (session: GroupSession, terms?: LeavingTerms) => Promise<void>;
  };
  readonly logger: Logger;
}

/** The handlers of a request table, each of which loads the service first. */
export type LazyHandlers<Table> = {
  readonly [Name in keyof Table & RequestName]: (args: Args<Name>) => Promise<ResponseTo<Name>>;
};

export class LazyService<Service> {
  loaded: Service | null = null;
  readonly #make: () => Promise<Service>;
  readonly #logger: Logger;
  #loading: Promise<Service> | null = null;

  constructor(logger: Logger, make: () => Promise<Service>) {
    this.#logger = logger;
    this.#make = make;
  }

  /** Rejects if the code can't be fetched, as in a page whose server has gone. The next call tries again. */
  async load(): Promise<Service> {
    try {
      this.loaded = await (this.#loading ??= this.#make());
      return this.loaded;
    } catch (error) {
      this.#loading = null;
      throw error;
    }
  }

  /** Loads the service for background work that will be retried. Null if its code can't be fetched. */
  tryLoad(): Promise<Service | null> {
    return this.load().catch((error: unknown) => {
      this.#logger.info('service-not-loaded', { why: String(error) });
      return null;
    });
  }
}

/** Builds a handler for each request in `table` that loads the service and passes the request on. */
export function forward<Table extends object>(
  table: Table,
  load: () => Promise<Handlers<Table>>,
): LazyHandlers<Table> {
  const handlers = Object.keys(table).map((name) => [
    name,
    async (args: never) =>
      ((await load()) as Record<string, (args: never) => unknown>)[name]?.(args),
  ]);
  return Object.fromEntries(handlers) as LazyHandlers<Table>;
}
