/**
 * A teaser: the description and the pinned messages, as an inviter leaves them in the mailbox for the holders of one invite.
 * A joining peer shows it until its welcome arrives.
 *
 *     written at 8 · description · count 1 · count × (author · text)        a text is length 2 · UTF-8
 */
import { truncateWithEllipsis } from '../markup/truncate.ts';
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';

/** Room for the longest description and several long pins. */
export const TEASER_BYTES = 12_000;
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
  /** By the inviter's clock. The latest teaser replaces the others. */
  readonly writtenAt: number;
}

export function isEmptyTeaser({ description, pins }: Teaser): boolean {
  return description === '' && pins.length === 0;
}

/** Always {@link TEASER_BYTES} long. Long pins are shortened, and the oldest are left out if they don't fit. */
export function encodeTeaser({ teaser, writtenAt }: DatedTeaser): Uint8Array {
  const w = new ByteWriter();
  w.u53(writtenAt);
  writeText(w, teaser.description);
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
  const [writtenAt, description] = [r.u53(), readText(r)];
  const pins = Array.from({ length: r.u8() }, () => ({ author: readText(r), text: readText(r) }));
  return r.error === null ? { teaser: { description, pins }, writtenAt } : null;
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
