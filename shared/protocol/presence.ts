/**
 * What is true for a moment only: that somebody is writing, and how far they have read. A peer sends it straight to the
 * peers that it is linked with, for the screens of people. It is no part of the protocol: the core never hears of it,
 * nobody stores it or passes it on, and nothing is decided by it.
 */
import { assertNever } from '../assert.ts';
import type { Seq } from '../model.ts';
import { ByteReader } from './wire/byte-reader.ts';
import { ByteWriter } from './wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from './wire/utf8.ts';

/** What one peer's user does now. */
export type Presence =
  | Look
  /** Said again every few seconds while it goes on. */
  | { readonly kind: 'writing'; readonly isWriting: boolean }
  /** Everything up to this number has been on screen; 0 if they do not say. */
  | { readonly kind: 'has-read'; readonly seq: Seq }
  /** Asks the other peer to call this one where it listens, and to say whether it got through. */
  | { readonly kind: 'call-me' }
  | { readonly kind: 'called'; readonly isReached: boolean }
  /** What the computer's clock shows, milliseconds since 1970: said when a link comes up. */
  | { readonly kind: 'clock'; readonly at: number };

/** Members can see each other's part in the protocol, if those who are seen allow it. */
export type Look =
  /** Somebody would like to see it. Said again every few seconds while it goes on. */
  | { readonly kind: 'looks'; readonly isLooking: boolean }
  /** What has happened at a peer, as JSON of the facts of shared/trace, and what its clock shows. */
  | { readonly kind: 'shows'; readonly at: number; readonly facts: string };

/** First of the kind bytes of presence. The links' own begin at 0xf0. */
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

/** Null for what this version does not know, or what is damaged: it is not worth a link. */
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
