/** Nostr events (NIP-01), and how the mailbox's content is written as one. */
import { crypto } from '#platform/crypto';
import { LETTER_EXPIRY_MS, RETENTION_MS } from '../../../../shared/mailbox/state.ts';
import { secondsOf } from '../../../../shared/util/time-ranges.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { base64Of, bytesOfBase64 } from '../../../../shared/util/base64.ts';
import { bytesOfHex, hexOf } from '../../../util/bytes.ts';
import { wallNow } from '../../../util/clock.ts';
import {
  EVENT_BYTES_MAX,
  type OutgoingEvent,
  type RelayEvent,
} from '../../network/nostr-relays.ts';
import { schnorr } from '@noble/curves/secp256k1.js';

export { secondsOf };

export const STORED_KIND = 4_871;
/** Relays forward ephemeral kinds (NIP-01, 20000–29999), and keep such events for minutes at most. */
export const EPHEMERAL_KIND = 24_871;
/** BUD-01. */
export const BLOSSOM_TOKEN_KIND = 24_242;
/** NIP-42. */
const AUTH_KIND = 22_242;
const CONTENT_CHARS_MAX = Math.ceil(EVENT_BYTES_MAX / 3) * 4;
const TAGS_MAX = 8;
const HEX = /^[0-9a-f]*$/;
const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/;

/**
 * The latest signatures that are known to be valid, by event id. Each own event is read back from every relay, and checking a
 * signature takes milliseconds. The id is a hash that covers the author's key.
 */
const validSignatures = new Map<string, string>();
const VALID_SIGNATURES_MAX = 512;

export interface NostrEvent {
  readonly id: string;
  readonly pubkey: string;
  /** Seconds since 1970. */
  readonly created_at: number;
  readonly kind: number;
  readonly tags: readonly (readonly string[])[];
  readonly content: string;
  readonly sig: string;
}

export interface NostrFilter {
  readonly ids?: readonly string[];
  readonly kinds?: readonly number[];
  readonly authors?: readonly string[];
  readonly '#t'?: readonly string[];
  readonly since?: number;
  readonly until?: number;
  readonly limit?: number;
}

export function randomSigner(): Uint8Array {
  return schnorr.utils.randomSecretKey(crypto.randomFill(new Uint8Array(48)));
}

function hashOf(event: Omit<NostrEvent, 'id' | 'sig'>): Uint8Array {
  const { content, created_at, kind, pubkey, tags } = event;
  return crypto.sha256(encodeUtf8(JSON.stringify([0, pubkey, created_at, kind, tags, content])));
}

export function signEvent(
  fields: Omit<NostrEvent, 'id' | 'pubkey' | 'sig'>,
  signer: Uint8Array,
): NostrEvent {
  const unsigned = { ...fields, pubkey: hexOf(schnorr.getPublicKey(signer)) };
  const hash = hashOf(unsigned);
  const sig = schnorr.sign(hash, signer, crypto.randomFill(new Uint8Array(32)));
  const event = { ...unsigned, id: hexOf(hash), sig: hexOf(sig) };
  cacheSignature(event);
  return event;
}

function cacheSignature({ id, sig }: NostrEvent): void {
  if (validSignatures.size === VALID_SIGNATURES_MAX) validSignatures.clear();
  validSignatures.set(id, sig);
}

/** Builds and signs the Nostr event for the mailbox's content. Throws if the content is too large. */
export function eventOf(
  { content, createdAt, signer, tag }: OutgoingEvent,
  kind: number,
  now = createdAt ?? wallNow(),
): NostrEvent {
  if (content.length > EVENT_BYTES_MAX)
    throw new RangeError(`An event has ${content.length} bytes`);
  const created_at = secondsOf(now);
  // Events with a tag are about joining. They expire sooner (NIP-40), since the holders of an invite can read some of them.
  const expiryMs = kind === STORED_KIND && tag === null ? LETTER_EXPIRY_MS : RETENTION_MS;
  const tags = [
    ['expiration', String(created_at + secondsOf(expiryMs))],
    ...(tag === null ? [] : [['t', tag]]),
  ];
  return signEvent({ created_at, kind, tags, content: base64Of(content) }, signer);
}

export function authEventOf(relay: string, challenge: string, signer: Uint8Array): NostrEvent {
  const tags = [
    ['relay', relay],
    ['challenge', challenge],
  ];
  return signEvent(
    { created_at: secondsOf(wallNow()), kind: AUTH_KIND, tags, content: '' },
    signer,
  );
}

/** The cheap checks: whether `value` has the form of one of the mailbox's events. */
export function isMailEvent(value: unknown): value is NostrEvent {
  if (typeof value !== 'object' || value === null) return false;
  const { content, created_at, id, kind, pubkey, sig, tags } = value as Record<string, unknown>;
  return (
    (kind === STORED_KIND || kind === EPHEMERAL_KIND) &&
    isHex(id, 64) &&
    isHex(pubkey, 64) &&
    isHex(sig, 128) &&
    typeof created_at === 'number' &&
    created_at >= 0 &&
    Number.isInteger(created_at) &&
    Number.isSafeInteger(created_at * 1_000) &&
    Array.isArray(tags) &&
    tags.length <= TAGS_MAX &&
    tags.every(isTag) &&
    typeof content === 'string' &&
    content.length <= CONTENT_CHARS_MAX &&
    content.length % 4 === 0
  );
}

function isHex(value: unknown, digits: number): boolean {
  return typeof value === 'string' && value.length === digits && HEX.test(value);
}

function isTag(value: unknown): boolean {
  return Array.isArray(value) && value.every((part) => typeof part === 'string');
}

export function tagOf(event: NostrEvent): string | null {
  return tagValueOf(event, 't');
}

export function tagValueOf({ tags }: NostrEvent, name: string): string | null {
  return tags.find(([first]) => first === name)?.[1] ?? null;
}

/** Checks the id, then the signature. */
export function isAuthentic(event: NostrEvent): boolean {
  const hash = hashOf(event);
  if (hexOf(hash) !== event.id) return false;
  if (validSignatures.get(event.id) === event.sig) return true;
  if (!schnorr.verify(bytesOfHex(event.sig), hash, bytesOfHex(event.pubkey))) return false;
  cacheSignature(event);
  return true;
}

/** Null if the content is not base64, or too long. */
export function relayEventOf(event: NostrEvent): RelayEvent | null {
  if (!BASE64.test(event.content)) return null;
  const content = bytesOfBase64(event.content);
  if (content.length > EVENT_BYTES_MAX) return null;
  return {
    id: event.id,
    author: event.pubkey,
    createdAt: event.created_at * 1_000,
    tag: tagOf(event),
    content,
  };
}
