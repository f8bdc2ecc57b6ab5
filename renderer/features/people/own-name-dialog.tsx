/** Changes the user's name from within a group: in the profile, or only there. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { NameDialog } from './name-dialog.tsx';

export function OwnNameDialog(props: { readonly group: GroupCard; readonly onClose: () => void }) {
  const { isDirect, ref: group } = props.group;
  const { getProfile, setNameInGroup, setProfileName } = useActions();
  const ownName = useChat(({ status }) => selfMemberOf(status)?.name ?? '');
  const hasSeveral = useChat(({ app }) => app.groups.length > 1);
  const otherNames = useAsyncValue(getProfile)?.otherNames ?? [];
  const isKept = otherNames.some((other) => other.group === group && other.isKept);
  const [choice, setChoice] = useState<boolean>();
  const isOnlyHere = hasSeveral && (choice ?? isKept);

  async function save(name: string) {
    if (isOnlyHere) return setNameInGroup({ group, name });
    const saved = await setProfileName({ name });
    return saved.ok && isKept ? setNameInGroup({ group, name: null }) : saved;
  }

  return (
    <NameDialog {...t.renaming.self} name={ownName} onSave={save} onClose={props.onClose}>
      {hasSeveral && (
        <ToggleField
          label={isDirect ? t.profile.onlyInChat : t.profile.onlyInGroup}
          hint={t.profile.otherwiseAll}
          checked={isOnlyHere}
          onChange={setChoice}
        />
      )}
    </NameDialog>
  );
}
