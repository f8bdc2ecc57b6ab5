/**
 * An invite preview: the group's description and pinned messages, which an inviter leaves in the mailbox for the holders of one invite. A
 * joining peer shows it until its welcome arrives, and sends the included join push, a prepared push notification for a member.
 *
 *     written at 8 · description · join push · count 1 · count × (author · text)        a text is length 2 · UTF-8
 *     join push: count 1 · count × (expiry 8 · authorization) · unless the count is 0: endpoint · topic · body
 */
import { truncateWithEllipsis } from '../markup/truncate.ts';
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { JoinPush } from '../push/join-push.ts';

/** Room for the longest description, a join push and several long pins. */
export const INVITE_PREVIEW_BYTES = 16_000;
/** Twice a join push's usual size. A larger one is left out. */
const JOIN_PUSH_BYTES_MAX = 9_000;
/** In UTF-16 units. */
const PIN_LENGTH_MAX = 1_000;

export interface InvitePreviewPin {
  /** The author's name. */
  readonly author: string;
  readonly text: string;
}

export interface InvitePreview {
  /** Empty if the group has none. */
  readonly description: string;
  /** The latest pin first. */
  readonly pins: readonly InvitePreviewPin[];
}

export interface DatedInvitePreview {
  readonly preview: InvitePreview;
  readonly joinPush: JoinPush | null;
  /** By the inviter's clock. The latest invite preview replaces the others. */
  readonly writtenAt: number;
}

export function isEmptyInvitePreview({ description, pins }: InvitePreview): boolean {
  return description === '' && pins.length === 0;
}

/** Always {@link INVITE_PREVIEW_BYTES} long. Long pins are shortened, and the oldest are left out if they don't fit. */
export function encodeInvitePreview({
  joinPush,
  preview,
  writtenAt,
}: DatedInvitePreview): Uint8Array {
  const w = new ByteWriter();
  w.u53(writtenAt);
  writeText(w, preview.description);
  const push = encodeJoinPush(joinPush);
  w.bytes(push.length > JOIN_PUSH_BYTES_MAX ? encodeJoinPush(null) : push);
  const pins = new ByteWriter();
  let [count, length] = [0, 0];
  for (const { author, text } of preview.pins) {
    writeText(pins, author);
    writeText(pins, truncateWithEllipsis(text, PIN_LENGTH_MAX));
    if (w.length + 1 + pins.length > INVITE_PREVIEW_BYTES) break;
    [count, length] = [count + 1, pins.length];
  }
  w.u8(count);
  w.bytes(pins.peek().subarray(0, length));
  const padded = new Uint8Array(INVITE_PREVIEW_BYTES);
  padded.set(w.peek());
  return padded;
}

/** Ignores what follows the pins: padding, or fields of a later version. */
export function decodeInvitePreview(bytes: Uint8Array): DatedInvitePreview | null {
  const r = new ByteReader(bytes);
  const [writtenAt, description, joinPush] = [r.u53(), readText(r), readJoinPush(r)];
  const pins = Array.from({ length: r.u8() }, () => ({ author: readText(r), text: readText(r) }));
  return r.error === null ? { preview: { description, pins }, joinPush, writtenAt } : null;
}

function encodeJoinPush(joinPush: JoinPush | null): Uint8Array {
  if (joinPush === null || joinPush.tokens.length === 0) return Uint8Array.of(0);
  const w = new ByteWriter();
  w.u8(joinPush.tokens.length);
  for (const { authorization, expiresAt } of joinPush.tokens) {
    w.u53(expiresAt);
    writeText(w, authorization);
  }
  for (const text of [joinPush.endpoint, joinPush.topic, joinPush.body]) writeText(w, text);
  return w.peek();
}

function readJoinPush(r: ByteReader): JoinPush | null {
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
