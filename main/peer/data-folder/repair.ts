/**
 * *Use the group's order*: cuts a log that differs from the group's, while the peer is not running. The messages that are cut become pending,
 * so removals and deletions stay in force. An ordinary catch-up then brings the group's entries, and the leader numbers what is left.
 *
 * A hash shows that two logs differ, but not from where. So the log is cut a little below the conflict, and further whenever the catch-up
 * meets one again. Entries that were cut needlessly return under their numbers.
 */
import { DAY_MS } from '../../../shared/util/durations.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { type LogStore, readAllEntries } from '../storage/log-store.ts';
import { cutAfter } from './fork.ts';
import type { LogDoubts, LogDoubtsState } from './log-doubts.ts';

const FIRST_CUT_ENTRIES = 32;
const CUT_GROWTH = 8;
/** The user's request covers this many cuts within this time. By mail, each waits for another member's visit. */
const CONSENT = { cuts: 64, ms: 14 * DAY_MS };

/** The repair that may go on without asking again; null if there is none. */
export function runningRepairOf({ repair }: LogDoubtsState): LogDoubtsState['repair'] {
  if (repair === null || repair.cuts >= CONSENT.cuts) return null;
  return Math.abs(wallNow() - repair.askedAt) < CONSENT.ms ? repair : null;
}

/** On failure it returns an error message, and leaves the store unchanged. */
export async function repairLog(store: LogStore, doubts: LogDoubts): Promise<Result<null, string>> {
  const { durable, group } = store.stored;
  const { conflict } = doubts.current;
  if (durable === null || group === null || conflict === null)
    return err('nothing shows that the history here differs');
  const { askedAt, cuts } = runningRepairOf(doubts.current) ?? { askedAt: wallNow(), cuts: 0 };
  const last = Math.min(conflict.seq - 1, durable.commitIndex);
  // A voter set goes only once it is known to differ: the sets decide whom this peer believes, and whether it leads.
  const voterSets = await readAllEntries(store, { from: 1, to: last, only: 'voters' });
  const after = Math.max(voterSets.at(-1)?.seq ?? 0, last - FIRST_CUT_ENTRIES * CUT_GROWTH ** cuts);
  // Saved before the cut, since it holds this peer's vote afterwards.
  doubts.update({ repair: { askedAt, cuts: cuts + 1, after } });
  await doubts.whenSaved();
  await store.saveFork(group, after, await cutAfter(store, durable, after));
  doubts.update({ conflict: null });
  return ok(null);
}
