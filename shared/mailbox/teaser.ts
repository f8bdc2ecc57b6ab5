/**
 * A teaser: the group's description and pinned messages, which an inviter leaves in the mailbox for the holders of one invite. A joining
 * peer shows it until its welcome arrives, and sends the included doorbell, a prepared push notification for the inviter.
 *
 *     written at 8 · description · doorbell · count 1 · count × (author · text)        a text is length 2 · UTF-8
 *     doorbell: count 1 · count × (expiry 8 · authorization) · unless the count is 0: endpoint · topic · body
 */
import { truncateWithEllipsis } from '../markup/truncate.ts';
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { Doorbell } from '../push/doorbell.ts';

/** Room for the longest description, a doorbell and several long pins. */
export const TEASER_BYTES = 16_000;
/** Twice a doorbell's usual size. A larger one is left out. */
const DOORBELL_BYTES_MAX = 9_000;
/** In UTF-16 units. */
const PIN_LENGTH_MAX = 1_000;

export interface TeaserPin {
  /** The author's name. */
  readonly author: string;
  readonly text: string;
}

export interface Teaser {
  /** Empty if the group has none. */
  readonly description: string;
  /** The latest pin first. */
  readonly pins: readonly TeaserPin[];
}

export interface DatedTeaser {
  readonly teaser: Teaser;
  readonly doorbell: Doorbell | null;
  /** By the inviter's clock. The latest teaser replaces the others. */
  readonly writtenAt: number;
}

export function isEmptyTeaser({ description, pins }: Teaser): boolean {
  return description === '' && pins.length === 0;
}

/** Always {@link TEASER_BYTES} long. Long pins are shortened, and the oldest are left out if they don't fit. */
export function encodeTeaser({ doorbell, teaser, writtenAt }: DatedTeaser): Uint8Array {
  const w = new ByteWriter();
  w.u53(writtenAt);
  writeText(w, teaser.description);
  const bell = encodeDoorbell(doorbell);
  w.bytes(bell.length > DOORBELL_BYTES_MAX ? encodeDoorbell(null) : bell);
  const pins = new ByteWriter();
  let [count, length] = [0, 0];
  for (const { author, text } of teaser.pins) {
    writeText(pins, author);
    writeText(pins, truncateWithEllipsis(text, PIN_LENGTH_MAX));
    if (w.length + 1 + pins.length > TEASER_BYTES) break;
    [count, length] = [count + 1, pins.length];
  }
  w.u8(count);
  w.bytes(pins.peek().subarray(0, length));
  const padded = new Uint8Array(TEASER_BYTES);
  padded.set(w.peek());
  return padded;
}

/** Ignores what follows the pins: padding, or fields of a later version. */
export function decodeTeaser(bytes: Uint8Array): DatedTeaser | null {
  const r = new ByteReader(bytes);
  const [writtenAt, description, doorbell] = [r.u53(), readText(r), readDoorbell(r)];
  const pins = Array.from({ length: r.u8() }, () => ({ author: readText(r), text: readText(r) }));
  return r.error === null ? { teaser: { description, pins }, doorbell, writtenAt } : null;
}

function encodeDoorbell(doorbell: Doorbell | null): Uint8Array {
  if (doorbell === null || doorbell.tokens.length === 0) return Uint8Array.of(0);
  const w = new ByteWriter();
  w.u8(doorbell.tokens.length);
  for (const { authorization, expiresAt } of doorbell.tokens) {
    w.u53(expiresAt);
    writeText(w, authorization);
  }
  for (const text of [doorbell.endpoint, doorbell.topic, doorbell.body]) writeText(w, text);
  return w.peek();
}

function readDoorbell(r: ByteReader): Doorbell | null {
  const tokens = Array.from({ length: r.u8() }, () => ({
    expiresAt: r.u53(),
    authorization: readText(r),
  }));
  if (tokens.length === 0) return null;
  return { tokens, endpoint: readText(r), topic: readText(r), body: readText(r) };
}

function writeText(w: ByteWriter, text: string): void {
  const bytes = encodeUtf8(text);
  w.u16(bytes.length);
  w.bytes(bytes);
}

function readText(r: ByteReader): string {
  const text = decodeUtf8(r.bytes(r.u16()));
  if (text === null) r.fail('a text is not UTF-8');
  return text ?? '';
}
