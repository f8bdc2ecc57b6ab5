/** The values and limits of the mailbox's control records. */
import type { PeerInfo } from '../model.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { ValueOf } from './declaration.ts';
import { unsignedMailKeys } from './layouts/members.ts';
import type { CHECKPOINT, MAILBOX } from './record-types.ts';

export const RELAYS_MAX = 8;
const URL_BYTES_MAX = 200;
/** A WebSocket URL without credentials, query or fragment. */
const RELAY_URL = /^wss?:\/\/(?:[a-z0-9.-]+|\[[0-9a-f:.]+\])(?::\d{1,5})?(?:\/[\w./~-]*)?$/;

/** An admin's choice of relays. An empty list switches the mailbox off. */
export type RelayChoice = ValueOf<typeof MAILBOX>;

/** The public keys with which one device sends and receives mail. They are made for one group. */
export interface MailKeys {
  /** The device, with its id and name at the time of signing. The address is empty. */
  readonly member: PeerInfo;
  /** BIP-340 key that signs its Nostr events, hex. */
  readonly nostr: string;
  /** The lasting X25519 key, hex. Nothing is sealed for it that has a message. */
  readonly box: string;
  /** Its weekly X25519 key at the time of signing, hex; its letters announce the later ones. Stored keys may lack it. */
  readonly weeklyBox?: string | undefined;
  /**
   * Made with the device's identity key over {@link mailKeysSignedBytes}, so that the admitting member can publish the
   * keys on its behalf.
   */
  readonly signature: Uint8Array;
}

/** A voter's statement that the log is committed up to `seq`, with this chain hash. */
export type CheckpointRecord = ValueOf<typeof CHECKPOINT>;

/** Checks the form only. Whether a relay may be contacted is decided when it is dialled. */
export function isRelayUrl(url: string): boolean {
  return url.length <= URL_BYTES_MAX && RELAY_URL.test(url);
}

export function mailKeysSignedBytes(keys: Omit<MailKeys, 'signature'>): Uint8Array {
  const w = new ByteWriter();
  w.bytes(encodeUtf8('lockstep mail keys\0'));
  unsignedMailKeys.write(w, keys);
  if (keys.weeklyBox !== undefined) w.key(keys.weeklyBox);
  return w.take();
}
