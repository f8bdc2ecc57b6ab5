/** Confirmation before an admin removes a member, with the option to revoke the open invites too. */
import { useEffect, useState } from 'react';
import type { PersonKey } from '../../../shared/model.ts';
import { namesakesIn } from '../../../shared/names.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ConfirmButtons } from '../../ui/confirm-buttons.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { PersonActivity } from './person-activity.tsx';

export function RemovalDialog(props: {
  readonly who: PersonKey;
  readonly onCancel: () => void;
  readonly onClose: () => void;
}) {
  const { who } = props;
  const { removeMember } = useActions();
  const name = useChat(({ status }) => authorName(status, who));
  const isNamesake = useChat(({ status }) => namesakesIn(status?.members ?? []).has(who));
  const areOpen = useOpenInvites(who);
  const [endsInvites, setEndsInvites] = useState(true);
  const words = t.person.removing;

  return (
    <Dialog title={words.title(name)} onClose={props.onClose}>
      {isNamesake && (
        <div className="dialog-note">
          <p>{t.person.namesake}</p>
          <PersonActivity who={who} />
        </div>
      )}
      <p>{words.words(name)}</p>
      {areOpen && (
        <ToggleField
          words={words.endInvites}
          hint={words.endInvitesHint(name)}
          checked={endsInvites}
          onChange={setEndsInvites}
        />
      )}
      <ConfirmButtons
        label={words.remove}
        cancelLabel={words.keep}
        isDestructive
        onConfirm={() => removeMember({ who, endsInvites })}
        onCancel={props.onCancel}
        onClose={props.onClose}
      />
    </Dialog>
  );
}

/** Whether there are open invites that this member did not create. */
function useOpenInvites(who: PersonKey): boolean {
  const { getInvites } = useActions();
  const [areOpen, setOpen] = useState(false);
  useEffect(() => {
    let isCurrent = true;
    void getInvites().then((invites) => {
      if (isCurrent) setOpen(invites?.some(({ maker }) => maker !== who) === true);
    });
    return () => {
      isCurrent = false;
    };
  }, [getInvites, who]);
  return areOpen;
}
