/** Selects what a new member sees first, however old it is: the description, the pinned messages and the open lists. */
import type { MessageId, PeerKey } from '../../../../shared/model.ts';
import type { Message } from '../../../../shared/protocol/types.ts';
import type { GroupParts } from '../../group/parts.ts';
import { totalSizeOf, type LogScope, RecordIndex } from './record-index.ts';

interface HighlightScope extends LogScope {
  /** Whether the welcome contains this device's admission, or it needs none. */
  readonly isIntroduced: (device: PeerKey) => boolean;
}

/**
 * Fills `room` with the description, then the pins, then the open lists, the latest first. A message comes with all that its
 * current state needs, or not at all. The result is not in log order.
 */
export async function highlightRecords(
  deps: Pick<GroupParts, 'group' | 'history' | 'status'>,
  scope: HighlightScope,
  room: number,
): Promise<readonly Message[]> {
  const { description, infoRestricted, pins = [] } = deps.status.current();
  const index = new RecordIndex(deps, scope);
  await index.load();
  const selected = new Map<MessageId, Message>();
  let freeBytes = room;
  const selectIfPossible = (records: readonly Message[]): void => {
    const added = records.filter(({ id }) => !selected.has(id));
    const bytes = totalSizeOf(added);
    if (bytes > freeBytes || !added.every(({ author }) => scope.isIntroduced(author))) return;
    freeBytes -= bytes;
    for (const record of added) selected.set(record.id, record);
  };
  if (description !== undefined) selectIfPossible(await index.descriptionRecords(description));
  // Include the restriction record. Otherwise the new member's UI would offer changes that the group ignores.
  if (infoRestricted === true)
    selectIfPossible(index.lastInfo((change) => change.verb === 'restrict' && change.isOn));
  for (const pin of pins) {
    const message = await index.find(pin.message);
    const records = message === undefined ? [] : await index.stateOf(message, freeBytes);
    if (records.length === 0) continue;
    selectIfPossible([
      ...records,
      ...index.lastInfo((change) => change.verb === 'pin' && change.message === pin.message, pin),
    ]);
  }
  for (const list of index.openLists()) selectIfPossible(await index.stateOf(list, freeBytes));
  return [...selected.values()];
}
