/** What the model demands. Each check throws an error whose message begins with the property's name. */
import type { PeerKey } from '../../model.ts';
import { rivalsOf } from '../../recovery/recovery.ts';
import { STALLED_AFTER_MS } from '../../succession.ts';
import { DAY_MS } from '../../util/durations.ts';
import type { Device } from './device.ts';
import { endOf, isMemberIn, type Log, type ModelRecord } from './history.ts';

/** Old data that came back. */
export interface Restore {
  readonly device: Device;
  readonly at: number;
  /** When the copy was made. */
  readonly madeAt: number;
  /** The copy is marked as one, or has been told so while it was in doubt. */
  isKnown: boolean;
  /** When the copy had last heard of each member. */
  readonly activeAt: ReadonlyMap<PeerKey, number>;
}

export function demand(holds: boolean, failure: () => string): asserts holds {
  if (!holds) throw new Error(failure());
}

/**
 * A copy that knows what it is gives no number again that a connected member holds or, on the first day, a lately active attester that has
 * not answered. After that day its doubt may end, and from the next start on it is a peer like any other.
 * That is checked while it is the only old data that has come back, apart from its own earlier copies.
 */
export function checkWaiting(
  { activeAt, at, device, isKnown, madeAt }: Restore,
  log: Log,
  others: readonly Device[],
): void {
  const entry = endOf(log);
  if (!isKnown || entry.by !== device.key) return;
  for (const other of others) {
    const held = other.disk.log[entry.seq - 1];
    const isLost = held !== undefined && other.disk.log[entry.seq - 2] === log[entry.seq - 2];
    if (!isLost || other.disk.fork !== device.disk.fork) continue;
    // A member that has stopped has given up its numbers, and serves no entries.
    if (!isMemberIn(device.roster, other.key) || other.differs) continue;
    const wasActive = (activeAt.get(other.key) ?? Infinity) > madeAt - STALLED_AFTER_MS;
    const isUnheard = wasActive && device.isAttester(other.key) && !device.answered.has(other.key);
    const isConnected = device.running.links.has(other);
    const isOwed =
      entry.at < at + DAY_MS ? isConnected || isUnheard : isConnected && device.running.hasDoubted;
    demand(!isOwed, () => `waiting: ${device.key} gives #${entry.seq}, which ${other.key} holds`);
  }
}

/** Why the members are not at rest in one history; null if they are. */
export function unrestOf(members: readonly Device[]): string | null {
  const [first] = members;
  for (const device of members) {
    const { disk, key } = device;
    if (disk.fork !== first?.disk.fork || endOf(disk.log) !== endOf(first.disk.log))
      return `history: ${key} has another log than ${first?.key}`;
    if (disk.pending.length > 0) return `numbers: ${disk.pending[0]?.id} stays pending at ${key}`;
    if (device.differs || rivalsOf(disk.recovery, device.status()).length > 0)
      return `warning: ${key} still has a conflict`;
    if (disk.recovery.doubt !== null || disk.stale !== null)
      return `warning: ${key} is still in doubt`;
  }
  return null;
}

/** `held`: the records that the disks of the `members` had when everybody came back. */
export function checkRecords(
  log: Log,
  held: ReadonlySet<ModelRecord>,
  members: readonly Device[],
): void {
  const records = log.flatMap(({ record }) => record ?? []);
  demand(new Set(records).size === records.length, () => 'messages: a record has two numbers');
  for (const record of held)
    demand(records.includes(record), () => `messages: ${record.id} of ${record.author} is lost`);
  const { roster } = endOf(log);
  const latest = new Map<string, ModelRecord>();
  for (const record of records.toSorted((a, b) => a.sentAt - b.sentAt)) {
    const { author, content } = record;
    if (content.kind === 'decision' && !content.isRepeat) latest.set(content.subject, record);
    const gone = content.kind === 'removal' ? content.who : content.kind === 'departure' && author;
    demand(gone === false || !isMemberIn(roster, gone), () => `members: ${gone} is back`);
  }
  for (const [subject, { author, content, id, sentAt }] of latest) {
    // Only its author can repeat a decision.
    if (content.kind !== 'decision' || !members.some(({ key }) => key === author)) continue;
    // It holds, or it was repeated once, or a repeat has crossed it on the way, like any other change.
    const holds = (other: ModelRecord): boolean =>
      other.content.kind === 'decision' &&
      other.content.subject === subject &&
      (other.content.value === roster.values.get(subject) ||
        (other.content.isRepeat && other.author === author)) &&
      other.sentAt >= sentAt;
    if (records.some(holds)) continue;
    throw new Error(`decisions: ${id} of ${author} on ${subject} is undone`);
  }
}
