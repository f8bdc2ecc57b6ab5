/** The part of `mailbox.json` that is about sealed blobs. It holds no file's key. Times are on this peer's clock. */
import * as v from 'valibot';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const counts = v.pipe(v.array(count), v.readonly());
const hash = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));
const hashes = v.pipe(v.array(hash), v.readonly());
const checkpoint = v.object({
  by: hash,
  seq: count,
  hash,
  signature: v.pipe(v.string(), v.regex(/^[0-9a-f]{128}$/)),
});
const pointer = v.object({ to: counts, key: hash, parts: hashes, checkpoint });

const upload = v.object({
  /** The hashes of the parts that have been sealed so far. */
  parts: v.array(hash),
  /** How many parts each server has, from the first one on. */
  served: v.record(v.string(), count),
  /** The servers that this peer has sent a part to. */
  sentTo: v.array(v.string()),
  /** The servers that did not answer the last check. Their copies don't count. */
  silent: v.array(v.string()),
  /** When an upload or a check last ended with at least one copy; 0 if never. */
  checkedAt: count,
  /** The `wantedAt` of the last device's request for the file that this upload has fulfilled. */
  servedWant: count,
});

/** What is known about another device from its newest letter. */
const device = v.object({
  /** Whether the device's app supports sealed blobs; null until one of its letters shows that. */
  isAble: v.nullable(v.boolean()),
  has: v.array(count),
  wants: counts,
  wantedAt: count,
  /** The device lacks more history than letters should carry. */
  isBehind: v.boolean(),
  /** A history pointer, from any member, that the device has not tried yet, with the `sentAt` of the letter that carried it. */
  openPointer: v.nullable(v.object({ id: count, sentAt: count })),
  /** When this peer last sealed a history for it. */
  announcedAt: count,
});

const ownHistory = v.object({
  to: hashes,
  seq: count,
  madeAt: count,
  /** The earliest expiry of a message in it. */
  expiresAt: v.optional(count),
  upload,
  /** The history pointer; null once a letter has announced it. */
  pointer: v.nullable(pointer),
});

const receivedPointer = v.object({
  from: hash,
  receivedAt: count,
  pointer,
  /**
   * The seq up to which a trusted checkpoint covers the history's entries. It is stored because a partly loaded log may not show the
   * signer as a voter.
   */
  trustedTo: count,
});

export const BLOB_STATE = v.object({
  devices: v.optional(v.record(hash, device), () => ({})),
  /** The uploads of files, by message id. */
  files: v.optional(v.record(v.string(), upload), () => ({})),
  histories: v.optional(v.array(ownHistory), () => []),
  /** The DELETE requests that are due. */
  deletions: v.optional(
    v.array(v.object({ server: v.string(), parts: v.array(hash), at: count })),
    () => [],
  ),
  /** The newest checkpoint signed by another voter whose seq is within this peer's committed log. */
  checkpoint: v.nullish(checkpoint, null),
  /** Each member's newest history pointer for this device. */
  historyPointers: v.optional(v.array(receivedPointer), () => []),
  /** `wants` and `triedPointer` are the values that this device sends in its `BlobSection`. */
  wants: v.optional(v.array(count), () => []),
  triedPointer: v.optional(count, 0),
  /** The senders of this device's welcomes, and the signers of the checkpoints in them. */
  welcomedBy: v.optional(hashes, () => []),
});

export type BlobState = v.InferOutput<typeof BLOB_STATE>;
export type UploadState = v.InferOutput<typeof upload>;
export type OwnHistory = v.InferOutput<typeof ownHistory>;
export type ReceivedHistoryPointer = v.InferOutput<typeof receivedPointer>;

/** A fork keeps only what is needed to delete this device's uploads. */
export function blobStateAfterFork({
  deletions,
  files,
  histories,
  welcomedBy,
}: BlobState): BlobState {
  return v.parse(BLOB_STATE, {
    deletions,
    files,
    welcomedBy,
    histories: histories.map((history) => ({ ...history, to: [] })),
  });
}

export function newUpload(parts: readonly string[] = []): UploadState {
  return { parts: [...parts], served: {}, sentTo: [], silent: [], checkedAt: 0, servedWant: 0 };
}

export function deviceStateIn({ devices }: BlobState, key: string): v.InferOutput<typeof device> {
  return (devices[key] ??= {
    isAble: null,
    has: [],
    wants: [],
    wantedAt: 0,
    isBehind: false,
    openPointer: null,
    announcedAt: 0,
  });
}
