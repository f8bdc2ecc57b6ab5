/**
 * The one view of who a person is, what they are called where, and whether they are blocked or lost. Members are merged by the ids that
 * their devices have proven, never by name. Pure, and a snapshot: make a new one after each change.
 */
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { hasFeature, LIMITATION } from '../../../shared/features.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonInGroup, PersonView } from '../../../shared/ipc/people.ts';
import { isFormerMember, type MemberDevice, type PersonKey } from '../../../shared/model.ts';
import { windowNamesOf } from '../../../shared/names.ts';
import { devicesOf, personKeyOf, personsOf } from '../../../shared/persons.ts';
import { lazy } from '../../../shared/util/lazy.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { indexed } from '../../util/indexed.ts';
import { type ActiveMembership, rankedForDelivery } from './active-membership.ts';
import { isLostDevice, markOf } from './identity.ts';
import { lastWriteOf } from '../../groups/synced/last-writer-wins.ts';
import { type Contact, type StoredContact } from './through-carrier.ts';

/** One human in each group that they share with the user. */
export type LinkedContacts = readonly [Contact, ...Contact[]];

/** The user's latest word on blocking a person. */
export interface BlockChoice {
  readonly isOn: boolean;
  readonly at: number;
}

/** What the user's device knows apart from the groups' logs. */
export interface OwnKnowledge {
  /** By {@link markOf} and by device id. */
  readonly blocks?: ReadonlyMap<string, BlockChoice> | undefined;
  /** Pairs of marks: whom the user has invited, and who has joined with that invitation. It may have been passed on. */
  readonly joined?: readonly (readonly [string, string])[];
}

export class AddressBook {
  /** The open groups without the direct chats, those first that deliver a note best. */
  readonly groups: readonly ActiveMembership[];
  /** Every member but the user, also one whose devices are all retired. */
  readonly #contacts: readonly Contact[];
  /** The ids of the devices that some group has retired or replaced. */
  readonly #lostIds: ReadonlySet<string>;
  readonly #known: OwnKnowledge;
  #byId: ReadonlyMap<string, readonly Contact[]> | null = null;

  constructor(memberships: readonly ActiveMembership[], known: OwnKnowledge = {}) {
    this.#known = known;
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

  /** Whether it is still the book of these groups and blocks. */
  isOf(groups: readonly ActiveMembership[], blocks: ReadonlyMap<string, BlockChoice>): boolean {
    const isKnown = ({ peer, status }: ActiveMembership): boolean =>
      this.groups.some((known) => known.status === status && known.peer === peer);
    return (
      groups.length === this.groups.length &&
      groups.every(isKnown) &&
      isDeepEqual([...blocks], [...(this.#known.blocks ?? [])])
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

  /**
   * The members who may be the contact, for a lock-out. It follows the devices that they have ever had, since a thief may have swapped the stolen one
   * for his own, and the user's invitations, since a device that has just joined has proven nothing yet.
   */
  possibly(contact: Contact): LinkedContacts {
    const { joined = [] } = this.#known;
    const allIds: IdsOf = (one) => [
      ...idsOf(devicesOf(one.person, one.carrier.status.members)),
      ...joined.filter((pair) => pair.includes(markOf(one))).map(String),
    ];
    return [contact, ...linkedTo(contact, indexed(this.#contacts, allIds), allIds)];
  }

  /**
   * The last choice that the user has made about this person in any group, or about the member whose heir they are. One about a lost device
   * may be about its thief, and so doesn't reach its owner.
   */
  blockOf(contact: Contact): BlockChoice | undefined {
    const { blocks } = this.#known;
    if (blocks === undefined || blocks.size === 0) return undefined;
    const isLost = this.isLost(contact);
    const same = this.everywhere(contact).filter((one) => this.isLost(one) === isLost);
    const ids = same.flatMap(currentIdsOf).filter((id) => this.#lostIds.has(id) === isLost);
    const places = same.flatMap((one) => [one, ...forebearsOf(one)]).map(markOf);
    const choices = [...places, ...ids].flatMap((mark) => blocks.get(mark) ?? []);
    return choices.length === 0 ? undefined : choices.reduce(lastWriteOf);
  }

  isBlocked(contact: Contact): boolean {
    return this.blockOf(contact)?.isOn === true;
  }

  /** The members, also former ones, whom the user has ever blocked. */
  readonly everBlocked = lazy((): readonly Contact[] =>
    contactsIn(this.groups).filter((contact) => this.blockOf(contact) !== undefined),
  );

  /** The members whom the user has ever blocked, each with the choice that counts now. */
  blockChoices(): readonly (readonly [Contact, BlockChoice])[] {
    return this.everBlocked().flatMap((contact) => {
      const choice = this.blockOf(contact);
      const isListed = this.#contacts.some((other) => isSameContact(other, contact));
      return choice === undefined || !isListed ? [] : [[contact, choice] as const];
    });
  }
}

export function contactsIn(groups: readonly ActiveMembership[]): readonly Contact[] {
  return groups.flatMap((carrier) =>
    personsOf(carrier.status.members).map(({ key }) => ({ carrier, person: key })),
  );
}

export function isSameContact(a: StoredContact, b: StoredContact): boolean {
  return a.person === b.person && a.carrier.origin === b.carrier.origin;
}

/** The contact's label: their name in that group, with the number that tells namesakes apart (`people/labels.ts`). */
export function nameOf({ carrier, person }: Contact): string {
  return windowNamesOf(carrier.status.members).get(person) ?? t.common.somebody;
}

/** Who has locked out all the contact's devices in that group, or has replaced them. Undefined if they did that themselves. */
export function lockerOf({ carrier: { status }, person }: Contact): PersonKey | undefined {
  const devices = devicesOf(person, status.members);
  return devices.every(isLostDevice)
    ? devices.findLast(({ excludedBy = person }) => excludedBy !== person)?.excludedBy
    : undefined;
}

export function appearanceOf(contact: Contact): Pick<PersonView, 'colour' | 'name' | 'picture'> {
  const { colour = 0, picture } =
    devicesOf(contact.person, contact.carrier.status.members)[0] ?? {};
  return {
    name: nameOf(contact),
    colour,
    ...(picture?.isDownloaded === true && { picture: picture.message }),
  };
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

export function currentIdsOf({ carrier, person }: Contact): readonly string[] {
  return idsOf(currentDevicesOf(person, carrier.status));
}

/** For a person who is locked out, the ids of the retired devices. */
function lastIdsOf({ carrier: { status }, person }: Contact): readonly string[] {
  const current = currentDevicesOf(person, status);
  return idsOf(current.length > 0 ? current : devicesOf(person, status.members));
}

function forebearsOf({ carrier, person }: Contact): readonly Contact[] {
  return carrier.status.members
    .filter(({ isInherited, replacedBy }) => isInherited === true && replacedBy === person)
    .map((device) => ({ carrier, person: personKeyOf(device) }));
}

type IdsOf = (contact: Contact) => readonly string[];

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
