/**
 * Recovery from a rollback, such as a snapshot that came back. Other peers have seen this peer promise epochs that its data folder has no
 * record of, so its vote must not count as before. It goes on as a known old copy (M8 in shared/protocol/README.md), or, if it has no log,
 * becomes a voter again under a new id (S11). It keeps its key, and so its name, rights and messages.
 */
import { UNTRUSTED_EPOCH_MAX } from '../../../shared/protocol/trust.ts';
import { compareEpochs, type Epoch } from '../../../shared/protocol/types.ts';
import type { LogStore } from '../storage/log-store.ts';
import type { MetadataStore } from './folder-metadata.ts';
import { randomJoinerId } from './ids.ts';

/** A promise that the refusing member will probably accept. Its refusal names only its own. */
export function promiseAfterRefusal(own: Epoch, theirs: Epoch | null): Epoch {
  return theirs !== null && compareEpochs(theirs, own) > 0
    ? theirs
    : { ...own, number: own.number + 1 };
}

/** How a peer goes on after a member has refused it. */
export interface Rollback {
  /** That member's promise. */
  readonly promised: Epoch | null;
  readonly keepsId: boolean;
}

/** Gives a stopped peer a new id, or else marks its folder and raises the stored promise. */
export async function rejoin(
  { metadata, store }: { readonly metadata: MetadataStore; readonly store: LogStore },
  ownPromise: Epoch,
  { keepsId, promised }: Rollback,
): Promise<void> {
  if (!keepsId) return metadata.update({ selfId: randomJoinerId() });
  // This comes first, so that a crash can't pair the old vote with the new promise.
  await metadata.update({ stale: 'restored' });
  // Any member can tell an old copy what it is.
  const isPlausible = (promised?.number ?? 0) <= UNTRUSTED_EPOCH_MAX;
  const epoch = promiseAfterRefusal(ownPromise, isPlausible ? promised : null);
  store.write({ number: 0, ops: [{ kind: 'promise', epoch }], urgent: true });
}
