/** “Lost their device?” for an admin: locks the member's devices out and, if she says so, gives their place to a newcomer. */
import { useState } from 'react';
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ContactView, PersonInGroup } from '../../../shared/ipc/people.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { withoutNumber } from '../../../shared/names.ts';
import { isLockedOut } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { skeletonOf } from '../../../shared/util/confusables.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useMinute } from '../../hooks/use-today.ts';
import {
  authorName,
  describeLastSeen,
  peopleOf,
  type Person,
  personEntryOf,
} from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ListButton } from '../../ui/menu/list-button.tsx';
import { BoundedList } from '../contacts/bounded-list.tsx';
import { ContactAvatar } from '../contacts/contact-row.tsx';
import { placeKeyOf, placeOf, useContacts, useGroupNames } from '../contacts/use-contacts.ts';
import { MemberAvatar } from '../group-info/avatars.tsx';
import { LockOutDialog } from './lock-out-dialog.tsx';

/** Somebody who may be the lost person on a new device: a member, or a contact from another group. */
type Candidate = { readonly name: string; readonly place: PersonInGroup } & (
  | { readonly kind: 'member'; readonly person: Person }
  | { readonly kind: 'contact'; readonly contact: ContactView }
);

export function LostDeviceDialog(props: {
  readonly who: PersonKey;
  readonly heir?: PersonKey;
  readonly onClose: () => void;
}) {
  const { onClose, who } = props;
  const status = useChat((state) => state.status);
  const group = useChat(({ app }) => app.selected);
  const contacts = useContacts(group);
  const [picked, setPicked] = useState<Candidate | null>();
  const [isPicking, setPicking] = useState(false);
  if (status === null || group === null) return null;
  const name = authorName(status, who);
  const texts = t.contacts.lost.comeBack;
  const candidates = candidatesFor(status, { group, who }, contacts ?? []);
  const proposed = props.heir && {
    name: authorName(status, props.heir),
    place: { group, who: props.heir },
  };
  const heir = (picked === undefined ? proposed : picked) || undefined;

  function pick(candidate: Candidate | null): void {
    setPicked(candidate);
    setPicking(false);
  }

  // A lock-out that is done leaves only the question who the person is now.
  const isDone = isLockedOut(who, status);
  if (isPicking || (isDone && heir === undefined)) {
    return (
      <Dialog
        title={texts.who(name)}
        onBack={isDone ? undefined : () => pick(null)}
        onClose={onClose}
      >
        <p>{texts.pick(name)}</p>
        <BoundedList
          label={t.people.title}
          people={candidates}
          rowOf={(one) => (
            <li key={placeKeyOf(one.place)}>
              {one.kind === 'member' ? (
                <MemberRow person={one.person} onPick={() => pick(one)} />
              ) : (
                <ContactRow contact={one.contact} onPick={() => pick(one)} />
              )}
            </li>
          )}
        />
      </Dialog>
    );
  }
  return (
    <LockOutDialog
      person={{ group, who }}
      name={name}
      {...(heir !== undefined && { heir: heir.place })}
      onClose={onClose}
    >
      {candidates.length > 0 && (
        <Button onClick={() => setPicking(true)}>
          <span className="truncate">
            {heir === undefined ? texts.open : texts.becomes(heir.name, name)}
          </span>
        </Button>
      )}
    </LockOutDialog>
  );
}

/** Those who are called like the lost person come first. Then the members, the newest first, and then the people whom the user can invite. */
function candidatesFor(
  status: PeerStatus,
  { group, who: lost }: PersonInGroup,
  contacts: readonly ContactView[],
): readonly Candidate[] {
  const seniorityOf = ({ key }: Person): number => personEntryOf(status, key)?.admittedAt ?? 0;
  const { offline, online } = peopleOf(status);
  const members = [...online, ...offline]
    .filter(
      ({ isSelf, key }) => !isSelf && key !== lost && currentDevicesOf(key, status).length > 0,
    )
    .toSorted((a, b) => seniorityOf(b) - seniorityOf(a))
    .map((person): Candidate => ({
      kind: 'member',
      person,
      name: person.name,
      place: { group, who: person.key },
    }));
  const others = contacts
    .filter(({ adding }) => adding === 'possible' || adding === 'invited')
    .map((contact): Candidate => ({
      kind: 'contact',
      contact,
      name: sanitizeLine(contact.name),
      place: placeOf(contact),
    }));
  const looksOf = (label: string): string => skeletonOf(withoutNumber(label));
  const looks = looksOf(authorName(status, lost));
  const all = [...members, ...others];
  return [...new Set([...all.filter(({ name }) => looksOf(name) === looks), ...all])];
}

function MemberRow(props: { readonly person: Person; readonly onPick: () => void }) {
  const { isOnline, key, name } = props.person;
  const now = useMinute();
  const lastSeen = useChat((state) => describeLastSeen(state, key, now));
  return (
    <ListButton label={name} hint={isOnline ? t.status.online : lastSeen} onClick={props.onPick}>
      <MemberAvatar who={key} size="large" />
    </ListButton>
  );
}

function ContactRow(props: { readonly contact: ContactView; readonly onPick: () => void }) {
  const { contact } = props;
  const hint = t.contacts.lost.comeBack.from(useGroupNames()(contact.group));
  return (
    <ListButton label={sanitizeLine(contact.name)} hint={hint} onClick={props.onPick}>
      <ContactAvatar person={contact} />
    </ListButton>
  );
}
