/** Locks out a person's lost devices wherever the user is an admin, and warns the admins of the person's other groups. */
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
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
import { windowNamesOf } from '../../../shared/names.ts';
import {
  devicesOf,
  personKeyOf,
  personOf,
  personsOf,
  selfMemberOf,
} from '../../../shared/persons.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { NOTE_RECIPIENTS_MAX } from '../../peer/note.ts';
import { notReady } from '../error-text.ts';
import type { ActiveMembership } from '../user/active-membership.ts';
import { type Contact, deviceKeysOf } from '../user/through-carrier.ts';
import { isLostDevice, placeOf } from './address-book.ts';
import { type PeopleContext, sendNote } from './people-context.ts';
import type { PeopleInbox } from './people-store.ts';
import { addInvitation } from './sent-invitations.ts';

/** How many devices one device can report in one group. Further reports are dropped. */
const REPORTS_PER_AUTHOR_MAX = 16;

type Outcome = Result<null, PeerError>;

function nameIn({ status }: ActiveMembership, person: PersonKey): string {
  return windowNamesOf(status.members).get(person) ?? t.common.somebody;
}

export function standingViewOf(contact: Contact): StandingView {
  const { carrier, person } = contact;
  const { appointed, invited, isAdmin, isVoteNeeded, mayRemove, olderApps } =
    carrier.peer.persons.standingOf(person);
  const namesOf = (people: readonly PersonKey[]): string[] =>
    people.map((who) => nameIn(carrier, who));
  const admins = otherAdminsOf(contact);
  return {
    ...placeOf(contact),
    name: nameIn(carrier, person),
    reach: mayRemove ? 'covered' : admins.length === 0 ? 'only-admin' : 'other-admins',
    admins: namesOf(admins),
    isAdmin,
    isVoteNeeded,
    olderApps: namesOf(olderApps),
    invited: namesOf(invited),
    appointed: namesOf(appointed),
  };
}

function otherAdminsOf({ carrier: { status }, person }: Contact): readonly PersonKey[] {
  return personsOf(status.members)
    .filter((member) => member.admin === true && isCurrentMember(member))
    .map(({ key }) => key)
    .filter((key) => key !== person && key !== personKeyOf(status));
}

/** Runs `act` for each of these people at once. The error names the groups that are closed or have refused. */
async function inEachGroup(
  { book, manager }: PeopleContext,
  people: Args<'removePeople'>['people'],
  act: (contact: Contact) => Promise<boolean>,
): Promise<Outcome> {
  const refused = await Promise.all(
    people.map(async (place) => {
      const contact = book.find(place);
      return contact !== null && (await act(contact))
        ? []
        : (manager.get(place.group)?.card().name ?? []);
    }),
  );
  return refused.flat().length === 0 ? ok(null) : notReady(t.contacts.refusedIn(refused.flat()));
}

export function removePeople(
  context: PeopleContext,
  { people, revokesInvites }: Args<'removePeople'>,
): Promise<Outcome> {
  return inEachGroup(
    context,
    people,
    async ({ carrier, person: who }) =>
      (await carrier.peer.membership.removeMember({ who, revokesInvites })).ok,
  );
}

export async function lockOut(context: PeopleContext, args: Args<'lockOut'>): Promise<Outcome> {
  const { book, store } = context;
  const heir = args.heir && book.find(args.heir);
  const lost = args.people.flatMap((place) => book.find(place) ?? []);
  const everywhere = new Set(lost.flatMap((contact) => book.everywhere(contact)));
  if (args.heir !== null && (heir === null || everywhere.has(heir)))
    return notReady(t.contacts.noHeir);
  await Promise.all([...everywhere].map(tellAdmins));
  return inEachGroup(context, args.people, async (contact) => {
    const { carrier, person } = contact;
    const { membership, persons } = carrier.peer;
    const { isAdmin, mayRemove } = persons.standingOf(person);
    if (!mayRemove) return false;
    // If a thief has joined a group again, the first of its persons is the one who comes back.
    const isFirst = lost.find((other) => other.carrier === carrier) === contact;
    const name = devicesOf(person, carrier.status.members)[0]?.name ?? '';
    const earlier = { person, name, passesRights: args.passesRights && isAdmin, isRemoved: false };
    // Stored first, so that the reconciliation finishes what a crash interrupts.
    if (heir !== null && isFirst) addInvitation(context, carrier, heir, earlier);
    store.save();
    const retired = await persons.lockOut(person);
    if (retired.ok || retired.error.code !== 'VERSION') return retired.ok;
    earlier.isRemoved = true;
    return (await membership.removeMember({ who: person })).ok;
  });
}

/** In a group where the user can't act, its admins get the user's word, and decide for themselves. */
async function tellAdmins(contact: Contact): Promise<void> {
  const { carrier, person } = contact;
  const devices = deviceKeysOf(contact).slice(0, NOTE_RECIPIENTS_MAX);
  const to = otherAdminsOf(contact).flatMap((admin) => deviceKeysOf({ carrier, person: admin }));
  if (carrier.peer.persons.standingOf(person).mayRemove || devices.length === 0 || to.length === 0)
    return;
  await sendNote(carrier, { kind: 'lost', devices }, to);
}

export function applyLostReport(
  inbox: PeopleInbox,
  author: PeerKey,
  devices: readonly PeerKey[],
): void {
  for (const device of devices) {
    const reported = inbox.lost.filter((report) => report.author === author);
    if (reported.length < REPORTS_PER_AUTHOR_MAX && reported.every((one) => one.device !== device))
      inbox.lost.push({ author, device });
  }
}

/**
 * The members of the user's groups with a device that somebody else calls lost: in a note, or by retiring it as an admin of another group.
 * That is only their word, so a warning offers no heir.
 */
export function lostWarningsOf(context: PeopleContext): readonly LostDeviceWarning[] {
  const { book, store } = context;
  const retiredBy = new Map<string, string>();
  for (const group of book.groups) {
    for (const device of group.status.members.filter(isLostDevice)) {
      const { deviceId, excludedBy } = device;
      const isByOther =
        excludedBy !== personKeyOf(device) && excludedBy !== personKeyOf(group.status);
      if (deviceId !== undefined && excludedBy !== undefined && isByOther)
        retiredBy.set(deviceId, nameIn(group, excludedBy));
    }
  }
  return book.groups.flatMap((carrier) => {
    const { status } = carrier;
    if (selfMemberOf(status)?.admin !== true) return [];
    const warnings = new Map<PersonKey, LostDeviceWarning>();
    for (const device of status.members.filter(isCurrentMember)) {
      const person = personKeyOf(device);
      const by = retiredBy.get(device.deviceId ?? '') ?? reporterOf(context, carrier, device);
      if (
        by === undefined ||
        person === personKeyOf(status) ||
        store.data.dismissed.includes(device.key)
      )
        continue;
      warnings.set(person, {
        ...placeOf({ carrier, person }),
        id: device.key,
        name: nameIn(carrier, person),
        by,
      });
    }
    return [...warnings.values()];
  });
}

function reporterOf(
  { book, direct, store }: PeopleContext,
  carrier: ActiveMembership,
  { key }: MemberDevice,
): string | undefined {
  const reporter = store
    .inboxOf(carrier.origin)
    .lost.filter(({ device }) => device === key)
    .map(({ author }) => ({ author, carrier, person: personOf(author, carrier.status.members) }))
    .find(
      (contact) =>
        deviceKeysOf(contact).includes(contact.author) &&
        direct.loaded?.isAnyBlocked(book.everywhere(contact)) === false,
    );
  return reporter && nameIn(carrier, reporter.person);
}

/** Dismisses the warnings about all devices of the warning's person, in each group. */
export function dismissWarning(context: PeopleContext, id: string): void {
  const warning = lostWarningsOf(context).find((one) => one.id === id);
  const contact = warning && context.book.find(warning);
  if (!contact) return;
  for (const { carrier, person } of context.book.everywhere(contact))
    context.store.data.dismissed.push(
      ...currentDevicesOf(person, carrier.status).map(({ key }) => key),
    );
}
