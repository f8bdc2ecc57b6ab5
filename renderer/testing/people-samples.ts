/** A user with three groups, and the people of those, for tests and the gallery. */
import type { AppView } from '../../shared/ipc/contract.ts';
import type { ContactView, PeopleView, StandingView } from '../../shared/ipc/people.ts';
import { APP_FOUNDER_ID, type MemberDevice } from '../../shared/model.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import type { ListedRight, UnconfirmedMembers } from '../../shared/status/unconfirmed-members.ts';
import { appView, groupCard, keyOf, member, status } from './samples.ts';

export function appWithPeople(people: Partial<PeopleView> = {}): AppView {
  const names = { here: 'Rowing club', board: 'Committee', choir: 'Choir' };
  return appView({
    groups: Object.entries(names).map(([ref, name]) => groupCard({ ref, name, sharedId: ref })),
    people: { invitations: [], sent: [], warnings: [], ...people },
  });
}

/** A group of four that an app has founded, seen by Ann. Its only admin has the id `admin`; `newest` changes its last member. */
export function statusWithAdmin(admin: number, newest: Partial<MemberDevice> = {}): PeerStatus {
  const members = [1, 2, 3, 4].map((id) => ({
    ...member(id),
    voter: id < 4,
    nameSeq: id,
    ...(id === admin && { admin: true as const, foundedAs: APP_FOUNDER_ID }),
    ...(id === 4 && newest),
  }));
  return status({ members });
}

/** Ann, an admin, is asked to confirm the members after damage to her device. */
export function unconfirmedStatus(part: Partial<UnconfirmedMembers> = {}): PeerStatus {
  const invite = { until: 0, uses: 50, used: 3, madeAt: Date.UTC(2025, 4, 3, 9, 30) };
  const rights: readonly ListedRight[] = [
    ...[2, 3, 4].map(
      (id) => ({ correction: 'remove', key: keyOf(id), person: keyOf(id) }) as const,
    ),
    { correction: 'dismiss', key: keyOf(2), person: keyOf(2) },
    { correction: 'revoke', key: keyOf(8), person: keyOf(2), invite },
    {
      correction: 'revoke',
      key: keyOf(9),
      person: keyOf(1),
      invite: { ...invite, device: 'recovery' },
    },
  ];
  const unconfirmed = { devices: [keyOf(1)], mayConfirm: true, rights, confirmedBy: [], ...part };
  return { ...statusWithAdmin(1), healing: 'fetching', unconfirmed };
}

export function contact(id: number, part: Partial<ContactView> = {}): ContactView {
  const place = { group: 'choir', who: keyOf(id) };
  const { name } = member(id);
  return {
    ...place,
    name,
    colour: id % 12,
    memberships: [place],
    names: [name],
    adding: 'possible',
    ...part,
  };
}

/** Seven people, some of whom can't be added. */
export function contacts(): readonly ContactView[] {
  const memberships = ['choir', 'board'].map((group) => ({ group, who: keyOf(2) }));
  return [
    contact(2, { memberships, names: ['Ben Okafor', 'Treasurer'] }),
    contact(3, { adding: 'unreachable' }),
    contact(4, { adding: 'lost' }),
    contact(5),
    contact(6, { adding: 'unreachable' }),
    contact(7, { adding: 'no-browsers' }),
    contact(8, { name: 'Hana' }),
  ];
}

/** Ben in the user's three groups. The user is an admin of the first two. */
export function standings(): readonly StandingView[] {
  const plain = {
    who: keyOf(2),
    name: 'Ben Okafor',
    reach: 'covered',
    admins: [],
    isLockedOut: false,
    isAdmin: false,
    isVoteNeeded: false,
    invited: [],
    appointed: [],
  } as const;
  return [
    { ...plain, group: 'here', invited: ['Chiara'] },
    { ...plain, group: 'board', isAdmin: true, isVoteNeeded: true, appointed: ['Edda'] },
    { ...plain, group: 'choir', name: 'Benny', reach: 'other-admins', admins: ['Grete'] },
  ];
}
