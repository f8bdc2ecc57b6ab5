/** The list that a typed or a JSON command is for. */
import type { MessageId, PeerError } from '../../shared/model.ts';
import type { ListRef } from '../../shared/record/list.ts';
import type { Result } from '../../shared/util/result.ts';
import { parseIsoDay } from '../export/iso-schedule.ts';
import type { Peer } from '../peer/assembly/peer.ts';

/** Runs a command on a list or, with a `date`, on that day's occurrence of a series. For `which`, see `occurrenceOn`. */
export async function onList<Value>(
  { lists }: Peer,
  { date, message }: { readonly message: MessageId; readonly date?: string | undefined },
  run: (list: ListRef) => Promise<Result<Value, PeerError>>,
  which: 'on' | 'from' = 'on',
): Promise<Result<Value, PeerError>> {
  if (date === undefined) return run({ message });
  const day = parseIsoDay('date', date);
  const occurrence = day.ok ? await lists.occurrenceOn(message, day.value, which) : day;
  return occurrence.ok ? run({ message, occurrence: occurrence.value }) : occurrence;
}
