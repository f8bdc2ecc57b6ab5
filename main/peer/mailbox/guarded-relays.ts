/** One group's access to the relay pool, which all groups share: no exception of the group's callbacks reaches the pool. */
import { allSince, type TimeRange } from '../../../shared/util/time-ranges.ts';
import { wallNow } from '../../util/clock.ts';
import type { Guard } from '../../util/guard.ts';
import type { Relays } from '../network/nostr-relays.ts';

export function guardedRelays(pool: Relays, guard: Guard): Relays {
  const valueOr = <Value>(fallback: Value, read: () => Value): Value => {
    let value = fallback;
    guard(() => (value = read()));
    return value;
  };
  return {
    uplink: pool.uplink,
    subscribe: (filter, listener) =>
      pool.subscribe(filter, {
        unread: (relay, key) =>
          valueOr<readonly TimeRange[]>([allSince(wallNow())], () => listener.unread(relay, key)),
        tracker: {
          begin: (relay) => valueOr(false, () => listener.tracker?.begin(relay) === true),
          read: (relay, key, range) => guard(() => listener.tracker?.read(relay, key, range)),
        },
        event: (event) => guard(() => listener.event(event)),
        served: (relay, event) => guard(() => listener.served(relay, event)),
        synced: (relay, at) => guard(() => listener.synced(relay, at)),
        changed: () => guard(listener.changed),
      }),
    post: (request) =>
      pool.post({
        ...request,
        priority: () => valueOr('receipt', request.priority),
        build: () => valueOr(Promise.resolve(null), request.build).catch(() => null),
      }),
    lacks: (relay, ids) => pool.lacks(relay, ids),
    tokensOf: (relay) => pool.tokensOf(relay),
    statusOf: (relay) => pool.statusOf(relay),
    probe: (relay) => pool.probe(relay),
    retrySoon: (relays) => pool.retrySoon(relays),
    recheck: () => pool.recheck(),
    close: () => pool.close(),
  };
}
