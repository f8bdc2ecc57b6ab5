/**
 * The people of the user's groups, merged by the ids that their devices have proven. Names never merge. A snapshot: make a new one after
 * each change.
 */
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { hasFeature, LIMITATION } from '../../../shared/features.ts';
import type { PersonInGroup, PersonView } from '../../../shared/ipc/people.ts';
import { isFormerMember, type MemberDevice, type PersonKey } from '../../../shared/model.ts';
import { devicesOf, personKeyOf, personsOf } from '../../../shared/persons.ts';
import { type ActiveMembership, rankedForDelivery } from '../user/active-membership.ts';
import { appearanceOf, type Contact } from '../user/through-carrier.ts';

/** One human in each group that they share with the user. */
export type LinkedContacts = readonly [Contact, ...Contact[]];

export class AddressBook {
  /** The open groups without the direct chats, those first that deliver a note best. */
  readonly groups: readonly ActiveMembership[];
  /** Every member but the user, also one whose devices are all retired. */
  readonly #contacts: readonly Contact[];
  /** The ids of the devices that some group has retired or replaced. */
  readonly #lostIds: ReadonlySet<string>;
  #byId: ReadonlyMap<string, readonly Contact[]> | null = null;

  constructor(memberships: readonly ActiveMembership[]) {
    this.groups = rankedForDelivery(
      memberships.filter(({ status }) => status.direct === undefined),
    );
    this.#contacts = this.groups.flatMap((carrier) =>
      personsOf(carrier.status.members)
        .filter((person) => !isFormerMember(person) && person.key !== personKeyOf(carrier.status))
        .map(({ key }) => ({ carrier, person: key })),
    );
    this.#lostIds = new Set(
      idsOf(this.groups.flatMap(({ status }) => status.members.filter(isLostDevice))),
    );
  }

  groupWith(origin: string): ActiveMembership | undefined {
    return this.groups.find((group) => group.origin === origin);
  }

  /** Null unless the group is open and the person is another member of it. */
  find({ group, who }: PersonInGroup): Contact | null {
    const isNamed = ({ carrier, person }: Contact): boolean =>
      person === who && carrier.session.ref === group;
    return this.#contacts.find(isNamed) ?? null;
  }

  /**
   * Everybody who can be written to, each once; servers are left out. A lost device links nobody to a person who has another, since its
   * thief could prove its id under any name.
   */
  people(): readonly LinkedContacts[] {
    const reachable = this.#contacts.filter(({ carrier, person }) =>
      currentDevicesOf(person, carrier.status).some(
        ({ features = 0 }) => !hasFeature(features, LIMITATION.oneGroup),
      ),
    );
    const linkingIds = (contact: Contact): readonly string[] =>
      currentIdsOf(contact).filter((id) => this.isLost(contact) || !this.#lostIds.has(id));
    const byId = indexed(reachable, linkingIds);
    const rank = new Map(reachable.map((contact, index) => [contact, index]));
    const unlisted = new Set(reachable);
    const people: LinkedContacts[] = [];
    for (const contact of unlisted) {
      const others = linkedTo(contact, byId, linkingIds);
      for (const other of others) unlisted.delete(other);
      people.push([contact, ...others.toSorted((a, b) => (rank.get(a) ?? 0) - (rank.get(b) ?? 0))]);
    }
    return people;
  }

  /** Whether another group has retired all devices that the contact has in this one. */
  isLost({ carrier, person }: Contact): boolean {
    const devices = currentDevicesOf(person, carrier.status);
    return devices.length > 0 && devices.every(({ deviceId = '' }) => this.#lostIds.has(deviceId));
  }

  /** The contact, and then each other member who has one of the same devices now, lost or not. */
  everywhere(contact: Contact): LinkedContacts {
    this.#byId ??= indexed(this.#contacts, lastIdsOf);
    return [contact, ...linkedTo(contact, this.#byId, lastIdsOf)];
  }

  /** Like {@link everywhere}, by the devices that they have ever had: a thief may have swapped the stolen one for his own. */
  everHad(contact: Contact): LinkedContacts {
    const allIds: IdsOf = ({ carrier, person }) => idsOf(devicesOf(person, carrier.status.members));
    return [contact, ...linkedTo(contact, indexed(this.#contacts, allIds), allIds)];
  }
}

export function isLostDevice({ replacedBy, retired }: MemberDevice): boolean {
  return retired === true || replacedBy !== undefined;
}

export function isSameContact(a: Contact, b: Contact): boolean {
  return a.person === b.person && a.carrier.origin === b.carrier.origin;
}

/** The name as the log has it, without the number that tells namesakes apart. */
export function recordedNameOf(
  { status }: ActiveMembership,
  person: PersonKey,
): string | undefined {
  return devicesOf(person, status.members)[0]?.name;
}

export function placeOf({ carrier, person }: Contact): PersonInGroup {
  return { group: carrier.session.ref, who: person };
}

export function personViewOf(contact: Contact): PersonView {
  return { ...placeOf(contact), ...appearanceOf(contact) };
}

function idsOf(devices: readonly MemberDevice[]): readonly string[] {
  return devices.flatMap(({ deviceId }) => deviceId ?? []);
}

function currentIdsOf({ carrier, person }: Contact): readonly string[] {
  return idsOf(currentDevicesOf(person, carrier.status));
}

/** For a person who is locked out, the ids of the retired devices. */
function lastIdsOf({ carrier: { status }, person }: Contact): readonly string[] {
  const current = currentDevicesOf(person, status);
  return idsOf(current.length > 0 ? current : devicesOf(person, status.members));
}

type IdsOf = (contact: Contact) => readonly string[];

function indexed(contacts: readonly Contact[], ids: IdsOf): ReadonlyMap<string, Contact[]> {
  const byId = new Map<string, Contact[]>();
  for (const contact of contacts)
    for (const id of ids(contact)) byId.set(id, [...(byId.get(id) ?? []), contact]);
  return byId;
}

/** The other contacts that shared ids lead to, directly or through further ones. */
function linkedTo(
  start: Contact,
  byId: ReadonlyMap<string, readonly Contact[]>,
  ids: IdsOf,
): readonly Contact[] {
  const found = new Set<Contact>();
  const reached = new Set(ids(start));
  for (const id of reached) {
    for (const contact of byId.get(id) ?? []) {
      if (isSameContact(contact, start)) continue;
      found.add(contact);
      for (const next of ids(contact)) reached.add(next);
    }
  }
  return [...found];
}
