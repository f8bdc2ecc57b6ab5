/** Frames that a connection carries beside the replication protocol's: the kind `FRAME.subprotocol`, a number, and the content. */
import { runtime } from '#platform/runtime';
import { FRAME_HEADER_BYTES, writeFrameHeader } from './frame-codec.ts';
import { FRAME } from './handshake.ts';

/** A frame with any other number is ignored. */
export const SUBPROTOCOL = {
  /** shared/files/frames.ts */
  files: 1,
  /** padding.ts */
  padding: 2,
  /** main/peer/services/recent-frames.ts */
  recent: 8,
  /** main/peer/services/storage-receipt-frame.ts */
  storageReceipts: 15,
  /** main/peer/network/compact-entries.ts */
  compactEntries: 16,
  /** shared/holes/hole-section.ts */
  holes: 17,
} as const;

/** The frame header, the kind and the subprotocol's number. */
export const SUBPROTOCOL_HEADER_BYTES = FRAME_HEADER_BYTES + 2;

export function subprotocolFrame(subprotocol: number, content: Uint8Array): Uint8Array {
  const frame = runtime.allocUnsafe(SUBPROTOCOL_HEADER_BYTES + content.length);
  fillSubprotocolFrame(frame, subprotocol, content);
  return frame;
}

/** Builds a frame in place. It takes all of `frame`; bytes after the content are left unchanged. */
export function fillSubprotocolFrame(
  frame: Uint8Array,
  subprotocol: number,
  content: Uint8Array,
): void {
  frame[FRAME_HEADER_BYTES] = FRAME.subprotocol;
  frame[FRAME_HEADER_BYTES + 1] = subprotocol;
  frame.set(content, SUBPROTOCOL_HEADER_BYTES);
  writeFrameHeader(frame);
}
