/** Relays in memory: two public ones, and that of the club server. */
import {
  type FakeRelay,
  fakeRelays,
} from '../../../main/peer/mailbox/nostr/testing/fake-relays.ts';
import type { WebSockets } from '../../../main/peer/platform/websocket.ts';
import { must } from '../../../shared/util/assert.ts';
import { publicUrlOf, SERVER_ORIGIN } from './file-servers.ts';

export const RELAYS = ['wss://relay0.test', 'wss://relay1.test'] as const;
export const SERVER_RELAY = SERVER_ORIGIN.replace('http', 'ws');

let relays: readonly FakeRelay[] = [];

/** Replaces all relays by empty ones. */
export function createRelays(): WebSockets {
  const created = fakeRelays([...RELAYS, SERVER_RELAY].map((url) => ({ url })));
  relays = created.relays;
  return {
    ...created.webSockets,
    connect: (url, ...rest) => created.webSockets.connect(publicUrlOf(url), ...rest),
  };
}

export function relayAt(url: string): FakeRelay {
  return must(
    relays.find((relay) => relay.url === url),
    `${url} is a relay`,
  );
}
