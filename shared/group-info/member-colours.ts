/**
 * Assigns avatar colours, the same on every peer. A person brings the colour of their first group along, in a device proof, and an heir
 * inherits one. All others get theirs by the order of admission.
 */
import type { PeerKey, PersonKey } from '../model.ts';
import { MEMBER_COLOURS } from '../record/group-info-limits.ts';
import type { Roster } from '../record/roster/roster.ts';

/** Pending admissions come last, sorted by record id, because their arrival order differs between peers. */
export function memberColoursOf(
  roster: Pick<Roster, 'admittedDevices' | 'heirs' | 'personOf'>,
  provenColourOf: (device: PeerKey) => number | undefined = () => undefined,
): ReadonlyMap<PersonKey, number> {
  const inOrder = [...roster.admittedDevices].toSorted(
    ([, a], [, b]) =>
      (a.seq ?? Number.MAX_SAFE_INTEGER) - (b.seq ?? Number.MAX_SAFE_INTEGER) ||
      ((a.record?.id ?? '') < (b.record?.id ?? '') ? -1 : 1),
  );
  const people = new Set(inOrder.map(([key]) => roster.personOf(key)));
  const colours = new Map([...people].map((who, index) => [who, index % MEMBER_COLOURS]));
  // The oldest device has the last word.
  for (const [key] of inOrder.toReversed()) {
    const proven = provenColourOf(key);
    if (proven !== undefined) colours.set(roster.personOf(key), proven);
  }
  for (const [earlier, heir] of roster.heirs) colours.set(heir, colours.get(earlier) ?? 0);
  return colours;
}
