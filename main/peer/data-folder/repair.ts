/**
 * *Use the group's order*: cuts a log that differs from the group's, while the peer is not running. The messages that are cut become pending,
 * so removals and deletions stay in force. An ordinary catch-up then brings the group's entries, and the leader numbers what is left.
 * Entries that were cut needlessly return under their numbers.
 */
import { cutOf, reduce } from '../../../shared/recovery/recovery.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { type LogStore, readAllEntries } from '../storage/log-store.ts';
import { cutAfter } from './fork.ts';

/** On failure it returns an error message, and leaves the store unchanged. */
export async function repairLog(store: LogStore): Promise<Result<null, string>> {
  const { durable, group, recovery } = store.stored;
  const [commit, now] = [durable?.commitIndex ?? 0, wallNow()];
  const voterSets = await readAllEntries(store, { from: 1, to: commit, only: 'voters' });
  const after = cutOf(recovery, { commit, now, voterSeqs: voterSets.map(({ seq }) => seq) });
  if (durable === null || group === null || after === null)
    return err('nothing shows that the history here differs');
  const ops = await cutAfter(store, durable, after);
  await store.saveFork(group, after, ops, reduce(recovery, { kind: 'cut', after, now }));
  return ok(null);
}
