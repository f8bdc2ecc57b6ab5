/** What a member's card offers about a lost device. The dialogs are in `lost-devices/`. */
import { CircleHelp, Lock, Smartphone } from 'lucide-react';
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { isServerMember } from '../../../shared/mailbox/server-member.ts';
import type { MemberPerson } from '../../../shared/model.ts';
import { hasTypedIds, seniorNamesakeOf } from '../../../shared/names.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { authorName, isAdmin, isSelfPerson, peopleOf } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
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

/** Whether the member is another person with a device, in a group whose members come back by invitation. */
function canLoseDevice({ member: { key }, status }: CardProps): boolean {
  return (
    status.direct === undefined &&
    !hasTypedIds(status) &&
    !isSelfPerson(status, key) &&
    !isServerMember(status, key) &&
    currentDevicesOf(key, status).length > 0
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
  if (!isAdmin(status) || !canLoseDevice(props)) return null;
  const name = authorName(status, earlier);
  return (
    <div className="dialog-note">
      <p>{t.person.isBack(name)}</p>
      <Button onClick={() => openDialog({ kind: 'coming-back', who: member.key, earlier })}>
        {t.contacts.lost.isNamesake(name)}
      </Button>
    </div>
  );
}

export function LostDeviceActions(props: CardProps) {
  const { member, status } = props;
  const { openDialog } = useActions();
  const group = useChat(({ app }) => app.selected);
  if (group === null || !canLoseDevice(props)) return null;
  const who = member.key;
  const name = authorName(status, who);
  const { offline, online } = peopleOf(status);
  const others = [...online, ...offline].filter(({ key }) => key !== who);
  const texts = t.contacts.lost;
  if (!isAdmin(status)) {
    if (member.admin !== true || others.some((other) => other.isAdmin)) return null;
    return (
      <ListButton
        Icon={CircleHelp}
        label={texts.onlyAdmin.open}
        onClick={() => openDialog({ kind: 'only-admin', who })}
      />
    );
  }
  return (
    <>
      {others.some(({ isSelf }) => !isSelf) && (
        <ListButton
          Icon={Smartphone}
          label={texts.comeBack.open}
          onClick={() => openDialog({ kind: 'coming-back', who })}
        />
      )}
      <ListButton
        Icon={Lock}
        label={texts.lockOut.open}
        onClick={() => openDialog({ kind: 'lock-out', person: { group, who }, name })}
      />
    </>
  );
}
