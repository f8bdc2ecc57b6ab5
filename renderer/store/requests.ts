/**
 * The renderer's IPC requests as functions that never reject: a failed request resolves to its fallback value. The main
 * process logs its own failures.
 */
import type { GroupRef } from '../../shared/ipc/contract.ts';
import {
  type ResponseTo,
  type Args,
  type LockstepBridge,
  REQUEST_NAMES,
  type RequestName,
  REQUESTS,
} from '../../shared/ipc/requests.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { Ask } from './tap-journal.ts';

/** Group requests default to the selected group. */
interface OptionalGroup {
  readonly group?: GroupRef;
}

type RequestArgs<Name extends RequestName> =
  Args<Name> extends { readonly group: GroupRef }
    ? keyof Args<Name> extends 'group' | 'tap'
      ? [args?: OptionalGroup & Omit<Args<Name>, 'group'>]
      : [args: OptionalGroup & Omit<Args<Name>, 'group'>]
    : keyof Args<Name> extends never
      ? // Makes it a type error to use the request as an event handler, which would send the event.
        [args?: Readonly<Record<string, never>>]
      : [args: Args<Name>];

export type IpcRequests = {
  readonly [Name in RequestName]: (...args: RequestArgs<Name>) => Promise<ResponseTo<Name>>;
};

export function askOf(bridge: LockstepBridge): Ask {
  return async (name, args) => {
    const request = bridge[name] as (args: object) => Promise<unknown>;
    return request(args).catch((error: unknown) => REQUESTS[name].fallback(describeFailure(error)));
  };
}

/** `selected` returns the selected group. */
export function createIpcRequests(ask: Ask, selected: () => GroupRef | null): IpcRequests {
  const send = async (name: RequestName, args: object): Promise<unknown> => {
    const { isInGroup, fallback } = REQUESTS[name];
    const fullArgs = isInGroup ? { group: selected(), ...args } : args;
    if (isInGroup && 'group' in fullArgs && fullArgs.group === null)
      return fallback(t.errors.notInGroup);
    return ask(name, fullArgs);
  };
  const requests = REQUEST_NAMES.map((name) => [name, (args = {}) => send(name, args)] as const);
  return Object.fromEntries(requests) as unknown as IpcRequests;
}

export function describeFailure(error: unknown): string {
  return t.errors.noAnswer(error instanceof Error ? error.message : '');
}

/** For requests whose failure does not affect the UI. */
export function ignoreFailure(answer: Promise<unknown>): void {
  answer.catch(() => {
    // The main process logs its own failures, and the renderer has nothing to do or show.
  });
}
