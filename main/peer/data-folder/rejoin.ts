/**
 * Recovery from a rollback, such as a restored backup. Other peers have seen this peer promise epochs that its data folder has no record
 * of, so it must not vote under its old id. The peer keeps its key, and so its name, rights and messages, and becomes a voter again under a
 * new id (rule S11 in shared/protocol/README.md).
 */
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

/**
 * Gives a stopped peer a new id. `theirPromise` is the promise of the member that refused it. The stored promise is raised too,
 * because older apps compare promises regardless of the id.
 */
export async function rejoinWithNewId(
  { metadata, store }: { readonly metadata: MetadataStore; readonly store: LogStore },
  ownPromise: Epoch,
  theirPromise: Epoch,
): Promise<void> {
  // Persist the new id first, so that a crash can't pair the old id with the new promise.
  await metadata.update({ selfId: randomJoinerId() });
  const epoch = promiseAfterRefusal(ownPromise, theirPromise);
  store.write({ number: 0, ops: [{ kind: 'promise', epoch }], urgent: true });
}
