/**
 * The two ephemeral events of WebRTC signalling. A member's offer is an envelope for the computers, under the group's tag. A
 * joining browser's is a secretbox under the invite's tag. The answer has its offer's tag.
 *
 *     offer    reply key 32 · seconds since 1970 4 · attempt 1 · session description
 *     answer   secretbox, with the reply key, of the session description
 */
import { ByteReader } from '../../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../../shared/protocol/wire/byte-writer.ts';
import { KEY_BYTES } from '../../../../shared/protocol/wire/key.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { hexOf } from '../../../util/bytes.ts';
import { hmac } from '../../keys/identity.ts';
import { openWithKey, sealWithKey } from '../../sealing/envelope.ts';
import type { Rendezvous } from '../joining/join-request.ts';

/** A description with a dozen candidates has 2 kB. */
const SDP_BYTES_MAX = 8 * 1024;

export interface SdpOffer {
  /** The secretbox key that encrypts the answer. It is random for each offer, so it also serves as the offer's id. */
  readonly replyKey: Uint8Array;
  readonly sentAt: number;
  readonly attempt: number;
  readonly sdp: string;
}

export function memberTagOf(groupId: Uint8Array): string {
  return hexOf(hmac(groupId, encodeUtf8('lockstep signalling tag\0')));
}

/** Differs from the key of join requests, so that neither can pass for the other. */
export function offerKeyOf({ key }: Rendezvous): Uint8Array {
  return hmac(key, encodeUtf8('lockstep offer key\0'));
}

export function encodeOffer({ attempt, replyKey, sdp, sentAt }: SdpOffer): Uint8Array {
  const w = new ByteWriter();
  w.bytes(replyKey);
  w.u32(Math.floor(sentAt / 1_000));
  w.u8(attempt % 256);
  w.bytes(encodeUtf8(sdp).subarray(0, SDP_BYTES_MAX));
  return w.take();
}

export function decodeOffer(content: Uint8Array): SdpOffer | null {
  const r = new ByteReader(content);
  const replyKey = r.bytes(KEY_BYTES);
  const seconds = r.u32();
  const attempt = r.u8();
  const sdp = sdpOf(r.bytes(r.remaining));
  if (r.error !== null || sdp === null) return null;
  return { replyKey, sentAt: seconds * 1_000, attempt, sdp };
}

export function sealAnswer(replyKey: Uint8Array, sdp: string): Uint8Array {
  return sealWithKey(replyKey, encodeUtf8(sdp));
}

export function openAnswer(replyKey: Uint8Array, sealed: Uint8Array): string | null {
  const content = openWithKey(replyKey, sealed);
  return content === null ? null : sdpOf(content);
}

/** The description of a data channel is ASCII. */
function sdpOf(bytes: Uint8Array): string | null {
  const text = bytes.length > SDP_BYTES_MAX ? '' : String.fromCharCode(...bytes);
  return /^v=0[\r\n -~]+$/.test(text) ? text : null;
}
