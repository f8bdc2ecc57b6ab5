/** A service whose code is loaded when it is first needed, so that it does not delay the start. */
import type { Answer, Answers, Args, RequestName } from '../../../../shared/ipc/requests.ts';
import { lazy } from '../../../../shared/lazy.ts';

/** The handlers of a request table, each of which loads the service first. */
export type Forwarded<Table> = {
  readonly [Name in keyof Table & RequestName]: (args: Args<Name>) => Promise<Answer<Name>>;
};

export class OnDemand<Service> {
  readonly load: () => Promise<Service>;
  loaded: Service | null = null;

  constructor(make: () => Promise<Service>) {
    this.load = lazy(async () => (this.loaded = await make()));
  }
}

export function forward<Table extends object>(
  table: Table,
  service: { readonly load: () => Promise<Answers<Table>> },
): Forwarded<Table> {
  const handlers = Object.keys(table).map((name) => [
    name,
    async (args: never) =>
      ((await service.load()) as Record<string, (args: never) => unknown>)[name]?.(args),
  ]);
  return Object.fromEntries(handlers) as Forwarded<Table>;
}
