/** A wall clock for one of several apps that run at the same time. */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Duplex } from 'node:stream';
import { onTestFinished } from 'vitest';
import type { Channel, Transport } from '../../main/peer/network/transport.ts';
import type { PeerOptions } from '../../main/peer/peer-options.ts';
import { network } from '../../main/platform/network.ts';
import { runtime } from '../../main/platform/runtime.ts';

export interface OwnClock {
  offsetMs: number;
  /** Runs the work, and all that it sets off in its app, by this clock. */
  readonly run: <Value>(work: () => Value) => Value;
  /** The app's peers need these options. */
  readonly options: Partial<PeerOptions>;
}

type Schedule = (task: (...args: unknown[]) => void, ...rest: unknown[]) => unknown;

/** Call it at most once in a test, which gets fresh timers. */
export function ownClock(offsetMs: number): OwnClock {
  const isOwn = new AsyncLocalStorage<boolean>();
  const { now } = Date;
  const { setImmediate } = runtime;
  const inContext =
    (schedule: Schedule): Schedule =>
    (task, ...rest) => {
      const context = isOwn.getStore() ?? false;
      return schedule((...args) => isOwn.run(context, task, ...args), ...rest);
    };
  for (const name of ['setTimeout', 'setInterval', 'setImmediate'] as const)
    Object.assign(globalThis, { [name]: inContext(globalThis[name] as Schedule) });
  Object.assign(runtime, { setImmediate: inContext(setImmediate) });
  Date.now = () => now() + (isOwn.getStore() === true ? clock.offsetMs : 0);
  onTestFinished(() => void Object.assign(runtime, { setImmediate }));

  /** Bytes arrive in a task of their sender, so each end of a connection has to switch to its own clock. */
  const adopt = ({ stream }: Channel): void => {
    const duplex = stream as unknown as Duplex;
    const [emit, write] = [duplex.emit.bind(duplex), duplex.write.bind(duplex)];
    const [end, destroy] = [duplex.end.bind(duplex), duplex.destroy.bind(duplex)];
    const within =
      (context: boolean, method: (...args: never[]) => unknown) =>
      (...args: never[]): unknown =>
        isOwn.run(context, method, ...args);
    Object.assign(duplex, {
      emit: within(true, emit),
      write: within(false, write),
      end: within(false, end),
      destroy: within(false, destroy),
    });
  };
  const createTransport = (): Transport => {
    const transport = network.createTransport();
    return {
      ...transport,
      listen: (at, owner) =>
        transport.listen(at, {
          ...owner,
          accepted: (channel, slot) => {
            adopt(channel);
            clock.run(() => owner.accepted(channel, slot));
          },
        }),
      dial: async (...args) => {
        const dialled = await isOwn.run(false, () => transport.dial(...args));
        if (dialled.ok) adopt(dialled.value);
        return dialled;
      },
    };
  };
  const clock: OwnClock = {
    offsetMs,
    run: (work) => isOwn.run(true, work),
    options: { createTransport },
  };
  return clock;
}
