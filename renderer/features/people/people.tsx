/** The People tab: all members, online ones first. Large groups get a search field. */
import { Globe, ShieldCheck, TriangleAlert } from 'lucide-react';
import { type AriaAttributes, useId, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { isFormerMember, type PersonKey } from '../../../shared/model.ts';
import { hasTypedIds } from '../../../shared/names.ts';
import { devicesOf, memberWithId, personKeyOf, votesOrAsks } from '../../../shared/persons.ts';
import { nameMatches } from '../../../shared/view/search-text.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import { onlineDevicesOf } from '../../store/panel-state.ts';
import {
  describeLastSeen,
  describeNamesake,
  isAdmin as isSelfAdmin,
  isLearner,
  offeredTakeover,
  listedMembersOf,
  type Person,
} from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatSince } from '../../text/dates.ts';
import { moveFocusByArrow } from '../../ui/arrow-focus.ts';
import { Button } from '../../ui/button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { SentInvitationsSlot } from '../contacts/invitation-slots.tsx';
import { MemberAvatar } from '../group-info/avatars.tsx';
import { hasHeadline, HealthBox } from './health-box.tsx';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { useMinute } from '../../hooks/use-today.ts';
import { isServerMember, isProgramMember } from '../../../shared/mailbox/server-member.ts';
import { olderMembersOf } from '../../../shared/protocol-number.ts';
import { describeLockOut } from './lock-out-mark.ts';
import { useShield } from './use-shield.ts';

/** Health states in which the other members really are offline, and not just still connecting after startup. */
const OTHERS_OFFLINE_KINDS: ReadonlySet<GroupHealth['kind']> = new Set(['alone', 'few']);

/** Minimum number of members for showing the search field. */
const SEARCH_MEMBERS_MIN = 10;

export function PeopleTab({ health }: { readonly health: GroupHealth | null }) {
  const status = useChat((state) => state.status);
  const isTouch = useIsTouch();
  if (status === null || health === null) {
    return <p className="details-note">{t.cards.opening}</p>;
  }
  return (
    <>
      {/* Touch mode has no status panel beside this tab. */}
      {isTouch && hasHeadline(health) && <HealthBox health={health} />}
      {/* A removed member receives no presence from the others. */}
      {health.kind !== 'removed' && <Members status={status} health={health} />}
    </>
  );
}

function Members(props: { readonly status: PeerStatus; readonly health: GroupHealth }) {
  const { health, status } = props;
  const { openDialog } = useActions();
  const [query, setQuery] = useState('');
  const title = useId();
  const hasLostVoters = useChat((state) => offeredTakeover(state, Date.now()) !== null);
  const { offline, online } = listedMembersOf(status);
  const count = online.length + offline.length;
  const isMany = count >= SEARCH_MEMBERS_MIN;
  const isFound = ({ name }: Person): boolean => !isMany || nameMatches(name, query);
  const leaderId = useIsTouch() ? null : health.state.leader;
  const device = leaderId === null ? undefined : memberWithId(status, leaderId);
  const leader = device && personKeyOf(device);
  // The leader comes right after the user, so that its badge is in sight in a group of any size.
  const rank = ({ isSelf, key }: Person): number => (isSelf ? 0 : key === leader ? 1 : 2);
  const found = {
    online: online.filter(isFound).sort((a, b) => rank(a) - rank(b)),
    offline: offline.filter(isFound),
  };
  return (
    <div
      className="people-search"
      role="group"
      aria-label={t.people.title}
      onKeyDown={(event) => moveFocusByArrow(event, 'input, .person-name')}
    >
      {isMany && <PeopleSearch query={query} onType={setQuery} />}
      <div className="people-found">
        {isMany && (
          <p className="details-note" role="status">
            {found.online.length + found.offline.length === 0 && t.people.nobody}
          </p>
        )}
        <PeopleList people={found.online} leader={leader} aria-label={t.people.here} />
        {found.offline.length > 0 && (
          <section>
            <h2 className="section-title" id={title}>
              {t.people.others}
            </h2>
            <PeopleList people={found.offline} aria-labelledby={title} />
            {hasLostVoters && OTHERS_OFFLINE_KINDS.has(health.kind) && (
              <Button
                look="link"
                className="people-go-on"
                onClick={() => openDialog({ kind: 'fork' })}
              >
                {t.fork.offer}
              </Button>
            )}
          </section>
        )}
        {query === '' && <SentInvitationsSlot />}
        {query === '' && <SilentPeople status={status} />}
      </div>
    </div>
  );
}

/** For each current device of a person, since when it has been silent; null unless that has lasted for months. */
function silencesOf({ mailbox, members }: PeerStatus, who: PersonKey): readonly (number | null)[] {
  const devices = devicesOf(who, members).filter((device) => !isFormerMember(device));
  return devices.map(({ key }) => mailbox?.silentSince?.[key] ?? null);
}

/** The people with a silent device. Empty unless the user is an admin, who can remove them. */
function silentPeopleOf(status: PeerStatus): readonly Person[] {
  if (status.mailbox?.silentSince === undefined || !isSelfAdmin(status)) return [];
  const { offline, online } = listedMembersOf(status);
  return [...offline, ...online].filter(({ key }) =>
    silencesOf(status, key).some((since) => since !== null),
  );
}

export function SilentPeople({ status }: { readonly status: PeerStatus }) {
  const people = silentPeopleOf(status);
  const title = useId();
  const now = useMinute();
  if (people.length === 0) return null;
  const noteOn = (who: PersonKey): string => {
    const all = silencesOf(status, who);
    const silent = all.filter((since) => since !== null);
    const day = formatSince(Math.max(...silent), now);
    const { since, some } = t.people.silent;
    return silent.length === all.length ? since(day) : some(silent.length, all.length, day);
  };
  return (
    <section>
      <h2 className="section-title" id={title}>
        {t.people.silent.title}
      </h2>
      <ul className="people" aria-labelledby={title}>
        {people.map((person) => (
          <PersonRow key={person.key} person={person} note={noteOn(person.key)} />
        ))}
      </ul>
    </section>
  );
}

/** Enter opens the first match; Escape clears the filter. */
function PeopleSearch(props: { readonly query: string; readonly onType: (query: string) => void }) {
  const { onType, query } = props;
  return (
    <input
      className="field-input"
      type="search"
      aria-label={t.people.search}
      placeholder={t.people.search}
      autoComplete="off"
      spellCheck={false}
      value={query}
      onChange={({ target }) => onType(target.value)}
      onKeyDown={(event) => {
        if (event.key === 'Enter') {
          // The same key would otherwise press the dialog's first button.
          event.preventDefault();
          event.currentTarget.parentElement?.querySelector<HTMLElement>('.person-name')?.click();
        }
        if (event.key !== 'Escape' || query === '') return;
        // Escape would otherwise also close the overlaid sidebar.
        event.stopPropagation();
        event.preventDefault();
        onType('');
      }}
    />
  );
}

function PeopleList(
  props: { readonly people: readonly Person[]; readonly leader?: PersonKey | undefined } & Pick<
    AriaAttributes,
    'aria-label' | 'aria-labelledby'
  >,
) {
  const { leader, people, ...label } = props;
  if (people.length === 0) return null;
  return (
    <ul className="people" {...label}>
      {people.map((person) => (
        <PersonRow key={person.key} person={person} isLeader={person.key === leader} />
      ))}
    </ul>
  );
}

function PersonRow(props: {
  readonly person: Person;
  readonly isLeader?: boolean;
  readonly note?: string;
}) {
  const { isLeader = false, note, person } = props;
  const { id, isOnline, isSelf, isUninvited, key, name } = person;
  const { openDialog } = useActions();
  const isVerified = useShield(key);
  const isInBrowser = useChat(
    ({ status }) => status !== null && isLearner(status, key) && hasPersonWithApp(status),
  );
  return (
    <li className="person" data-peer={id} data-here={isOnline}>
      <MemberAvatar who={key} size="medium" />
      {/* The button's hit area covers the whole row. */}
      <button
        type="button"
        className="person-name truncate"
        title={isLeader ? t.people.leadsHint : undefined}
        onClick={() => openDialog({ kind: 'person', who: key })}
      >
        <bdi>{name}</bdi>
      </button>
      <span className="person-marks">
        {isSelf && <span className="person-you">{t.common.you}</span>}
        {isInBrowser && (
          <Globe className="person-browser" size={14} role="img" aria-label={t.browser.mark} />
        )}
        {isVerified && (
          <ShieldCheck
            className="person-compared"
            size={14}
            role="img"
            aria-label={t.people.compared}
          />
        )}
        {isUninvited && <TriangleAlert className="person-uninvited" size={14} aria-hidden />}
      </span>
      {isLeader && <span className="badge">{t.people.leads}</span>}
      {note === undefined ? (
        <PersonHints person={person} />
      ) : (
        <span className="person-note">{note}</span>
      )}
    </li>
  );
}

/** Without such a person, a mark for browsers would tell nobody apart. A club server is no person. */
function hasPersonWithApp(status: PeerStatus): boolean {
  return status.members.some(
    (device) =>
      device.learner !== true && !isFormerMember(device) && !isServerMember(status, device.key),
  );
}

/** The ids of a person's devices that can lead. Of a person who is online, only those that are. */
function describeIds(status: PeerStatus, { isOnline, key }: Person): string {
  const all = devicesOf(key, status.members).filter((device) => !isFormerMember(device));
  const shown =
    isOnline && all.length > 1
      ? onlineDevicesOf(status).filter((device) => all.includes(device))
      : all;
  return shown
    .filter(votesOrAsks)
    .map(({ id }) => t.status.id(id))
    .join(', ');
}

/** The line below a person's name. */
function PersonHints({ person }: { readonly person: Person }) {
  const { isAdmin, isOnline, isUninvited, key } = person;
  const now = useMinute();
  const lastSeen = useChat((state) => describeLastSeen(state, key, now));
  const ids = useChat(({ status }) =>
    status !== null && hasTypedIds(status) ? describeIds(status, person) : '',
  );
  const isServer = useChat(({ status }) => status !== null && isServerMember(status, key));
  const isProgram = useChat(({ status }) => status !== null && isProgramMember(status, key));
  const personRole = isProgram ? t.message.program.mark : isAdmin ? t.people.admin : '';
  const role = isServer ? t.club.readsAlong : personRole;
  const membership = isUninvited ? t.people.uninvited : role;
  const namesake = useChat(({ status }) => describeNamesake(status, key));
  const lockOut = useChat(({ status }) => describeLockOut(status, key));
  const state = lockOut || (isOnline ? t.status.online : lastSeen);
  const mustUpdate = useChat(
    ({ status }) =>
      status !== null && olderMembersOf(status).some((device) => personKeyOf(device) === key),
  );
  // Touch mode omits the peer id to save space; the status panel shows the ids that matter.
  const lines = [
    useIsTouch() ? '' : ids,
    state,
    mustUpdate ? t.update.mark : '',
    membership,
    namesake,
  ];
  const notes = lines.filter((note) => note !== '');
  return <span className="person-note">{notes.join(' · ')}</span>;
}
