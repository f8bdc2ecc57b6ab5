/** Puts `vi.waitFor`, `vi.waitUntil` and `expect.poll` on the host's clock. Vitest's own use real timers. */
import { expect, vi } from 'vitest';
import { sleep } from '../../main/util/clock.ts';
import { POLL } from '../setup/poll.ts';

/** A failed assertion costs as much as a hundred tasks, so a long wait looks less often. */
const INTERVAL_MS_MAX = 100;

type Options = number | { readonly timeout?: number };

async function waitFor<Value>(check: () => Value, options: Options = {}): Promise<Awaited<Value>> {
  const timeout = typeof options === 'number' ? options : (options.timeout ?? POLL.timeout);
  const end = performance.now() + timeout;
  for (let ms: number = POLL.interval; ; ms = Math.min(INTERVAL_MS_MAX, ms * 1.25)) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() >= end) throw error;
    }
    await sleep(ms);
  }
}

function waitUntil(check: () => unknown, options?: Options): Promise<unknown> {
  return waitFor(async () => (await check()) || expect.fail('the condition is not met'), options);
}

/** `names` is the chain of properties so far, such as `not.toBe`. */
function poll(read: () => unknown, options?: Options, names: readonly string[] = []): unknown {
  return new Proxy(() => undefined, {
    get: (_, name: string) => poll(read, options, [...names, name]),
    apply: (_, __, args) =>
      waitFor(async () => {
        const assertion = names
          .slice(0, -1)
          .reduce<object>((target, name) => Reflect.get(target, name), expect(await read()));
        await Reflect.apply(Reflect.get(assertion, names.at(-1) ?? ''), assertion, args);
      }, options),
  });
}

Object.assign(vi, { waitFor, waitUntil });
Object.assign(expect, { poll });
