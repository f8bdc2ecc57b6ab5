/**
 * The part of a letter that is about Web Push. It follows the other fields; an old letter lacks it.
 *
 *     can push 1 · time 8 · claimed · released · pushed to · held · count 1 · signed subscription …
 */
import type { PeerKey } from '../model.ts';
import type { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import { decodeSubscription, type Subscription } from './subscription.ts';

/** Size limit of a subscription's content; every valid subscription is smaller. */
const CONTENT_BYTES_MAX = 12 * 1024;
/** Owner, version, length and signature. */
const FRAMING_BYTES = 32 + 8 + 2 + 64;

/** A device's push subscription, which any member may pass on. It holds a private key, so it only travels sealed. */
export interface SignedSubscription {
  readonly owner: PeerKey;
  /** The subscription with the highest version wins. */
  readonly version: number;
  /** The JSON of `encodeSubscription`; empty for a withdrawal. */
  readonly content: string;
  /** The owner's signature over {@link subscriptionSignedBytes}; hex. */
  readonly signature: string;
}

export interface PushClaim {
  /** The sender's wall clock. */
  readonly at: number;
  /**
   * The messages whose push notifications the sender will send, plus those in the letter that some peer has claimed before. Identified by
   * {@link shortIdOf}.
   */
  readonly claimed: readonly number[];
  /** The messages that the sender had claimed, but whose push notifications it has failed to send. */
  readonly released: readonly number[];
  /** The devices to which the sender is sending a push notification now, by `shortKeyOf`. */
  readonly pushedTo: readonly number[];
}

export interface PushSection extends PushClaim {
  /** Whether the sender can send push notifications. False for a browser peer without a push forwarder. */
  readonly canPush: boolean;
  /** The subscriptions that the sender has, by the {@link shortIdOf} their {@link subscriptionIdOf}. */
  readonly held: readonly number[];
  readonly subscriptions: readonly SignedSubscription[];
}

/** A subscription's id, which lets the mailbox track it like a record. */
export function subscriptionIdOf({ signature }: SignedSubscription): string {
  return signature.slice(0, 16);
}

/** The last 32 bits of an id. */
export function shortIdOf(id: string): number {
  return Number.parseInt(id.slice(-8), 16);
}

/** A list of 32-bit ids, such as those of {@link shortIdOf}. */
export function writeShortIds(w: ByteWriter, ids: readonly number[]): void {
  w.u16(ids.length);
  for (const id of ids) w.u32(id);
}

export function readShortIds(r: ByteReader, max = Infinity): readonly number[] {
  const length = r.count(r.u16(), 4);
  if (length > max) r.fail('too many items');
  return Array.from({ length }, () => r.u32());
}

/** The first subscriptions that fit. */
export function subscriptionsWithin(
  bytes: number,
  all: readonly SignedSubscription[],
): readonly SignedSubscription[] {
  let used = 0;
  return all.filter(({ content }) => (used += FRAMING_BYTES + encodeUtf8(content).length) <= bytes);
}

type Unsigned = Omit<SignedSubscription, 'signature'>;

function writeUnsigned(w: ByteWriter, { content, owner, version }: Unsigned): void {
  const bytes = encodeUtf8(content);
  w.key(owner);
  w.u53(version);
  w.u16(bytes.length);
  w.bytes(bytes);
}

export function subscriptionSignedBytes(subscription: Unsigned): Uint8Array {
  const w = new ByteWriter();
  w.bytes(encodeUtf8('lockstep subscription\0'));
  writeUnsigned(w, subscription);
  return w.take();
}

export function writeSubscriptions(w: ByteWriter, all: readonly SignedSubscription[]): void {
  w.u8(all.length);
  for (const subscription of all) {
    writeUnsigned(w, subscription);
    // The 64-byte hex signature is written as two 32-byte keys.
    w.key(subscription.signature.slice(0, 64));
    w.key(subscription.signature.slice(64));
  }
}

/** The caller verifies the signatures. */
export function readSubscriptions(r: ByteReader): readonly SignedSubscription[] {
  return Array.from({ length: r.count(r.u8(), FRAMING_BYTES) }, () => {
    const owner = r.key();
    const version = r.u53();
    const bytes = r.bytes(r.u16());
    const content = bytes.length > CONTENT_BYTES_MAX ? null : decodeUtf8(bytes);
    if (content === null) r.fail('malformed subscription');
    return { owner, version, content: content ?? '', signature: r.key() + r.key() };
  });
}

export function writePushSection(w: ByteWriter, section: PushSection): void {
  w.u8(Number(section.canPush));
  w.u53(section.at);
  for (const ids of [section.claimed, section.released, section.pushedTo, section.held])
    writeShortIds(w, ids);
  writeSubscriptions(w, section.subscriptions);
}

export function readPushSection(r: ByteReader): PushSection {
  return {
    canPush: r.flag(),
    at: r.u53(),
    claimed: readShortIds(r),
    released: readShortIds(r),
    pushedTo: readShortIds(r),
    held: readShortIds(r),
    subscriptions: readSubscriptions(r),
  };
}

/** The subscription that its owner has signed; null if it is malformed. */
export function subscriptionIn({ content, owner }: SignedSubscription): Subscription | null {
  return decodeSubscription(encodeUtf8(content), owner);
}
