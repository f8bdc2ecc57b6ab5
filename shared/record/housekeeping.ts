/** Housekeeping: the records that peers write for each other, and their deletions. They are nobody's act, so no screen reports them as one. */
import type { MessageId } from '../model.ts';
import type { Entry } from '../protocol/types.ts';
import { declarationOf } from './declaration.ts';
import { erasureTargetsOf } from './erasure.ts';
import { DESCRIPTION, HOLE } from './record-types.ts';
import { ERASED, recordTypeOf } from './record.ts';

/** Resolves with the stored record of this id, which may be a tombstone; null if there is none. */
export type RecordFinder = (id: MessageId) => Promise<{ readonly body: Uint8Array } | null>;

/** A record's type, also if it is erased: a tombstone keeps it. */
export function originalTypeOf(body: Uint8Array): number {
  return (recordTypeOf(body) ?? 0) & ~ERASED;
}

/** True for a type that is declared without a `kind`, such as a sealed note or an applicant's record. Only its own feature reads it. */
function isHousekeepingType(type: number): boolean {
  const declared = declarationOf(type);
  return declared !== undefined && declared.kind === undefined && type !== HOLE;
}

/** Whether deleting this record is housekeeping. Peers also delete a description unasked, once another has replaced it. */
export async function isDeletedAsHousekeeping(id: MessageId, find: RecordFinder): Promise<boolean> {
  const found = await find(id);
  if (found === null) return false;
  const type = originalTypeOf(found.body);
  return isHousekeepingType(type) || type === DESCRIPTION;
}

/** The housekeeping among these entries. The result is a promise only if a deletion's target has to be looked up. */
export function housekeepingAmong(
  entries: readonly Entry[],
  find: RecordFinder,
): ReadonlySet<Entry> | Promise<ReadonlySet<Entry>> {
  const records = entries.filter(({ kind }) => kind === 'message');
  const found = new Set(records.filter(({ body }) => isHousekeepingType(originalTypeOf(body))));
  const lookups = records.flatMap((entry) =>
    erasureTargetsOf(entry.body)
      .slice(0, 1)
      .map(async (id) => (await isDeletedAsHousekeeping(id, find)) && found.add(entry)),
  );
  return lookups.length === 0 ? found : Promise.all(lookups).then(() => found);
}
