/** “Lost their device?” for an admin: locks the member's devices out and, if she says so, gives their place to a newcomer. */
import { useState } from 'react';
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { plainName } from '../../../shared/names.ts';
import { isLockedOut } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { skeletonOf } from '../../../shared/util/confusables.ts';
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
import { MemberAvatar } from '../group-info/avatars.tsx';
import { LockOutDialog } from './lock-out-dialog.tsx';

export function LostDeviceDialog(props: {
  readonly who: PersonKey;
  readonly heir?: PersonKey;
  readonly onClose: () => void;
}) {
  const { onClose, who } = props;
  const status = useChat((state) => state.status);
  const group = useChat(({ app }) => app.selected);
  const [heir, setHeir] = useState(props.heir);
  const [isPicking, setPicking] = useState(false);
  if (status === null || group === null) return null;
  const name = authorName(status, who);
  const texts = t.contacts.lost.comeBack;
  const candidates = candidatesFor(status, who);

  function pick(key: PersonKey | undefined): void {
    setHeir(key);
    setPicking(false);
  }

  // A lock-out that is done leaves only the question who the person is now.
  const isDone = isLockedOut(who, status);
  if (isPicking || (isDone && heir === undefined)) {
    return (
      <Dialog
        title={texts.who(name)}
        onBack={isDone ? undefined : () => pick(undefined)}
        onClose={onClose}
      >
        <p>{texts.pick(name)}</p>
        <BoundedList
          label={t.people.title}
          people={candidates}
          rowOf={(person) => <Candidate key={person.key} person={person} onPick={pick} />}
        />
      </Dialog>
    );
  }
  return (
    <LockOutDialog
      person={{ group, who }}
      name={name}
      {...(heir !== undefined && { heir: { group, who: heir } })}
      onClose={onClose}
    >
      {candidates.length > 0 && (
        <Button onClick={() => setPicking(true)}>
          <span className="truncate">
            {heir === undefined ? texts.open : texts.becomes(authorName(status, heir), name)}
          </span>
        </Button>
      )}
    </LockOutDialog>
  );
}

/** The other members: namesakes first, and then those who have joined last. */
function candidatesFor(status: PeerStatus, lost: PersonKey): readonly Person[] {
  const looksOf = (key: PersonKey): string | undefined => {
    const member = personEntryOf(status, key);
    return member && skeletonOf(plainName(member));
  };
  const seniorityOf = ({ key }: Person): number => personEntryOf(status, key)?.admittedAt ?? 0;
  const { offline, online } = peopleOf(status);
  const others = [...online, ...offline]
    .filter(
      ({ isSelf, key }) => !isSelf && key !== lost && currentDevicesOf(key, status).length > 0,
    )
    .toSorted((a, b) => seniorityOf(b) - seniorityOf(a));
  const namesakes = others.filter(({ key }) => looksOf(key) === looksOf(lost));
  return [...new Set([...namesakes, ...others])];
}

function Candidate(props: { readonly person: Person; readonly onPick: (who: PersonKey) => void }) {
  const { isOnline, key, name } = props.person;
  const now = useMinute();
  const lastSeen = useChat((state) => describeLastSeen(state, key, now));
  return (
    <li>
      <ListButton
        label={name}
        hint={isOnline ? t.status.online : lastSeen}
        onClick={() => props.onPick(key)}
      >
        <MemberAvatar who={key} size="large" />
      </ListButton>
    </li>
  );
}
