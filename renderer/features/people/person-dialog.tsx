/** A member's card: picture, name, and what the user can do. How they joined and their last message are folded away. */
import { Ban, ShieldCheck, UserCog, UserMinus } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { isServerMember } from '../../../shared/mailbox/server-member.ts';
import type { MemberPerson, PersonKey } from '../../../shared/model.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { memberPictureOf } from '../../store/group-info.ts';
import {
  authorName,
  describeRoute,
  isAdmin,
  isBlockedIn,
  isSelfPerson,
  latestHeirOf,
  listedMembersOf,
  personEntryOf,
  selectedGroup,
} from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ListButton } from '../../ui/menu/list-button.tsx';
import { DirectChatButton } from '../direct/direct-chat-button.tsx';
import { MemberAvatar } from '../group-info/avatars.tsx';
import { OwnCardActions } from '../group-info/own-card-actions.tsx';
import { describeLockOut } from './lock-out-mark.ts';
import { ComingBackPrompt, LostDeviceActions } from './lost-device-actions.tsx';
import { PersonActivity } from './person-activity.tsx';
import { RemovalDialog } from './removal-dialog.tsx';
import { ServerDismissalDialog } from './server-dismissal-dialog.tsx';
import { useShield } from './use-shield.ts';

export function PersonDialog(props: { readonly who: PersonKey; readonly onClose: () => void }) {
  const { onClose } = props;
  const { setAdmin, openDialog } = useActions();
  const status = useChat((state) => state.status);
  // The messages of a person who has come back stand under one name, and so lead to one card.
  const who = latestHeirOf(status, props.who);
  const isVerified = useShield(who);
  const isBlocked = useChat(({ app }) => isBlockedIn(selectedGroup(app), who));
  const [isRemoving, setRemoving] = useState(false);
  const [isDismissing, setDismissing] = useState(false);
  const { problem, run } = useCommand();
  const member = personEntryOf(status, who);
  if (status === null || member === undefined || member.excluded === true) return null;
  const name = authorName(status, who);

  if (isRemoving)
    return <RemovalDialog who={who} onCancel={() => setRemoving(false)} onClose={onClose} />;
  if (isDismissing) return <ServerDismissalDialog who={who} onClose={() => setDismissing(false)} />;
  const isOther = !isSelfPerson(status, who);
  const isTheirAdmin = member.admin === true;
  const marks = [
    isTheirAdmin && t.people.admin,
    describeLockOut(status, who),
    member.learner === true && t.browser.mark,
    isVerified && t.people.compared,
  ].filter(Boolean);
  return (
    <Dialog title={name} picture={<MemberAvatar who={who} size="huge" />} onClose={onClose}>
      {marks.length > 0 && <p className="portrait">{marks.join(' · ')}</p>}
      {memberPictureOf(status, who)?.isDownloaded === false && (
        <p className="portrait info-small">{t.delivery.download.later}</p>
      )}
      {!isOther && <OwnCardActions status={status} />}
      <DirectChatButton status={status} who={who} name={name} onClose={onClose} />
      {member.uninvited === true && <p className="dialog-note">{t.person.uninvited(name)}</p>}
      <ComingBackPrompt status={status} member={member} />
      {problem !== null && <p role="alert">{problem}</p>}
      <div>
        {isOther && member.uninvited !== true && !isVerified && (
          <ListButton
            Icon={ShieldCheck}
            label={t.people.compare}
            onClick={() => openDialog({ kind: 'safety-number', who })}
          />
        )}
        <LostDeviceActions status={status} member={member} />
        {isOther && !isBlocked && !isServerMember(status, who) && (
          <ListButton
            Icon={Ban}
            label={t.direct.blocking.ask}
            onClick={() => openDialog({ kind: 'block', who })}
          />
        )}
        {isOther && isAdmin(status) && (
          <>
            <ListButton
              Icon={UserCog}
              label={isTheirAdmin ? t.person.dismiss : t.person.appoint}
              title={t.person.admin}
              onClick={() =>
                isTheirAdmin && isServerMember(status, who)
                  ? setDismissing(true)
                  : void run(() => setAdmin({ who, isAdmin: !isTheirAdmin }))
              }
            />
            <ListButton
              Icon={UserMinus}
              label={t.person.remove}
              data-danger
              onClick={() => setRemoving(true)}
            />
          </>
        )}
        <Facts member={member} name={name} />
      </div>
    </Dialog>
  );
}

function Facts({ member, name }: { readonly member: MemberPerson; readonly name: string }) {
  const { admin, invitedBy, key } = member;
  const status = useChat((state) => state.status);
  const online =
    status === null
      ? undefined
      : listedMembersOf(status).online.find((person) => person.key === key);
  const route = online === undefined ? '' : describeRoute(status, online);
  const inviter = isSelfPerson(status, invitedBy)
    ? t.person.invitedByYou
    : t.person.invitedBy(authorName(status, invitedBy ?? ''));
  return (
    <details className="folded">
      <summary>{t.common.details}</summary>
      {invitedBy !== undefined && <p>{inviter}</p>}
      <PersonActivity who={key} />
      {route !== '' && <p>{route}</p>}
      {admin === true && <p>{t.person.admin}</p>}
      {member.learner === true && !isSelfPerson(status, key) && <p>{t.browser.member(name)}</p>}
    </details>
  );
}
