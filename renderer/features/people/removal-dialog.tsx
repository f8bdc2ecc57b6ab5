/** Confirmation before an admin removes a member, from this group or from several, with the option to revoke the open invites too. */
import { useState } from 'react';
import type { PersonInGroup } from '../../../shared/ipc/people.ts';
import { isServerMember } from '../../../shared/mailbox/server-member.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { namesakesIn } from '../../../shared/names.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { err, type Result } from '../../../shared/util/result.ts';
import { seatedIn } from '../../../shared/view/seats.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { PreviewLine } from '../../text/preview-line.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { StandingList, useStandings } from '../contacts/standings.tsx';
import { placeKeyOf, placeOf } from '../contacts/use-contacts.ts';
import { useOpenLists } from '../lists/open-lists.tsx';
import { PersonActivity } from './person-activity.tsx';

export function RemovalDialog(props: {
  readonly who: PersonKey;
  readonly onCancel: () => void;
  readonly onClose: () => void;
}) {
  const { who } = props;
  const { getInvites, removeMember, removePeople } = useActions();
  const name = useChat(({ status }) => authorName(status, who));
  const isNamesake = useChat(({ status }) => namesakesIn(status?.members ?? []).has(who));
  const isServer = useChat(({ status }) => status !== null && isServerMember(status, who));
  const hasOtherInvites = useAsyncValue(getInvites)?.some(({ maker }) => maker !== who) === true;
  const [revokesInvites, setRevokesInvites] = useState(true);
  const here = { group: useChat(({ app }) => app.selected ?? ''), who };
  const standings = useStandings(here) ?? [];
  const [people, setPeople] = useState<readonly PersonInGroup[]>([here]);
  const isTicked = (place: PersonInGroup): boolean =>
    people.some((one) => placeKeyOf(one) === placeKeyOf(place));
  const isOnlyHere = people.length === 1 && isTicked(here);
  const texts = t.person.removing;

  async function remove(): Promise<Result<unknown, { readonly message: string }>> {
    if (people.length === 0) return err({ message: t.contacts.standing.noneTicked });
    // The group's own refusal says why.
    return isOnlyHere
      ? removeMember({ who, revokesInvites })
      : removePeople({ people, revokesInvites });
  }

  return (
    <ConfirmDialog
      title={texts.title(name)}
      label={texts.remove}
      isDestructive
      onConfirm={remove}
      onCancel={props.onCancel}
      onClose={props.onClose}
    >
      {isNamesake && (
        <div className="dialog-note">
          <p>{t.person.namesake}</p>
          <PersonActivity who={who} />
        </div>
      )}
      {isServer ? (
        <>
          <p>{t.club.removing.stays}</p>
          <p>{t.club.removing.lost}</p>
        </>
      ) : (
        <p>{texts.body(name)}</p>
      )}
      {standings.length > 1 && (
        <>
          <StandingList
            title={t.contacts.standing.removeFrom}
            standings={standings}
            isTicked={isTicked}
            onTick={(standing, isOn) => {
              const others = people.filter((one) => placeKeyOf(one) !== placeKeyOf(standing));
              setPeople(isOn ? [...others, placeOf(standing)] : others);
            }}
          />
          <p className="field-hint">{t.contacts.standing.further(name)}</p>
        </>
      )}
      {isTicked(here) && <FreedSeats who={who} />}
      {(hasOtherInvites || !isOnlyHere) && (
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
