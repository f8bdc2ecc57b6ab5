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

/** With the current pass. */
export const serverRelay = { url: '' };
/** Stands for the server's relay when it is dialled with another pass. */
const REFUSING_RELAY = 'wss://refusing.test';

let relays: readonly FakeRelay[] = [];

/** Replaces all relays by empty ones. */
export function createRelays(): WebSockets {
  const created = fakeRelays([...RELAYS, SERVER_RELAY, REFUSING_RELAY].map((url) => ({ url })));
  relays = created.relays;
  relayAt(REFUSING_RELAY).disappear();
  return {
    ...created.webSockets,
    connect: (dialled, ...rest) => {
      const url = publicUrlOf(dialled);
      const isRefused = url.startsWith(SERVER_RELAY) && !url.startsWith(serverRelay.url);
      return created.webSockets.connect(isRefused ? REFUSING_RELAY : url, ...rest);
    },
  };
}

export function relayAt(url: string): FakeRelay {
  return must(
    relays.find((relay) => relay.url === url),
    `${url} is a relay`,
  );
}
