/** What a member's card offers about a lost device. The dialogs are in `lost-devices/`. */
import { Lock } from 'lucide-react';
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { isServerMember } from '../../../shared/mailbox/server-member.ts';
import { isFormerMember, type MemberPerson } from '../../../shared/model.ts';
import { hasTypedIds, seniorNamesakeOf } from '../../../shared/names.ts';
import { isLockedOut } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { authorName, isAdmin, isSelfPerson, peopleOf } from '../../store/selectors.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ListButton } from '../../ui/menu/list-button.tsx';
import {
  SentInvitationsSlot,
  useInvitationsToSelectedGroup,
} from '../contacts/invitation-slots.tsx';

interface CardProps {
  readonly status: PeerStatus;
  readonly member: MemberPerson;
}

function awaitsReturn({ member, status }: CardProps): boolean {
  return isAdmin(status) && isLockedOut(member.key, status) && !isFormerMember(member);
}

/** Whether the member is another person, in a group whose members come back by invitation. */
function comesBackByInvitation({ member: { key }, status }: CardProps): boolean {
  return (
    status.direct === undefined &&
    !hasTypedIds(status) &&
    !isSelfPerson(status, key) &&
    !isServerMember(status, key)
  );
}

/** The invitation to come back that concerns this member, or else the question whether they are their namesake. */
export function ComingBackPrompt(props: CardProps) {
  const { member, status } = props;
  const { openDialog } = useActions();
  const underWay = useInvitationsToSelectedGroup().filter(
    ({ earlier, to }) => earlier !== undefined && [earlier, to.who].includes(member.key),
  );
  if (underWay.length > 0) return <SentInvitationsSlot only={underWay} />;
  const earlier = seniorNamesakeOf(status.members, member)?.key;
  if (earlier === undefined || isSelfPerson(status, earlier)) return null;
  if (!isAdmin(status) || !comesBackByInvitation(props)) return null;
  if (currentDevicesOf(member.key, status).length === 0) return null;
  const name = authorName(status, earlier);
  return (
    <div className="dialog-note">
      <p>{t.person.isBack(name)}</p>
      <Button onClick={() => openDialog({ kind: 'lost-device', who: earlier, heir: member.key })}>
        {t.contacts.lost.isNamesake(name)}
      </Button>
    </div>
  );
}

export function LostDeviceActions(props: CardProps) {
  const { member, status } = props;
  const { openDialog } = useActions();
  const hasDevice = currentDevicesOf(member.key, status).length > 0;
  // A member who is locked out may have come back since.
  if (!comesBackByInvitation(props) || !(hasDevice || awaitsReturn(props))) return null;
  const who = member.key;
  const { offline, online } = peopleOf(status);
  const isOnlyAdmin = [...online, ...offline].every((one) => one.isAdmin === (one.key === who));
  if (!isAdmin(status) && !isOnlyAdmin) return null;
  return (
    <ListButton
      Icon={Lock}
      label={hasDevice ? t.contacts.lost.open : t.contacts.lost.comeBack.open}
      onClick={() => openDialog({ kind: isOnlyAdmin ? 'only-admin' : 'lost-device', who })}
    />
  );
}
