/** Confirmation before an admin removes a member, with the option to revoke the open invites too. */
import { useState } from 'react';
import type { PersonKey } from '../../../shared/model.ts';
import { namesakesIn } from '../../../shared/names.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { PersonActivity } from './person-activity.tsx';

export function RemovalDialog(props: {
  readonly who: PersonKey;
  /** The new key with which `who` has rejoined. Revoking invites is then off by default. */
  readonly replacedBy: PersonKey | undefined;
  readonly onCancel: () => void;
  readonly onClose: () => void;
}) {
  const { replacedBy, who } = props;
  const { getInvites, removeMember } = useActions();
  const name = useChat(({ status }) => authorName(status, who));
  const isNamesake = useChat(({ status }) => namesakesIn(status?.members ?? []).has(who));
  const hasOtherInvites = useAsyncValue(getInvites)?.some(({ maker }) => maker !== who) === true;
  const [revokesInvites, setRevokesInvites] = useState(replacedBy === undefined);
  const texts = t.person.removing;

  return (
    <ConfirmDialog
      title={texts.title(name)}
      label={texts.remove}
      isDestructive
      onConfirm={() => removeMember({ who, revokesInvites, ...(replacedBy && { replacedBy }) })}
      onCancel={props.onCancel}
      onClose={props.onClose}
    >
      {isNamesake && (
        <div className="dialog-note">
          <p>{t.person.namesake}</p>
          <PersonActivity who={who} />
        </div>
      )}
      <p>{texts.body(name)}</p>
      {hasOtherInvites && (
        <ToggleField
          label={texts.revokeInvites}
          hint={texts.revokeInvitesHint(name)}
          checked={revokesInvites}
          onChange={setRevokesInvites}
        />
      )}
    </ConfirmDialog>
  );
}
