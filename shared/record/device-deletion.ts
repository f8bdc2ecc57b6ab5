/**
 * The deletion of a record that another device of the same person has written. A tombstone must be verifiable without the
 * log (erasure.ts), so the deletion names its author, and carries the admissions that link the two devices.
 *
 * The admissions lead from the devices' closest common ancestor in the tree of invites to each of the two.
 */
import type { MessageId, PeerKey } from '../model.ts';
import type { ValueOf } from './declaration.ts';
import type { Admission } from './membership.ts';
import { DEVICE_DELETION } from './record-types.ts';
import { deletedIdIn, valueIn } from './record.ts';

export type DeviceDeletion = ValueOf<typeof DEVICE_DELETION>;

/** Null for a record of another type, or if malformed. */
export function deviceDeletionIn(body: Uint8Array): DeviceDeletion | null {
  return valueIn(DEVICE_DELETION, body);
}

/** The record that a deletion of either type targets; null for other records. */
export function deletionTargetOf(body: Uint8Array): MessageId | null {
  return deletedIdIn(body) ?? deviceDeletionIn(body)?.message ?? null;
}

/** The path between two devices of one person, given the invite chains that lead to them from the founder. */
export function devicePathBetween(
  a: readonly Admission[],
  b: readonly Admission[],
): readonly Admission[] {
  let shared = 0;
  while (shared < a.length && a[shared]?.joiner === b[shared]?.joiner) shared += 1;
  return [...a.slice(shared), ...b.slice(shared)];
}

/**
 * Whether the path gives the deleting device and `author` a common ancestor; the caller verifies the path's signatures. A common descendant
 * would not prove that both belong to one person, because one key can countersign the invites of two people.
 */
export function isPathTo({ by, path }: DeviceDeletion, author: PeerKey): boolean {
  const makers = new Map(path.map(({ invite, joiner }) => [joiner, invite.maker]));
  const ancestorsOf = (device: PeerKey): ReadonlySet<PeerKey> => {
    const found = new Set([device]);
    for (const ancestor of found) found.add(makers.get(ancestor) ?? ancestor);
    return found;
  };
  const ofAuthor = ancestorsOf(author);
  return [...ancestorsOf(by)].some((device) => ofAuthor.has(device));
}
