/**
 * The join pushes that an inviter leaves in the mailbox for the holders of one invite.
 *
 *     written at 8 · count 1 · count × join push · padding
 *     join push: count 1 · count × (expiry 8 · authorization) · name · endpoint · topic · body        a text is length 2 · UTF-8
 */
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { JoinPush } from './join-push.ts';

/** A join push usually has 4,500 bytes. */
export const JOIN_PUSHES_BYTES = 16_000;
const HEAD_BYTES = 9;

export interface DatedJoinPushes {
  readonly joinPushes: readonly JoinPush[];
  /** By the inviter's clock. The latest replace the others. */
  readonly writtenAt: number;
}

/** Always {@link JOIN_PUSHES_BYTES} long. The last pushes are left out if they don't fit. */
export function encodeJoinPushes({ joinPushes, writtenAt }: DatedJoinPushes): Uint8Array {
  let length = HEAD_BYTES;
  const fitting = joinPushes
    .map(encodeJoinPush)
    .filter((push) => (length += push.length) <= JOIN_PUSHES_BYTES);
  const w = new ByteWriter();
  w.u53(writtenAt);
  w.u8(fitting.length);
  for (const push of fitting) w.bytes(push);
  w.bytes(new Uint8Array(JOIN_PUSHES_BYTES - w.length));
  return w.take();
}

/** Null if malformed. */
export function decodeJoinPushes(bytes: Uint8Array): DatedJoinPushes | null {
  const r = new ByteReader(bytes);
  const writtenAt = r.u53();
  const joinPushes = Array.from({ length: r.u8() }, () => readJoinPush(r));
  return r.error === null ? { joinPushes, writtenAt } : null;
}

function encodeJoinPush({ body, endpoint, name, tokens, topic }: JoinPush): Uint8Array {
  const w = new ByteWriter();
  w.u8(tokens.length);
  for (const { authorization, expiresAt } of tokens) {
    w.u53(expiresAt);
    writeText(w, authorization);
  }
  for (const text of [name, endpoint, topic, body]) writeText(w, text);
  return w.take();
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
