/** An admin says which earlier member a newcomer is, and then confirms it. */
import { useState } from 'react';
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { FEATURE, hasFeature } from '../../../shared/features.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { plainName } from '../../../shared/names.ts';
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
import { Dialog } from '../../ui/dialog.tsx';
import { ListButton } from '../../ui/menu/list-button.tsx';
import { BoundedList } from '../contacts/bounded-list.tsx';
import { MemberAvatar } from '../group-info/avatars.tsx';
import { PersonActivity } from '../people/person-activity.tsx';
import { LockOutDialog } from './lock-out-dialog.tsx';

export function ComingBackDialog(props: {
  /** The newcomer. */
  readonly who: PersonKey;
  readonly earlier?: PersonKey;
  readonly onClose: () => void;
}) {
  const { onClose, who } = props;
  const status = useChat((state) => state.status);
  const group = useChat(({ app }) => app.selected);
  const [earlier, setEarlier] = useState(props.earlier);
  if (status === null || group === null) return null;
  const newcomer = authorName(status, who);
  const texts = t.contacts.lost.comeBack;
  const canAnswer = currentDevicesOf(who, status).some(({ features = 0 }) =>
    hasFeature(features, FEATURE.people),
  );
  if (!canAnswer) {
    return (
      <Dialog title={texts.who(newcomer)} onClose={onClose}>
        <p className="dialog-note">{texts.tooOld(newcomer)}</p>
      </Dialog>
    );
  }
  if (earlier === undefined) {
    return (
      <Dialog title={texts.who(newcomer)} onClose={onClose}>
        <p>{texts.pick}</p>
        <BoundedList
          label={t.people.title}
          people={candidatesFor(status, who)}
          rowOf={(person) => <Candidate key={person.key} person={person} onPick={setEarlier} />}
        />
      </Dialog>
    );
  }
  const name = authorName(status, earlier);
  return (
    <LockOutDialog
      person={{ group, who: earlier }}
      name={name}
      heir={{ group, who }}
      onBack={() => setEarlier(undefined)}
      onClose={onClose}
    >
      <div className="lost-person">
        <MemberAvatar who={earlier} size="large" />
        <div>
          <strong>{texts.becomes(newcomer, name)}</strong>
          <PersonActivity who={earlier} />
        </div>
      </div>
    </LockOutDialog>
  );
}

/** The other members: namesakes first, and then those who are offline, as a lost device probably is. */
function candidatesFor(status: PeerStatus, newcomer: PersonKey): readonly Person[] {
  const skeletonFor = (key: PersonKey): string | undefined => {
    const member = personEntryOf(status, key);
    return member && skeletonOf(plainName(member));
  };
  const own = skeletonFor(newcomer);
  const { offline, online } = peopleOf(status);
  const others = [...offline, ...online].filter(({ isSelf, key }) => !isSelf && key !== newcomer);
  const namesakes = others.filter(({ key }) => skeletonFor(key) === own);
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
