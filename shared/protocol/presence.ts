/**
 * Ephemeral presence frames: typing indicators, read receipts, reachability probes, clock readings and shared traces.
 * They go directly to connected peers and are outside the consensus protocol: the core never sees them, and they are
 * neither persisted nor forwarded.
 */
import { assertNever } from '../assert.ts';
import type { Seq } from '../model.ts';
import { ByteReader } from './wire/byte-reader.ts';
import { ByteWriter } from './wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from './wire/utf8.ts';

export type Presence =
  | TracePresence
  /** Typing indicator, repeated every few seconds while the user types. */
  | { readonly kind: 'writing'; readonly isWriting: boolean }
  /** Read receipt: everything up to this seq has been on screen; 0 if the user does not share that. */
  | { readonly kind: 'has-read'; readonly seq: Seq }
  /** Dial-back request: asks the recipient to dial the sender's listening address and report the result. */
  | { readonly kind: 'call-me' }
  | { readonly kind: 'called'; readonly isReached: boolean }
  /** The sender's wall clock, milliseconds since 1970; sent on each new connection. */
  | { readonly kind: 'clock'; readonly at: number };

/** Trace sharing: a member can inspect another peer's protocol activity if that peer allows it. */
export type TracePresence =
  /** Subscribes to the recipient's trace; repeated every few seconds while the subscription lasts. */
  | { readonly kind: 'looks'; readonly isLooking: boolean }
  /** The sender's trace events (shared/trace) as JSON, and its clock. */
  | { readonly kind: 'shows'; readonly at: number; readonly facts: string };

/** First kind byte of presence frames. Connection-level frames start at 0xf0. */
export const PRESENCE_KINDS_FROM = 0xe0;

const WRITING = 0xe0;
const HAS_READ = 0xe1;
const LOOKS = 0xe2;
const SHOWS = 0xe3;
const CALL_ME = 0xe4;
const CALLED = 0xe5;
const CLOCK = 0xe6;

const shared = new ByteWriter();

/** The payload of one frame, with `headroom` zero bytes in front for the caller's own header. */
export function encodePresence(presence: Presence, headroom = 0): Uint8Array {
  shared.reset(headroom);
  switch (presence.kind) {
    case 'writing':
      shared.u8(WRITING);
      shared.u8(presence.isWriting ? 1 : 0);
      break;
    case 'has-read':
      shared.u8(HAS_READ);
      shared.u53(presence.seq);
      break;
    case 'looks':
      shared.u8(LOOKS);
      shared.u8(presence.isLooking ? 1 : 0);
      break;
    case 'shows':
      shared.u8(SHOWS);
      shared.f64(presence.at);
      shared.bytes(encodeUtf8(presence.facts));
      break;
    case 'call-me':
      shared.u8(CALL_ME);
      break;
    case 'called':
      shared.u8(CALLED);
      shared.u8(presence.isReached ? 1 : 0);
      break;
    case 'clock':
      shared.u8(CLOCK);
      shared.f64(presence.at);
      break;
    default:
      assertNever(presence, 'presence');
  }
  return shared.take();
}

/** Returns null for an unknown or malformed frame, which is no reason to close the connection. */
export function decodePresence(bytes: Uint8Array): Presence | null {
  const reader = new ByteReader(bytes);
  const presence = readPresence(reader);
  return reader.error === null ? presence : null;
}

function readPresence(reader: ByteReader): Presence | null {
  switch (reader.u8()) {
    case WRITING:
      return { kind: 'writing', isWriting: reader.flag() };
    case HAS_READ:
      return { kind: 'has-read', seq: reader.u53() };
    case LOOKS:
      return { kind: 'looks', isLooking: reader.flag() };
    case SHOWS: {
      const at = reader.f64();
      const facts = decodeUtf8(reader.bytes(reader.remaining));
      return facts === null ? null : { kind: 'shows', at, facts };
    }
    case CALL_ME:
      return { kind: 'call-me' };
    case CALLED:
      return { kind: 'called', isReached: reader.flag() };
    case CLOCK:
      return { kind: 'clock', at: reader.f64() };
    default:
      return null;
  }
}
