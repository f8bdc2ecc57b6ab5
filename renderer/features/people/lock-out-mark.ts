/** “Devices locked out”, once that has left this device; or that a removal has not. Empty for other people. */
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { isExclusionUnsent, isLockedOut, isRemovalUnsent } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

export function describeLockOut(status: PeerStatus | null, person: PersonKey): string {
  if (status === null) return '';
  if (!isLockedOut(person, status))
    return isRemovalUnsent(person, status) ? t.contacts.lost.removing : '';
  return t.contacts.lost[isExclusionUnsent(person, status) ? 'lockingOut' : 'lockedOut'];
}
