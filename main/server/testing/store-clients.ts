/** Bare clients of the stores, for what our own clients never send. */
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { request } from 'node:http';
import { onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { type ClubServer, relayUrlOf } from '../../../shared/mailbox/club-server.ts';
import {
  BLOSSOM_TOKEN_KIND,
  eventOf,
  secondsOf,
  signEvent,
  STORED_KIND,
} from '../../peer/mailbox/nostr/event.ts';
import { ada } from '../../peer/mailbox/nostr/testing/clients.ts';

export function letterOf(bytes = 2_048, at = Date.now(), tag: string | null = null) {
  return eventOf({ signer: ada.signer, tag, content: randomBytes(bytes) }, STORED_KIND, at);
}

export function blobOf(bytes = 17 * 1_024) {
  const body = randomBytes(bytes);
  return { body, hash: createHash('sha256').update(body).digest('hex') };
}

/** `forged` replaces fields after signing. */
export function tokenOf(tags: Record<string, string>, forged = {}): string {
  const now = secondsOf(Date.now());
  const all = Object.entries({ t: 'upload', expiration: String(now + 600), ...tags });
  const event = signEvent(
    { kind: BLOSSOM_TOKEN_KIND, created_at: now, tags: all, content: '' },
    ada.signer,
  );
  return `Nostr ${btoa(JSON.stringify({ ...event, ...forged }))}`;
}

/** Sends only the head. `status` is 0 if the connection ends without an answer. */
export function beginUpload(origin: string, authorization: string, bytes: number | null) {
  const headers = {
    authorization,
    connection: 'keep-alive',
    ...(bytes !== null && { 'content-length': bytes }),
  };
  const outgoing = request(`${origin}/upload`, { method: 'PUT', agent: false, headers });
  const status = new Promise<number>((resolve) => {
    outgoing
      .on('response', (response) => resolve(response.resume().statusCode ?? 0))
      .on('error', () => resolve(0));
  });
  onTestFinished(() => void outgoing.destroy());
  outgoing.flushHeaders();
  return { outgoing, status };
}

export function upload({ origin, pass }: ClubServer, { body, hash }: ReturnType<typeof blobOf>) {
  const { outgoing, status } = beginUpload(origin, tokenOf({ x: hash, pass }), body.length);
  outgoing.end(body);
  return status;
}

export async function dial(server: ClubServer) {
  const socket = new WebSocket(relayUrlOf(server)).on('error', () => undefined);
  onTestFinished(() => socket.terminate());
  const closed = new Promise<number>((resolve) => void socket.once('close', resolve));
  /** The ids of the events that have arrived. */
  const ids: string[] = [];
  const waiting: ((reply: unknown[]) => void)[] = [];
  socket.on('message', (data: Buffer) => {
    const reply = JSON.parse(data.toString());
    if (reply[0] === 'EVENT') ids.push(reply[2].id);
    else waiting.shift()?.(reply);
  });
  await once(socket, 'open');
  /** Resolves with the next reply that is not an event; empty if the connection closes first. */
  const ask = (...message: unknown[]) =>
    new Promise<unknown[]>((resolve) => {
      waiting.push(resolve);
      socket.send(JSON.stringify(message));
      void closed.then(() => resolve([]));
    });
  return { socket, closed, ids, ask };
}
