/**
 * How a peer goes on whose data are an old copy, from a backup for example. Others have heard promises of it that the copy
 * lacks, so its vote can't count any more. It keeps its key, and with that its name, its rights and its messages. Under
 * another id it gets a new vote (S11).
 */
import { compareEpochs, type Epoch } from '../../../../shared/protocol/types.ts';
import type { LogStore } from '../../storage/log-store.ts';
import type { MetadataStore } from '../folder-metadata.ts';
import { newcomerId } from './ids.ts';

/**
 * Changes the data of a peer that has stopped. `known` is its own promise, `heard` that of the member who refused it: older
 * apps compare promises whatever the id is.
 */
export async function rejoinWithNewId(
  { metadata, store }: { readonly metadata: MetadataStore; readonly store: LogStore },
  known: Epoch,
  heard: Epoch,
): Promise<void> {
  // First the id: the old vote must never speak with the new promise.
  await metadata.keep({ selfId: newcomerId() });
  const epoch = compareEpochs(heard, known) > 0 ? heard : { ...known, number: known.number + 1 };
  store.write({ number: 0, ops: [{ kind: 'promise', epoch }], urgent: true });
}
