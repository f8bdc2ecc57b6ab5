/** Reads the entries with which this peer answers another one's holes. */
import type { LogSegment } from '../../../shared/protocol/wire/log-segment.ts';
import { type Entry, POSITION_ZERO } from '../../../shared/protocol/types.ts';
import { framedBytes, groupHash } from '../../../shared/protocol/wire/entry-codec.ts';
import { isHole } from '../../../shared/holes/holes.ts';
import { type SeqRange } from '../../../shared/util/seq-ranges.ts';
import type { GroupParts } from '../group/parts.ts';
import { sha256 } from '../keys/identity.ts';

/** The most entries of one range in an answer. */
const ENTRIES_MAX = 512;

/**
 * A segment for each of these ranges, which this log has whole, as far as they fit. A long range is answered from its end, and each segment
 * includes the entry after its range, so that the receiver can prove it by a hash that it has.
 */
export async function answerAbout(
  { group, history }: Pick<GroupParts, 'group' | 'history'>,
  ranges: readonly SeqRange[],
  bytesMax: number,
): Promise<readonly LogSegment[]> {
  const origin = group.knownGroup?.origin;
  const segments: LogSegment[] = [];
  let room = bytesMax;
  for (const [from, to] of ranges) {
    if (origin === undefined || room <= 0) break;
    const entries: Entry[] = [];
    let before: Entry | undefined;
    for (let seq = to + 1; seq > 0 && before === undefined; seq--) {
      const [entry] = await history.entries(seq, 1);
      if (entry === undefined || (seq > to && isHole(entry))) continue;
      const isFull = seq < to && (room <= 0 || entries.length >= ENTRIES_MAX);
      if (seq < from || isFull) before = entry;
      else {
        entries.push(entry);
        room -= framedBytes(entry.body);
      }
    }
    const prev = before === undefined ? POSITION_ZERO : { epoch: before.epoch, seq: before.seq };
    const prevHash = before?.hash ?? groupHash(sha256, origin);
    // A store that has closed returns nothing.
    if (entries.at(-1)?.seq === prev.seq + 1)
      segments.push({ prev, prevHash, entries: entries.toReversed() });
  }
  return segments;
}
