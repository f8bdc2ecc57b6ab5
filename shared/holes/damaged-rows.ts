/** What the remains of a damaged row show about the record that it held. */
import type { Entry, Message } from '../protocol/types.ts';
import { deletionIn, erasureTargetsOf } from '../record/erasure.ts';
import { decodeValue, hasTrait, LIST_PICK, STANDING_PICK } from '../record/record-types.ts';
import { declarationOf, type RecordType } from '../record/declaration.ts';
import { decodeRecord, isControlRecord, isErased } from '../record/record.ts';
import { isHole } from './holes.ts';
import { isExpiredForm } from '../record/expiry.ts';

/** `harmless` and `tombstone`: the record took no right away. */
export type Remains = 'harmless' | 'tombstone' | 'unknown';

/** The damage may be in the type itself, so a type counts only if the content still has its layout. */
export function remainsOf(row: Message & Partial<Pick<Entry, 'kind'>>): Remains {
  const { body, kind = 'message' } = row;
  if (kind !== 'message') return kind === 'voters' || body.length === 0 ? 'harmless' : 'unknown';
  // What an earlier hole may hide is stored already.
  if (isHole(row)) return 'harmless';
  if (isErased(body))
    return deletionIn(row) === null && !isExpiredForm(body) ? 'unknown' : 'tombstone';
  const record = decodeRecord(body);
  if (record === null || declarationOf(record.type) === undefined) return 'unknown';
  if (decodeValue(record.type as RecordType<unknown>, record.content) === null) return 'unknown';
  return mayTakeRight(body, record.type) ? 'unknown' : 'harmless';
}

/** True for each control record that is not known to be harmless, so that a new type is safe without a line here. */
function mayTakeRight(body: Uint8Array, type: number): boolean {
  const isPick = type === LIST_PICK || type === STANDING_PICK;
  const isHarmless = isPick || hasTrait(type, 'bookkeeping') || erasureTargetsOf(body).length > 0;
  return isControlRecord(body) && !isHarmless;
}
