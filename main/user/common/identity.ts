/** What identifies a member across groups. Apart from the address book, because the labels need it before that is loaded. */
import type { MemberDevice } from '../../../shared/model.ts';
import type { StoredContact } from './through-carrier.ts';

/** Names a member in what is stored. */
export function markOf({ carrier, person }: StoredContact): string {
  return `${carrier.origin} ${person}`;
}

export function isLostDevice({ replacedBy, retired }: MemberDevice): boolean {
  return retired === true || replacedBy !== undefined;
}
