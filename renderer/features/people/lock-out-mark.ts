/** “Devices locked out”, once that has left this device; empty for a person who is not. */
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { isExclusionUnsent, isLockedOut } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

export function describeLockOut(status: PeerStatus | null, person: PersonKey): string {
  if (status === null || !isLockedOut(person, status)) return '';
  return t.contacts.lost[isExclusionUnsent(person, status) ? 'lockingOut' : 'lockedOut'];
}
