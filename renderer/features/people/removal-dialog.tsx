/** Confirmation before an admin removes or replaces a member, with the option to revoke the open invites too. */
import { useState } from 'react';
import type { PersonKey } from '../../../shared/model.ts';
import { namesakesIn } from '../../../shared/names.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { seatedIn } from '../../../shared/view/seats.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { PreviewLine } from '../../text/preview-line.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { useOpenLists } from '../lists/open-lists.tsx';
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
  const texts = {
    ...t.person.removing,
    namesake: t.person.namesake,
    ...(replacedBy && t.person.replacing),
  };

  return (
    <ConfirmDialog
      title={texts.title(name)}
      label={texts.remove}
      isDestructive={replacedBy === undefined}
      onConfirm={() => removeMember({ who, revokesInvites, ...(replacedBy && { replacedBy }) })}
      onCancel={props.onCancel}
      onClose={props.onClose}
    >
      {isNamesake && (
        <div className="dialog-note">
          <p>{texts.namesake}</p>
          <PersonActivity who={who} />
        </div>
      )}
      <p>{texts.body(name)}</p>
      <FreedSeats who={who} />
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

function FreedSeats({ who }: { readonly who: PersonKey }) {
  const held = useOpenLists().open.filter(({ list }) =>
    list.options.some((option) => option.seats > 0 && seatedIn(option).includes(who)),
  );
  if (held.length === 0) return null;
  return (
    <div className="dialog-note">
      <p>{t.person.freedSeats}</p>
      <ul>
        {held.map(({ row }) => (
          <li key={row.id} className="truncate">
            <PreviewLine className="open-list-question" text={row.content.text} />
          </li>
        ))}
      </ul>
    </div>
  );
}
