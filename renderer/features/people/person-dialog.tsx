/** A member's card: picture, name, and what the user can do. How they joined and their last message are folded away. */
import { ShieldCheck, UserCog, UserMinus } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MemberPerson, PersonKey } from '../../../shared/model.ts';
import { hasTypedIds, seniorNamesakeOf } from '../../../shared/names.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { memberPictureOf } from '../../store/group-info.ts';
import {
  authorName,
  describeRoute,
  isAdmin,
  isSelfPerson,
  listedMembersOf,
  personEntryOf,
} from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ListButton } from '../../ui/menu/list-button.tsx';
import { DirectChatButton } from '../direct/direct-chat-button.tsx';
import { MemberAvatar } from '../group-info/avatars.tsx';
import { OwnCardActions } from '../group-info/own-card-actions.tsx';
import { PersonActivity } from './person-activity.tsx';
import { RemovalDialog } from './removal-dialog.tsx';

export function PersonDialog(props: { readonly who: PersonKey; readonly onClose: () => void }) {
  const { onClose, who } = props;
  const { setAdmin, openDialog } = useActions();
  const status = useChat((state) => state.status);
  const isVerified = useChat((state) => state.verifiedKeys.includes(who));
  const [removing, setRemoving] = useState<PersonKey | null>(null);
  const { problem, run } = useCommand();
  const member = personEntryOf(status, who);
  if (status === null || member === undefined || member.excluded === true) return null;
  const name = authorName(status, who);

  if (removing !== null) {
    return (
      <RemovalDialog
        who={removing}
        replacedBy={removing === who ? undefined : who}
        onCancel={() => setRemoving(null)}
        onClose={onClose}
      />
    );
  }
  const isOther = !isSelfPerson(status, who);
  const isTheirAdmin = member.admin === true;
  const marks = [
    isTheirAdmin && t.people.admin,
    member.learner === true && t.browser.mark,
    isOther && isVerified && t.people.compared,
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
      <ReplacePrompt member={member} onReplace={setRemoving} />
      {problem !== null && <p role="alert">{problem}</p>}
      <div>
        {isOther && member.uninvited !== true && !isVerified && (
          <ListButton
            Icon={ShieldCheck}
            label={t.people.compare}
            onClick={() => openDialog({ kind: 'safety-number' })}
          />
        )}
        {isOther && isAdmin(status) && (
          <>
            <ListButton
              Icon={UserCog}
              label={isTheirAdmin ? t.person.dismiss : t.person.appoint}
              title={t.person.admin}
              onClick={() => void run(() => setAdmin({ who, isAdmin: !isTheirAdmin }))}
            />
            <ListButton
              Icon={UserMinus}
              label={t.person.remove}
              data-danger
              onClick={() => setRemoving(who)}
            />
          </>
        )}
        <Facts member={member} name={name} />
      </div>
    </Dialog>
  );
}

/** A member who has lost their device joins again as a new person. An admin can then remove the earlier one, which frees the name. */
function ReplacePrompt(props: {
  readonly member: MemberPerson;
  readonly onReplace: (earlier: PersonKey) => void;
}) {
  const { member, onReplace } = props;
  const status = useChat((state) => state.status);
  if (status === null || !isAdmin(status) || hasTypedIds(status)) return null;
  const earlier = seniorNamesakeOf(status.members, member);
  if (earlier === null || isSelfPerson(status, earlier.key)) return null;
  // A removal revokes the removed member's invite, on which a pending admission may depend.
  if (member.admissionSeq === undefined && member.invitedWith === earlier.invitedWith) return null;
  const name = authorName(status, earlier.key);
  return (
    <div className="dialog-note">
      <p>{t.person.isBack(name)}</p>
      <Button onClick={() => onReplace(earlier.key)}>{t.person.replace(name)}</Button>
    </div>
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
