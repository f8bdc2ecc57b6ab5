/** Locks out a person's lost devices wherever the user is an admin, and warns the admins of the person's other groups. */
import { t } from '../../../shared/i18n/texts.ts';
import type { LostDeviceWarning, StandingView } from '../../../shared/ipc/people.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import {
  isCurrentMember,
  type MemberDevice,
  type PeerError,
  type PeerKey,
  type PersonKey,
} from '../../../shared/model.ts';
import {
  isLockedOut,
  personKeyOf,
  personOf,
  personsOf,
  selfMemberOf,
} from '../../../shared/persons.ts';
import type { Result } from '../../../shared/util/result.ts';
import { notReady } from '../../groups/error-text.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { type Contact, deviceKeysOf, recordedNameOf } from '../common/through-carrier.ts';
import { type AddressBook, isSameContact, nameOf, placeOf } from '../common/address-book.ts';
import { isLostDevice } from '../common/identity.ts';
import type { PeopleContext } from './people-context.ts';
import type { PeopleInbox } from './people-store.ts';
import { isSentToAny } from './sent-invitations.ts';
import { beginJobs, otherAdminsOf, type PeopleJob } from './people-jobs.ts';

/** How many devices one device can report in one group. Further reports are dropped. */
const REPORTS_PER_AUTHOR_MAX = 16;

type Outcome = Result<null, PeerError>;

function mayRemove({ carrier, person }: Contact): boolean {
  return carrier.peer.persons.mayRemove(person);
}

export function standingViewsOf(book: AddressBook, contact: Contact): readonly StandingView[] {
  const certain = book.everywhere(contact);
  return book.possibly(contact).map((one) => ({
    ...standingViewOf(one),
    ...(!certain.includes(one) && { isUncertain: true }),
  }));
}

function standingViewOf(contact: Contact): StandingView {
  const { carrier, person } = contact;
  const { appointed, invited, isAdmin, isVoteNeeded } = carrier.peer.persons.standingOf(person);
  const namesOf = (people: readonly PersonKey[]): string[] =>
    people.map((who) => nameOf({ carrier, person: who }));
  const admins = otherAdminsOf(contact);
  return {
    ...placeOf(contact),
    name: nameOf(contact),
    reach: mayRemove(contact) ? 'covered' : admins.length === 0 ? 'only-admin' : 'other-admins',
    admins: namesOf(admins),
    isLockedOut: isLockedOut(person, carrier.status),
    isAdmin,
    isVoteNeeded,
    invited: namesOf(invited),
    appointed: namesOf(appointed),
  };
}

/** Begins a job for each of these people. The error names the groups that are closed or have refused. */
function inEachGroup(
  context: PeopleContext,
  people: Args<'removePeople'>['people'],
  jobFor: (contact: Contact) => PeopleJob | null,
  further: readonly PeopleJob[] = [],
): Promise<Outcome> {
  const jobs = people.map((place) => {
    const contact = context.book.find(place);
    return contact && jobFor(contact);
  });
  const closed = people.flatMap(({ group }, at) =>
    jobs[at] === null ? (context.manager.get(group)?.card().name ?? []) : [],
  );
  return beginJobs(context, [...further, ...jobs.filter((job) => job !== null)], closed);
}

function storedPlaceOf({ carrier, person }: Contact): {
  readonly group: string;
  readonly person: PersonKey;
} {
  return { group: carrier.origin, person };
}

export function removePeople(
  context: PeopleContext,
  { people, revokesInvites }: Args<'removePeople'>,
): Promise<Outcome> {
  return inEachGroup(context, people, (contact) => ({
    kind: 'removal',
    ...storedPlaceOf(contact),
    revokesInvites,
  }));
}

export async function lockOut(context: PeopleContext, args: Args<'lockOut'>): Promise<Outcome> {
  const { book, store } = context;
  const heir = args.heir && book.find(args.heir);
  const lost = args.people.flatMap((place) => book.find(place) ?? []);
  if (args.heir !== null && (heir === null || lost.includes(heir)))
    return notReady(t.contacts.noHeir);
  const further: PeopleJob[] = [];
  if (lost.some(mayRemove)) {
    const everywhere = new Set(lost.flatMap((contact) => book.possibly(contact)));
    const contacts = [...everywhere].filter((one) => one !== heir);
    const invitations = store.head.sent.filter((sent) => isSentToAny(sent, contacts));
    // She has seen these, and needs no warning of them.
    const unticked = contacts.filter((one) => !lost.includes(one)).flatMap(deviceKeysOf);
    const warnings = unticked.map(ownReportIdOf);
    further.push({ kind: 'distrust', invitations: invitations.map(({ id }) => id), warnings });
    for (const contact of contacts)
      if (!mayRemove(contact)) further.push({ kind: 'report', ...storedPlaceOf(contact) });
  }
  const jobFor = (contact: Contact): PeopleJob | null => {
    const { carrier, person } = contact;
    if (!mayRemove(contact)) return null;
    const job = { kind: 'lock-out', ...storedPlaceOf(contact) } as const;
    if (heir === null || originalIn(carrier, lost) !== contact) return job;
    const passesRights = args.passesRights && carrier.peer.persons.standingOf(person).isAdmin;
    const name = recordedNameOf(contact) ?? '';
    return { ...job, heir: { ...storedPlaceOf(heir), name, passesRights } };
  };
  return inEachGroup(context, args.people, jobFor, further);
}

/** A thief may have joined a group again. The person who comes back is the one whom the admin has picked, or else the oldest. */
function originalIn(carrier: ActiveMembership, lost: readonly Contact[]): Contact | undefined {
  const rank = (contact: Contact): number => {
    const first = personsOf(carrier.status.members).find(({ key }) => key === contact.person);
    const isFounder = first?.invitedBy === undefined;
    return contact === lost[0] || isFounder ? 0 : (first.admissionSeq ?? Number.MAX_SAFE_INTEGER);
  };
  return lost
    .filter((contact) => contact.carrier === carrier)
    .toSorted((a, b) => rank(a) - rank(b))[0];
}

export function withLostReport(
  inbox: PeopleInbox,
  author: PeerKey,
  devices: readonly PeerKey[],
): PeopleInbox {
  const reported = inbox.lost.filter((report) => report.author === author);
  const added = [...new Set(devices)]
    .filter((device) => reported.every((one) => one.device !== device))
    .slice(0, Math.max(0, REPORTS_PER_AUTHOR_MAX - reported.length));
  return { ...inbox, lost: [...inbox.lost, ...added.map((device) => ({ author, device }))] };
}

/** Somebody's word that a member's device is lost. `id` names the two, so that a dismissal silences nobody else. */
interface Report {
  readonly id: string;
  readonly contact: Contact;
  /** Null for the user's own. */
  readonly by: string | null;
}

function ownReportIdOf(device: PeerKey): string {
  return `${device} own`;
}

/** One for each member of the user's groups whose device somebody calls lost. That is only their word, so a warning offers no heir. */
export function lostWarningsOf(context: PeopleContext): readonly LostDeviceWarning[] {
  const warnings = reportsOf(context).map(({ by, contact, id }) => {
    const warning = { ...placeOf(contact), id, name: nameOf(contact), by };
    return [`${warning.group} ${warning.who}`, warning] as const;
  });
  return [...new Map(warnings).values()];
}

/** A report is a note, or an admin's retirement of the same device, also the user's own. */
function reportsOf(context: PeopleContext): readonly Report[] {
  const { book, store } = context;
  const retirements = book.groups.flatMap((carrier) =>
    carrier.status.members.filter(isLostDevice).flatMap((device) => {
      const { deviceId, excludedBy: person } = device;
      return deviceId === undefined || person === undefined || person === personKeyOf(device)
        ? []
        : [{ deviceId, carrier, person }];
    }),
  );
  return book.groups.flatMap((carrier) => {
    const { status } = carrier;
    if (selfMemberOf(status)?.admin !== true) return [];
    const others = status.members.filter(
      (device) => isCurrentMember(device) && personKeyOf(device) !== personKeyOf(status),
    );
    return others.flatMap((device) => {
      const admins = retirements.filter(({ deviceId }) => deviceId === device.deviceId);
      const contact = { carrier, person: personKeyOf(device) };
      return [...admins, ...reportersOf(context, carrier, device)]
        .map((by): Report =>
          by.person === personKeyOf(by.carrier.status)
            ? { id: ownReportIdOf(device.key), contact, by: null }
            : { id: `${device.key} ${by.person}`, contact, by: nameOf(by) },
        )
        .filter(({ id }) => !store.head.dismissed.includes(id));
    });
  });
}

function reportersOf(
  { book, store }: PeopleContext,
  carrier: ActiveMembership,
  lost: MemberDevice,
): readonly Contact[] {
  return store
    .inboxOf(carrier.origin)
    .lost.filter(({ device }) => device === lost.key)
    .map(({ author }) => ({ author, carrier, person: personOf(author, carrier.status.members) }))
    .filter(
      (contact) =>
        contact.person !== personKeyOf(lost) && deviceKeysOf(contact).includes(contact.author),
    )
    .filter((contact) => !book.isBlocked(contact));
}

/** Dismisses what has been reported so far about the warning's person, in each group. */
export function dismissWarning(context: PeopleContext, id: string): void {
  const reports = reportsOf(context);
  const warned = reports.find((report) => report.id === id)?.contact;
  const places = warned === undefined ? [] : context.book.everywhere(warned);
  const seen = reports.filter(({ contact }) =>
    places.some((place) => isSameContact(place, contact)),
  );
  context.store.dismiss(seen.map((report) => report.id));
}
