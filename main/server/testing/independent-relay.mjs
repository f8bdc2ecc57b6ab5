/** A relay that shares no code with this project, for tests. It closes when the test ends. */
import { once } from 'node:events';
import { EventRepository } from '@nostr-relay/common';
import { NostrRelay } from '@nostr-relay/core';
import { WebSocketServer } from 'ws';
import { onTestFinished } from 'vitest';

/** `@nostr-relay/core` with its events in memory. */
export async function independentRelay(options) {
  const events = [];
  const find = ({ authors, ids, limit, '#t': tags }) =>
    events
      .filter(
        (event) => (ids?.includes(event.id) ?? true) && (authors?.includes(event.pubkey) ?? true),
      )
      .filter(
        (event) =>
          tags === undefined ||
          event.tags.some(([name, value]) => name === 't' && tags.includes(value)),
      )
      .slice(0, limit);
  const repository = Object.assign(new EventRepository(), {
    isSearchSupported: () => false,
    upsert: (event) => {
      events.push(event);
      return { isDuplicate: false };
    },
    find,
    destroy: async () => {},
  });
  const relay = new NostrRelay(repository, { filterResultCacheTtl: 0, ...options });
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  server.on('connection', (socket) => {
    relay.handleConnection(socket);
    socket.on(
      'message',
      (/** @type {Buffer} */ data) => void relay.handleMessage(socket, JSON.parse(data.toString())),
    );
    socket.on('close', () => relay.handleDisconnect(socket));
  });
  await once(server, 'listening');
  onTestFinished(() => {
    server.close();
    return relay.destroy();
  });
  return `ws://127.0.0.1:${server.address().port}`;
}
