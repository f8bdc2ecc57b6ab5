/**
 * The frames of the subprotocol `recent`. A later version may append fields.
 *
 *     request   0 · after 8
 *     reply     1 · commit index 8 · messages
 */
import type { Seq } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../shared/protocol/wire/entry-codec.ts';

export type RecentFrame =
  /** Asks for the newest committed messages after this seq. */
  | { readonly kind: 'request'; readonly after: Seq }
  /** One part of the answer; never empty. */
  | { readonly kind: 'reply'; readonly commit: Seq; readonly messages: readonly Message[] };

export function encodeRecentFrame(frame: RecentFrame): Uint8Array {
  const w = new ByteWriter();
  w.u8(Number(frame.kind === 'reply'));
  w.u53(frame.kind === 'reply' ? frame.commit : frame.after);
  if (frame.kind === 'reply') writeMessages(w, frame.messages);
  return w.take();
}

/** Null if malformed. */
export function decodeRecentFrame(content: Uint8Array): RecentFrame | null {
  const r = new ByteReader(content);
  const frame: RecentFrame = r.flag()
    ? { kind: 'reply', commit: r.u53(), messages: readMessages(r) }
    : { kind: 'request', after: r.u53() };
  return r.error === null ? frame : null;
}
