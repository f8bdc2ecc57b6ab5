/** Nostr relays in memory. This file stands in for main/server/testing/test-relay.ts. */
import { FakeRelay } from '../../main/peer/mailbox/nostr/testing/fake-relays.ts';
import type { WebSockets } from '../../main/peer/platform/websocket.ts';
import type { TestRelay, TestRelayOptions } from '../../main/server/testing/test-relay.ts';
import { nextPort, passesGuard } from './http.ts';
import { socketBehindLine } from './slow-line.ts';

/** By URL, without a query or a last slash. */
export const relays = new Map<string, FakeRelay>();

/** Removes all relays, and returns the sockets that reach the new ones. */
export function resetRelays(): WebSockets {
  relays.clear();
  return {
    hasKeepalive: true,
    connect(dialled, { isPublicOnly }, listener) {
      const isForbidden = isPublicOnly && !passesGuard(new URL(dialled));
      const relay = relays.get(dialled.replace(/\/?(?:\?.*)?$/, ''));
      if (relay !== undefined && !isForbidden)
        return socketBehindLine((near) => relay.connect(near), listener);
      const timer = setTimeout(() => listener.ended(isForbidden ? 'forbidden' : 'lost'));
      return { send: () => undefined, close: () => clearTimeout(timer) };
    },
  };
}

export function startTestRelay({ port, ...faults }: TestRelayOptions = {}): Promise<TestRelay> {
  const relay = new FakeRelay(`ws://127.0.0.1:${port || nextPort()}`, faults);
  relays.set(relay.url, relay);
  const close = (): Promise<void> => Promise.resolve(relay.disappear());
  return Promise.resolve(Object.assign(relay, { close }));
}
