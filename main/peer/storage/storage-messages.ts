/** Messages between `SqliteLogStore` and the storage server. */
import type { PeerError, Seq } from '../../../shared/model.ts';
import type { Recovery } from '../../../shared/recovery/recovery.ts';
import type { EntryRange, FolderMetadata, StoredGroup } from './log-store.ts';
import type { PackedStoredState } from './stored-state.ts';

/** Processed in FIFO order. The reply echoes `token`. */
export type StorageRequest =
  | { readonly kind: 'write'; readonly upTo: number; readonly packed: Uint8Array }
  | { readonly kind: 'save-metadata'; readonly token: number; readonly metadata: FolderMetadata }
  | {
      readonly kind: 'save-group';
      readonly token: number;
      readonly group: StoredGroup;
      /** For a fork, the new commit index; null leaves it unchanged. */
      readonly keep: Seq | null;
      /** Packed operations for the same transaction, such as a founder's first entry and promise. */
      readonly ops: Uint8Array;
      readonly recovery: Recovery | undefined;
    }
  | { readonly kind: 'save-recovery'; readonly token: number; readonly recovery: Recovery }
  | { readonly kind: 'next-expiry'; readonly token: number }
  | { readonly kind: 'find-ids'; readonly token: number; readonly ids: Uint8Array }
  | { readonly kind: 'read-messages'; readonly token: number; readonly ids: Uint8Array }
  | { readonly kind: 'read-entries'; readonly token: number; readonly range: EntryRange }
  /** Checkpoints, and then leaves the database file unchanged until `unpin`. */
  | { readonly kind: 'pin'; readonly token: number }
  | { readonly kind: 'unpin'; readonly token: number }
  | { readonly kind: 'close' };

export type StorageReply =
  | { readonly kind: 'opened'; readonly stored: PackedStoredState }
  | { readonly kind: 'refused'; readonly error: PeerError }
  | { readonly kind: 'persisted'; readonly upTo: number }
  | { readonly kind: 'answered'; readonly token: number; readonly bytes: Uint8Array }
  | { readonly kind: 'failed'; readonly error: PeerError };
