/**
 * Encodings of the mailbox's control records.
 *
 *     mailbox       count 1 · (length 1 · relay URL) …
 *     mailbox key   member · Nostr key 32 · X25519 key 32 · signature of the member 64; empty to withdraw the author's keys
 *     checkpoint    seq 8 · hash 32
 */
import type { PeerInfo, Seq } from '../model.ts';
import { ByteReader, decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { HASH_BYTES, readMember, readText, writeMember } from '../protocol/wire/entry-codec.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { SIGNATURE_BYTES } from './record.ts';

export const RELAYS_MAX = 8;
const URL_BYTES_MAX = 200;
/** A WebSocket URL without credentials, query or fragment. */
const RELAY_URL = /^wss?:\/\/(?:[a-z0-9.-]+|\[[0-9a-f:.]+\])(?::\d{1,5})?(?:\/[\w./~-]*)?$/;

/** An admin's choice of relays. An empty list switches the mailbox off. */
export interface RelayChoice {
  readonly relays: readonly string[];
}

/** The public keys with which one device sends and receives mail. They are made for one group. */
export interface MailKeys {
  /** The device, with its id and name at the time of signing. The address is empty. */
  readonly member: PeerInfo;
  /** BIP-340 key that signs its Nostr events, hex. */
  readonly nostr: string;
  /** X25519 key, hex. */
  readonly box: string;
  /**
   * Made with the device's identity key over {@link mailKeysSignedBytes}, so that the admitting member can publish the
   * keys on its behalf.
   */
  readonly signature: Uint8Array;
}

/** A voter's statement that the log is committed up to `seq`, with this chain hash. */
export interface CheckpointRecord {
  readonly seq: Seq;
  readonly hash: Uint8Array;
}

/** Checks the form only. Whether a relay may be contacted is decided when it is dialled. */
export function isRelayUrl(url: string): boolean {
  return url.length <= URL_BYTES_MAX && RELAY_URL.test(url);
}

export function encodeRelayChoice({ relays }: RelayChoice): Uint8Array {
  const w = new ByteWriter();
  w.u8(relays.length);
  for (const url of relays) {
    w.u8(url.length);
    w.bytes(encodeUtf8(url));
  }
  return w.take();
}

/** Null if malformed. */
export function decodeRelayChoice(content: Uint8Array): RelayChoice | null {
  const r = new ByteReader(content);
  const count = r.u8();
  if (count > RELAYS_MAX) return null;
  const relays = Array.from({ length: count }, () => readText(r, r.u8(), URL_BYTES_MAX));
  r.end();
  return r.error === null && relays.every(isRelayUrl) ? { relays } : null;
}

function writeUnsigned(w: ByteWriter, { box, member, nostr }: Omit<MailKeys, 'signature'>): void {
  writeMember(w, member);
  w.key(nostr);
  w.key(box);
}

export function mailKeysSignedBytes(keys: Omit<MailKeys, 'signature'>): Uint8Array {
  const w = new ByteWriter();
  w.bytes(encodeUtf8('lockstep mail keys\0'));
  writeUnsigned(w, keys);
  return w.take();
}

export function writeMailKeys(w: ByteWriter, keys: MailKeys): void {
  writeUnsigned(w, keys);
  w.bytes(keys.signature);
}

export function readMailKeys(r: ByteReader): MailKeys {
  const member = readMember(r);
  if (member.address !== '') r.fail('mail keys have no address');
  return { member, nostr: r.key(), box: r.key(), signature: r.bytes(SIGNATURE_BYTES).slice() };
}

/** Null encodes a withdrawal. */
export function encodeMailKeys(keys: MailKeys | null): Uint8Array {
  const w = new ByteWriter();
  if (keys !== null) writeMailKeys(w, keys);
  return w.take();
}

/** Null if malformed. */
export function decodeMailKeys(content: Uint8Array): { readonly keys: MailKeys | null } | null {
  return decodeWhole(content, (r) => ({ keys: r.remaining === 0 ? null : readMailKeys(r) }));
}

export function encodeCheckpointRecord({ hash, seq }: CheckpointRecord): Uint8Array {
  const w = new ByteWriter();
  w.u53(seq);
  w.bytes(hash);
  return w.take();
}

/** Null if malformed. */
export function decodeCheckpointRecord(content: Uint8Array): CheckpointRecord | null {
  return decodeWhole(content, (r) => ({ seq: r.u53(), hash: r.bytes(HASH_BYTES) }));
}
