/**
 * An invite preview: the group's description, its pinned messages and the founder's intro, which an inviter leaves in the mailbox for the
 * holders of one invite. A joining peer shows it until its welcome arrives, and sends the included join pushes, prepared push
 * notifications for members.
 *
 *     written at 8 · description · count 1 · count × join push · count 1 · count × (author · text) · intro        a text is length 2 · UTF-8
 *     join push: count 1 · count × (expiry 8 · authorization) · name · endpoint · topic · body
 *     intro: name · colour 1 · count 1 · count × (sent at 8 · text), the newest first · is whole 1
 */
import { textWithSchedule } from '../i18n/event-text.ts';
import { truncateWithEllipsis } from '../markup/truncate.ts';
import { TIME_MAX } from '../model.ts';
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { JoinPush } from '../push/join-push.ts';
import type { Text } from '../record/contents.ts';
import type { Intro, InvitePreview, InvitePreviewPin } from '../status/mailbox.ts';

/** Room for the longest description, the join pushes and several long pins. */
export const INVITE_PREVIEW_BYTES = 28_000;
/** A join push usually has 4,500 bytes. */
const JOIN_PUSHES_BYTES_MAX = 16_000;
/** In UTF-16 units. */
const PIN_LENGTH_MAX = 1_000;
const INTRO_TEXT_LENGTH_MAX = 4_000;
/** Pins leave this much room, which suffices for an intro without texts. */
const INTRO_BYTES_MIN = 512;
const LIST_LENGTH_MAX = 255;

const NO_INTRO: Intro = { name: '', colour: 0, texts: [], isWhole: false };

export interface DatedInvitePreview {
  readonly preview: InvitePreview;
  readonly joinPushes: readonly JoinPush[];
  /** By the inviter's clock. The latest invite preview replaces the others. */
  readonly writtenAt: number;
}

export function isEmptyInvitePreview({ description, intro, pins }: InvitePreview): boolean {
  return description === '' && pins.length === 0 && intro === undefined;
}

/** Always {@link INVITE_PREVIEW_BYTES} long. Long texts are shortened, and the oldest pins and texts are left out if they don't fit. */
export function encodeInvitePreview({
  joinPushes,
  preview,
  writtenAt,
}: DatedInvitePreview): Uint8Array {
  const w = new ByteWriter();
  w.u53(writtenAt);
  writeText(w, preview.description);
  writeList(w, joinPushes, writeJoinPush, JOIN_PUSHES_BYTES_MAX);
  writeList(w, preview.pins, writePin, INVITE_PREVIEW_BYTES - INTRO_BYTES_MIN - w.length);
  writeIntro(w, preview.intro ?? NO_INTRO);
  const padded = new Uint8Array(INVITE_PREVIEW_BYTES);
  padded.set(w.peek());
  return padded;
}

/** Ignores what follows the intro: padding, or fields of a later version. */
export function decodeInvitePreview(bytes: Uint8Array): DatedInvitePreview | null {
  const r = new ByteReader(bytes);
  const writtenAt = r.u53();
  const description = readText(r);
  const joinPushes = Array.from({ length: r.u8() }, () => readJoinPush(r));
  const pins = Array.from({ length: r.u8() }, () => ({ author: readText(r), text: readText(r) }));
  const intro = readIntro(r);
  const preview = { description, pins, ...(intro.texts.length > 0 && { intro }) };
  return r.error === null ? { preview, joinPushes, writtenAt } : null;
}

/** Writes a count, and as many of the first items as fit into `bytesMax`. Returns the count. */
function writeList<T>(
  w: ByteWriter,
  items: readonly T[],
  writeItem: (w: ByteWriter, item: T) => void,
  bytesMax: number,
): number {
  const list = new ByteWriter();
  let count = 0;
  let length = 0;
  for (const item of items.slice(0, LIST_LENGTH_MAX)) {
    writeItem(list, item);
    if (1 + list.length > bytesMax) break;
    [count, length] = [count + 1, list.length];
  }
  w.u8(count);
  w.bytes(list.peek().subarray(0, length));
  return count;
}

function writeIntro(w: ByteWriter, { colour, isWhole, name, texts }: Intro): void {
  writeText(w, name);
  w.u8(colour);
  const count = writeList(
    w,
    texts.toReversed(),
    writeIntroText,
    INVITE_PREVIEW_BYTES - w.length - 1,
  );
  const isCut =
    count < texts.length || texts.some(({ text }) => text.length > INTRO_TEXT_LENGTH_MAX);
  w.u8(isWhole && !isCut ? 1 : 0);
}

function writeIntroText(w: ByteWriter, { sentAt, text }: Intro['texts'][number]): void {
  w.u53(sentAt);
  writeText(w, truncateWithEllipsis(text, INTRO_TEXT_LENGTH_MAX));
}

function readIntro(r: ByteReader): Intro {
  const name = readText(r);
  const colour = r.u8();
  const texts = Array.from({ length: r.u8() }, () => ({
    sentAt: Math.min(r.u53(), TIME_MAX),
    text: readText(r),
  }));
  return { name, colour, texts: texts.toReversed(), isWhole: r.flag() };
}

function writePin(w: ByteWriter, { author, text }: InvitePreviewPin): void {
  writeText(w, author);
  writeText(w, truncateWithEllipsis(text, PIN_LENGTH_MAX));
}

function writeJoinPush(w: ByteWriter, { body, endpoint, name, tokens, topic }: JoinPush): void {
  w.u8(tokens.length);
  for (const { authorization, expiresAt } of tokens) {
    w.u53(expiresAt);
    writeText(w, authorization);
  }
  for (const text of [name, endpoint, topic, body]) writeText(w, text);
}

function readJoinPush(r: ByteReader): JoinPush {
  const tokens = Array.from({ length: r.u8() }, () => ({
    expiresAt: r.u53(),
    authorization: readText(r),
  }));
  return {
    tokens,
    name: readText(r),
    endpoint: readText(r),
    topic: readText(r),
    body: readText(r),
  };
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

/** A preview has only text, so an event's time and place go into it. */
export function previewTextOf(content: Pick<Text, 'list' | 'text'>): string {
  return textWithSchedule(content, 'anywhere');
}
