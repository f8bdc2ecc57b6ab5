/** Display names. Equal or confusable names are disambiguated, so that no member can impersonate another. */
import {
  APP_FOUNDER_ID,
  type DeviceOrPersonKey,
  firstDeviceOf,
  isFormerMember,
  type PeerInfo,
  type MemberDevice,
  type MemberPerson,
  type PersonKey,
} from './model.ts';
import { personKeyOf, personsOf } from './persons.ts';
import { encodeUtf8 } from './protocol/wire/utf8.ts';
import { skeletonOf } from './util/confusables.ts';
import { sanitizeLine } from './util/sanitize-line.ts';

/** Each person's unique name, under the person's key and the keys of their devices. */
export type DisplayNames = ReadonlyMap<DeviceOrPersonKey, string>;

/** A member's name without disambiguation. */
export function plainName({ id, name }: Pick<PeerInfo, 'id' | 'name'>): string {
  return sanitizeLine(name) || `Peer ${id}`;
}

/** “Ann” for 1, “Ann (2)” for 2. */
export function numberedName(name: string, number: number): string {
  return number === 1 ? name : `${name} (${number})`;
}

/** A display name without the suffix that tells namesakes apart. */
export function withoutNumber(name: string): string {
  return name.replace(/(?: \((?:id )?\d+\)){1,4}$/, '');
}

/** Old logs, folders, links and recovery files hold a name of more than this many UTF-8 bytes cut, with an ellipsis. */
const STORED_CUT_BYTES = 64;

/** Whether stored data may hold this name cut. */
export function hasStoredCut(name: string): boolean {
  return encodeUtf8(name).length > STORED_CUT_BYTES;
}

/** Whether `stored` is `name` as old data holds it: see {@link STORED_CUT_BYTES}. */
export function isStoredCutOf(stored: string, name: string): boolean {
  return stored.endsWith('…') && name.startsWith(stored.slice(0, -1)) && hasStoredCut(name);
}

/** Whether two names are equal, or one is the other's stored cut. */
export function isSameName(a: string, b: string): boolean {
  return a === b || isStoredCutOf(a, b) || isStoredCutOf(b, a);
}

/** The group's mode: whether its founder has chosen the id in entry 1 by hand, as with `--id`. Random ids mean nothing to users. */
export function isTypedFounderId(id: number): boolean {
  return id !== APP_FOUNDER_ID;
}

/** See {@link isTypedFounderId}. Until entry 1 has arrived, any member may be the founder. */
export function hasTypedIds({ members }: { readonly members: readonly MemberDevice[] }): boolean {
  const founderId = members.find(({ foundedAs }) => foundedAs !== undefined)?.foundedAs;
  return members.every(({ id }) => isTypedFounderId(founderId ?? id));
}

/** Cached per member list, because every row needs the names and there may be many members. */
const namesCache = new WeakMap<readonly MemberDevice[], DisplayNames>();

/**
 * The names that all peers of a group agree on, for records, exports and the terminal:
 * “Ann”, and “Ann (2)” for the next member with a confusable name. The member who has held a name
 * longest keeps it, so a later one cannot take it over. A linked device's key
 * gives the name of its person.
 */
export function displayNamesOf(members: readonly MemberDevice[]): DisplayNames {
  const cached = namesCache.get(members);
  if (cached !== undefined) return cached;
  /** Count per skeleton, to avoid a search: there may be many namesakes, and this runs for every status. */
  const namesakes = new Map<string, number>();
  const names = uniqueNames(members, (member, isTaken) => {
    const name = plainName(member);
    const skeleton = skeletonOf(name);
    let ordinal = (namesakes.get(skeleton) ?? 0) + 1;
    while (isTaken(numberedName(name, ordinal))) ordinal += 1;
    namesakes.set(skeleton, ordinal);
    return numberedName(name, ordinal);
  });
  namesCache.set(members, names);
  return names;
}

/** Cache of {@link windowNamesOf}, per member list. */
const windowNamesCache = new WeakMap<readonly MemberDevice[], DisplayNames>();

/**
 * The names in the GUI: this device's labels. In a group with typed ids, “Ann (2)” would read as the id 2, so namesakes are
 * “Ann (id 1)” and “Ann (id 3)” there.
 */
export function windowNamesOf(members: readonly MemberDevice[]): DisplayNames {
  const cached = windowNamesCache.get(members);
  if (cached !== undefined) return cached;
  const names = hasTypedIds({ members }) ? namesWithIds(members) : labelsOf(members);
  windowNamesCache.set(members, names);
  return names;
}

function namesWithIds(members: readonly MemberDevice[]): DisplayNames {
  const namesakes = namesakesIn(members);
  return uniqueNames(members, (member, isTaken) => {
    const suffix = ` (id ${member.id})`;
    let name = plainName(member) + (namesakes.has(member.key) ? suffix : '');
    while (isTaken(name)) name += suffix;
    return name;
  });
}

function labelsOf(members: readonly MemberDevice[]): DisplayNames {
  const names = new Map(members.every(({ label }) => label) ? [] : displayNamesOf(members));
  for (const member of members)
    if (member.label) names.set(personKeyOf(member), member.label).set(member.key, member.label);
  return names;
}

/** The persons, starting with the one who has held their name longest. */
export function bySeniority(members: readonly MemberDevice[]): readonly MemberPerson[] {
  const nameSeqOf = ({ nameSeq }: MemberPerson): number => nameSeq ?? Number.MAX_SAFE_INTEGER;
  const timeOf = ({ admittedAt }: MemberPerson): number => admittedAt ?? Number.MAX_SAFE_INTEGER;
  return personsOf(members).toSorted(
    (a, b) => nameSeqOf(a) - nameSeqOf(b) || timeOf(a) - timeOf(b) || (a.key < b.key ? -1 : 1),
  );
}

/** For each person with an heir, the end of their chain of heirs. */
export function lastHeirsOf(members: readonly MemberDevice[]): ReadonlyMap<PersonKey, PersonKey> {
  const heirs = new Map(
    members.flatMap((member) =>
      member.isInherited && member.replacedBy ? [[personKeyOf(member), member.replacedBy]] : [],
    ),
  );
  const lastOf = (key: PersonKey): PersonKey => {
    const heir = heirs.get(key);
    return heir === undefined ? key : lastOf(heir);
  };
  return new Map(Array.from(heirs.keys(), (key) => [key, lastOf(key)]));
}

/**
 * Assigns each person a unique name, by seniority. A person with an heir has the heir's name.
 * `freeName` must return a name that is not taken.
 */
function uniqueNames(
  members: readonly MemberDevice[],
  freeName: (member: MemberPerson, isTaken: (name: string) => boolean) => string,
): DisplayNames {
  const heirs = lastHeirsOf(members);
  /** Skeletons of the names assigned so far. */
  const taken = new Set<string>();
  const names = new Map<DeviceOrPersonKey, string>();
  for (const member of bySeniority(members).filter(({ key }) => !heirs.has(key))) {
    const name = freeName(member, (wanted) => taken.has(skeletonOf(wanted)));
    taken.add(skeletonOf(name));
    names.set(member.key, name);
  }
  for (const [key, heir] of heirs) {
    names.set(
      key,
      names.get(heir) ?? members.find((one) => one.key === firstDeviceOf(key))?.name ?? '',
    );
  }
  for (const { key, person } of members) {
    if (person !== undefined) names.set(key, names.get(person) ?? '');
  }
  return names;
}

/** Cache of {@link namesakesIn}, per member list. */
const namesakesCache = new WeakMap<readonly MemberDevice[], ReadonlySet<PersonKey>>();

/** The members whose name equals, or is confusable with, another member's. Former members are ignored. */
export function namesakesIn(members: readonly MemberDevice[]): ReadonlySet<PersonKey> {
  const cached = namesakesCache.get(members);
  if (cached !== undefined) return cached;
  const bySkeleton = new Map<string, PersonKey[]>();
  for (const member of personsOf(members).filter((member) => !isFormerMember(member))) {
    const skeleton = skeletonOf(plainName(member));
    bySkeleton.set(skeleton, [...(bySkeleton.get(skeleton) ?? []), member.key]);
  }
  const namesakes = new Set(
    [...bySkeleton.values()].flatMap((keys) => (keys.length > 1 ? keys : [])),
  );
  namesakesCache.set(members, namesakes);
  return namesakes;
}

/** The member whom `who` may have come back as: their only namesake, who has had the name first. Typed ids tell no order. */
export function seniorNamesakeOf(
  members: readonly MemberDevice[],
  who: MemberPerson,
): MemberPerson | null {
  const alike = bySeniority(members).filter(
    (one) => one.excluded !== true && skeletonOf(plainName(one)) === skeletonOf(plainName(who)),
  );
  const [namesake = null, ...others] = alike.filter(({ key }) => key !== who.key);
  if (namesake === null || others.length > 0 || isFormerMember(namesake)) return null;
  return namesake === alike[0] || hasTypedIds({ members }) ? namesake : null;
}

/** The name of a peer whose user has chosen none. */
export function defaultNameOf(id: MemberDevice['id']): string {
  return `peer_${id}`;
}
