/**
 * Ephemeral frames: typing indicators, read receipts, reachability probes, clock readings and shared traces.
 * They go directly to connected peers and are outside the consensus protocol: the core never sees them, and they are
 * neither persisted nor forwarded.
 */
import type { Seq } from '../model.ts';
import { assertNever } from '../util/assert.ts';
import { type PendingReads, readPendingReads, writePendingReads } from './pending-reads.ts';
import { readTopicReads, type TopicReads, writeTopicReads } from './topic-reads.ts';
import { ByteReader } from './wire/byte-reader.ts';
import { ByteWriter } from './wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from './wire/utf8.ts';

export type EphemeralFrame =
  | TraceFrame
  /** Typing indicator, repeated every few seconds while the user types. */
  | { readonly kind: 'typing'; readonly isTyping: boolean }
  /** Read receipt: everything up to this seq has been on screen; 0 if the user does not share that. */
  | {
      readonly kind: 'read-receipt';
      readonly seq: Seq;
      readonly pending?: PendingReads;
      readonly topics?: TopicReads;
    }
  /** Dial-back request: asks the recipient to dial the sender's listening address and report the result. */
  | { readonly kind: 'dial-back' }
  | { readonly kind: 'dial-back-result'; readonly isReached: boolean }
  /** The sender's wall clock, milliseconds since 1970; sent on each new connection. */
  | { readonly kind: 'clock'; readonly at: number };

export type ReadReceipt = Extract<EphemeralFrame, { readonly kind: 'read-receipt' }>;

export function readReceiptOf(seq: Seq, pending?: PendingReads, topics?: TopicReads): ReadReceipt {
  return { kind: 'read-receipt', seq, ...(pending && { pending }), ...(topics && { topics }) };
}

/** Trace sharing: a member can inspect another peer's protocol activity if that peer allows it. */
export type TraceFrame =
  /** Subscribes to the recipient's trace; repeated every few seconds while the subscription lasts. */
  | { readonly kind: 'trace-subscribe'; readonly isSubscribed: boolean }
  /** The sender's trace events (shared/trace) as JSON, and its clock. */
  | { readonly kind: 'trace-events'; readonly at: number; readonly eventsJson: string };

/** First kind byte of ephemeral frames. Connection-level frames start at 0xf0. */
export const EPHEMERAL_KINDS_FROM = 0xe0;

const TYPING = 0xe0;
const HAS_READ = 0xe1;
const TRACE_SUBSCRIBE = 0xe2;
const TRACE_EVENTS = 0xe3;
const DIAL_BACK = 0xe4;
const DIAL_BACK_RESULT = 0xe5;
const CLOCK = 0xe6;

const shared = new ByteWriter();

/** The payload of one frame, with `headroom` zero bytes in front for the caller's own header. */
export function encodeEphemeral(frame: EphemeralFrame, headroom = 0): Uint8Array {
  shared.reset(headroom);
  switch (frame.kind) {
    case 'typing':
      shared.u8(TYPING);
      shared.u8(frame.isTyping ? 1 : 0);
      break;
    case 'read-receipt':
      shared.u8(HAS_READ);
      shared.u53(frame.seq);
      if (frame.pending ?? frame.topics) writePendingReads(shared, frame.pending ?? []);
      if (frame.topics !== undefined) writeTopicReads(shared, frame.topics);
      break;
    case 'trace-subscribe':
      shared.u8(TRACE_SUBSCRIBE);
      shared.u8(frame.isSubscribed ? 1 : 0);
      break;
    case 'trace-events':
      shared.u8(TRACE_EVENTS);
      shared.f64(frame.at);
      shared.bytes(encodeUtf8(frame.eventsJson));
      break;
    case 'dial-back':
      shared.u8(DIAL_BACK);
      break;
    case 'dial-back-result':
      shared.u8(DIAL_BACK_RESULT);
      shared.u8(frame.isReached ? 1 : 0);
      break;
    case 'clock':
      shared.u8(CLOCK);
      shared.f64(frame.at);
      break;
    default:
      assertNever(frame, 'ephemeral frame');
  }
  return shared.take();
}

/** Returns null for an unknown or malformed frame, which is no reason to close the connection. */
export function decodeEphemeral(bytes: Uint8Array): EphemeralFrame | null {
  const reader = new ByteReader(bytes);
  const frame = readEphemeral(reader);
  return reader.error === null ? frame : null;
}

function readEphemeral(reader: ByteReader): EphemeralFrame | null {
  switch (reader.u8()) {
    case TYPING:
      return { kind: 'typing', isTyping: reader.flag() };
    case HAS_READ:
      return {
        kind: 'read-receipt',
        seq: reader.u53(),
        ...(reader.remaining > 0 && { pending: readPendingReads(reader) }),
        ...(reader.remaining > 0 && { topics: readTopicReads(reader) }),
      };
    case TRACE_SUBSCRIBE:
      return { kind: 'trace-subscribe', isSubscribed: reader.flag() };
    case TRACE_EVENTS: {
      const at = reader.f64();
      const eventsJson = decodeUtf8(reader.bytes(reader.remaining));
      return eventsJson === null ? null : { kind: 'trace-events', at, eventsJson };
    }
    case DIAL_BACK:
      return { kind: 'dial-back' };
    case DIAL_BACK_RESULT:
      return { kind: 'dial-back-result', isReached: reader.flag() };
    case CLOCK:
      return { kind: 'clock', at: reader.f64() };
    default:
      return null;
  }
}
