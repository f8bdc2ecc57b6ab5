/** A member's profile: how they joined, their last message, their verification state, and admin actions. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MemberPerson, PersonKey } from '../../../shared/model.ts';
import { hasTypedIds, seniorNamesakeOf } from '../../../shared/names.ts';
import { useCommand } from '../../hooks/use-command.ts';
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
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { DirectChatButton } from '../direct/direct-chat-button.tsx';
import { MemberPortrait } from '../group-info/member-portrait.tsx';
import { PersonActivity } from './person-activity.tsx';
import { RemovalDialog } from './removal-dialog.tsx';

export function PersonDialog(props: { readonly who: PersonKey; readonly onClose: () => void }) {
  const { onClose, who } = props;
  const { setAdmin, openDialog } = useActions();
  const status = useChat((state) => state.status);
  const isVerified = useChat((state) => state.verifiedKeys.includes(who));
  const [removing, setRemoving] = useState<PersonKey | null>(null);
  const { problem, run } = useCommand();
  const isTouch = useIsTouch();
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
  return (
    <Dialog title={name} onClose={onClose}>
      <MemberPortrait who={who} />
      <DirectChatButton status={status} who={who} name={name} onClose={onClose} />
      <Facts member={member} name={name} />
      <ReplacePrompt member={member} onReplace={setRemoving} />
      {problem !== null && <p role="alert">{problem}</p>}
      <div className="dialog-actions">
        {!isSelfPerson(status, who) && isAdmin(status) && (
          <>
            <Button onClick={() => setRemoving(who)}>{t.person.remove}</Button>
            <Button
              onClick={() => void run(() => setAdmin({ who, isAdmin: member.admin !== true }))}
            >
              {member.admin === true ? t.person.dismiss : t.person.appoint}
            </Button>
          </>
        )}
        {!isSelfPerson(status, who) && member.uninvited !== true && !isVerified && (
          <Button
            look={isTouch ? 'plain' : 'soft'}
            onClick={() => openDialog({ kind: 'safety-number' })}
          >
            {isTouch ? t.people.compare : t.person.compare}
          </Button>
        )}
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
  const { admin, invitedBy, key, uninvited } = member;
  const status = useChat((state) => state.status);
  const isVerified = useChat((state) => state.verifiedKeys.includes(key));
  const isTouch = useIsTouch();
  const online =
    status === null
      ? undefined
      : listedMembersOf(status).online.find((person) => person.key === key);
  const route = online === undefined ? '' : describeRoute(status, online);
  const inviter = isSelfPerson(status, invitedBy)
    ? t.person.invitedByYou
    : t.person.invitedBy(authorName(status, invitedBy ?? ''));
  return (
    <>
      {uninvited === true && <p className="dialog-note">{t.person.uninvited(name)}</p>}
      {admin === true && <p>{t.person.admin}</p>}
      {member.learner === true && !isSelfPerson(status, key) && <p>{t.browser.member(name)}</p>}
      {invitedBy !== undefined && <p>{inviter}</p>}
      <PersonActivity who={key} />
      {route !== '' && <p>{route}</p>}
      {!isSelfPerson(status, key) && uninvited !== true && (isVerified || !isTouch) && (
        <p>{isVerified ? t.person.isCompared(name) : t.person.notCompared(name)}</p>
      )}
    </>
  );
}
