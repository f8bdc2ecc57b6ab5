/** Assigns avatar colours in the order of admission, which is the same on every peer and never changes. */
import type { PersonKey } from '../model.ts';
import { MEMBER_COLOURS } from '../record/group-info-limits.ts';
import type { Roster } from '../record/roster/roster.ts';

/** Pending admissions come last, sorted by record id, because their arrival order differs between peers. */
export function memberColoursOf(
  roster: Pick<Roster, 'admittedDevices' | 'personOf'>,
): ReadonlyMap<PersonKey, number> {
  const inOrder = [...roster.admittedDevices].toSorted(
    ([, a], [, b]) =>
      (a.seq ?? Number.MAX_SAFE_INTEGER) - (b.seq ?? Number.MAX_SAFE_INTEGER) ||
      ((a.record?.id ?? '') < (b.record?.id ?? '') ? -1 : 1),
  );
  const people = new Set(inOrder.map(([key]) => roster.personOf(key)));
  return new Map([...people].map((who, index) => [who, index % MEMBER_COLOURS]));
}
