/** Helpers for tests of the relay pool. */
import { allSince } from '../../../../../shared/util/time-ranges.ts';
import { hexOf } from '../../../../util/bytes.ts';
import type { Logger } from '../../../../util/logger.ts';
import type {
  PostPriority,
  RelayFilter,
  RelayEvent,
  Relays,
} from '../../../network/nostr-relays.ts';
import { schnorr } from '@noble/curves/secp256k1.js';

const ignore = () => {};
export const silentLogger: Logger = {
  debug: ignore,
  info: ignore,
  warn: ignore,
  error: ignore,
};

export function authorOf(seed: number) {
  const signer = new Uint8Array(32).fill(seed);
  return { signer, key: hexOf(schnorr.getPublicKey(signer)) };
}

export const ada = authorOf(1);

export function textEvent(text: string, tag: string | null = null, signer = ada.signer) {
  return { signer, tag, content: new TextEncoder().encode(text) };
}

export function post(
  pool: Relays,
  relays: readonly string[],
  text: string,
  {
    priority = 'text' as PostPriority,
    tag = null as string | null,
    signal = new AbortController().signal,
  } = {},
) {
  return pool.post({
    relays,
    priority: () => priority,
    build: () => Promise.resolve(textEvent(text, tag)),
    signal,
  });
}

/** Subscribes, to Ada's events by default, and records what the listener hears. */
export function listen(
  pool: Relays,
  partial: Partial<RelayFilter>,
  since = (_relay: string, _key: string) => 0,
) {
  const filter = { relays: [], authors: [ada.key], tags: [], ...partial };
  const heard = {
    events: [] as RelayEvent[],
    texts: [] as string[],
    served: [] as [relay: string, id: string][],
    synced: [] as string[],
    changes: 0,
  };
  const subscription = pool.subscribe(filter, {
    unread: (relay, key) => [allSince(since(relay, key))],
    event: (event) => {
      heard.events.push(event);
      heard.texts.push(new TextDecoder().decode(event.content));
    },
    served: (relay, { id }) => void heard.served.push([relay, id]),
    synced: (relay) => void heard.synced.push(relay),
    changed: () => void heard.changes++,
  });
  return Object.assign(heard, { filter, subscription });
}
