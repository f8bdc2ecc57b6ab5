/**
 * Display names and @-mentions. Equal or confusable names are disambiguated, so that no member can impersonate another.
 */
import { foldCaseAndDiacritics } from './markup/fold-case.ts';
import { parseText } from './markup/parse-text.ts';
import { proseIn } from './markup/prose.ts';
import { REFERENCE_START, wordEndAfter } from './markup/word-boundaries.ts';
import {
  APP_FOUNDER_ID,
  type DeviceOrPersonKey,
  hasLeftOrWasRemoved,
  type Member,
  type MemberDevice,
  type MemberPerson,
  type Mention,
  type PersonKey,
} from './model.ts';
import { personOf, personsOf } from './persons.ts';
import { encodeUtf8 } from './protocol/wire/utf8.ts';
import { skeletonOf } from './util/confusables.ts';
import { sanitizeLine } from './util/sanitize-line.ts';

/** Each person's unique name, under the person's key and the keys of their devices. */
export type DisplayNames = ReadonlyMap<DeviceOrPersonKey, string>;

/** Limit on the mentions in one message. */
export const MENTIONS_MAX = 32;

/** Longest name after an `@`: a member's name plus the suffix that disambiguates it. */
export const MENTION_BYTES_MAX = 96;

/** The mention of all members. */
const EVERYBODY = { name: 'all', who: null } as const satisfies Mention;

/** A member's name without disambiguation. */
export function plainName({ id, name }: Pick<Member, 'id' | 'name'>): string {
  return sanitizeLine(name) || `Peer ${id}`;
}

/** Whether the peer ids were chosen by hand, as with `--id`. Random ids mean nothing to users. */
export function hasTypedIds({ members }: { readonly members: readonly MemberDevice[] }): boolean {
  return !members.some(({ id }) => id === APP_FOUNDER_ID);
}

/** Cached per member list, because every row needs the names and there may be many members. */
const namesCache = new WeakMap<readonly MemberDevice[], DisplayNames>();

/**
 * Unique display names: “Ann”, and “Ann (2)” for the next member with a confusable name. The member who has held a name
 * longest keeps it, so a later one cannot take it over and all peers show the same names. A linked device's key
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
    const numbered = (): string => (ordinal === 1 ? name : `${name} (${ordinal})`);
    while (isTaken(numbered())) ordinal += 1;
    namesakes.set(skeleton, ordinal);
    return numbered();
  });
  namesCache.set(members, names);
  return names;
}

/** Cache of {@link windowNamesOf}, per member list. */
const windowNamesCache = new WeakMap<readonly MemberDevice[], DisplayNames>();

/**
 * The display names in the GUI. In a group with typed ids, “Ann (2)” would read as the id 2, so namesakes are
 * “Ann (id 1)” and “Ann (id 3)” there. Exports and the terminal use {@link displayNamesOf}.
 */
export function windowNamesOf(members: readonly MemberDevice[]): DisplayNames {
  const cached = windowNamesCache.get(members);
  if (cached !== undefined) return cached;
  const names = hasTypedIds({ members }) ? namesWithIds(members) : namesAfterRemovals(members);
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

/**
 * A removed “Ann” becomes “Ann (1)” and frees her name for a namesake, who is often the same person on a new phone. Only admins
 * remove, so no member can take a name over this way.
 */
function namesAfterRemovals(members: readonly MemberDevice[]): DisplayNames {
  const names = displayNamesOf(members);
  if (!members.some(({ removed }) => removed === true)) return names;
  const remaining = personsOf(members).filter(({ removed }) => removed !== true);
  const inUse = new Set(remaining.map((member) => skeletonOf(plainName(member))));
  return uniqueNames(members, (member, isTaken) => {
    const plain = plainName(member);
    const givesWay = member.removed === true && inUse.has(skeletonOf(plain));
    if (!givesWay && !isTaken(plain)) return plain;
    let name = names.get(member.key) ?? plain;
    while (name === plain || isTaken(name)) name += ' (1)';
    return name;
  });
}

/** Assigns each person a unique name, starting with the one who has held their name longest. `freeName` must return a name that is not taken. */
function uniqueNames(
  members: readonly MemberDevice[],
  freeName: (member: MemberPerson, isTaken: (name: string) => boolean) => string,
): DisplayNames {
  const nameSeqOf = ({ nameSeq }: MemberPerson): number => nameSeq ?? Number.MAX_SAFE_INTEGER;
  const timeOf = ({ admittedAt }: MemberPerson): number => admittedAt ?? Number.MAX_SAFE_INTEGER;
  const bySeniority = personsOf(members).toSorted(
    (a, b) => nameSeqOf(a) - nameSeqOf(b) || timeOf(a) - timeOf(b) || (a.key < b.key ? -1 : 1),
  );
  /** Skeletons of the names assigned so far. */
  const taken = new Set<string>();
  const names = new Map<DeviceOrPersonKey, string>();
  for (const member of bySeniority) {
    const name = freeName(member, (wanted) => taken.has(skeletonOf(wanted)));
    taken.add(skeletonOf(name));
    names.set(member.key, name);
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
  for (const member of personsOf(members).filter((member) => !hasLeftOrWasRemoved(member))) {
    const skeleton = skeletonOf(plainName(member));
    bySkeleton.set(skeleton, [...(bySkeleton.get(skeleton) ?? []), member.key]);
  }
  const namesakes = new Set(
    [...bySkeleton.values()].flatMap((keys) => (keys.length > 1 ? keys : [])),
  );
  namesakesCache.set(members, namesakes);
  return namesakes;
}

/** The namesake whose removal would give `who` the plain name. Null unless there is exactly one. */
export function seniorNamesakeOf(
  members: readonly MemberDevice[],
  who: MemberPerson,
): MemberPerson | null {
  const name = plainName(who);
  const [namesake = null, ...others] = personsOf(members).filter(
    (other) =>
      other.key !== who.key &&
      other.removed !== true &&
      skeletonOf(plainName(other)) === skeletonOf(name),
  );
  if (namesake === null || others.length > 0 || hasLeftOrWasRemoved(namesake)) return null;
  return windowNamesOf(members).get(who.key) === name ? null : namesake;
}

/** All possible mentions, as typed after the `@`: without bidi control characters. */
export function mentionCandidates(
  members: readonly MemberDevice[],
  namesOf: typeof displayNamesOf = windowNamesOf,
): readonly Mention[] {
  const names = [...namesOf(members)].filter(([key]) => personOf(key, members) === key);
  return [
    EVERYBODY,
    ...names.map(([who, name]) => ({
      name: name.replaceAll(/[\u2068\u2069]/g, ''),
      who: personOf(who, members),
    })),
  ];
}

/** A mention with its name normalised for comparison. */
interface MentionCandidate extends Mention {
  readonly plain: string;
}

const MENTION_START = new RegExp(`${REFERENCE_START}@`, 'gu');

/**
 * The mentions in a text: an `@` followed by a whole name. Case and accents matter only between members whose names
 * differ in nothing else. Quotes, code and URLs contain no mentions.
 */
export function mentionsIn(text: string, members: readonly MemberDevice[]): readonly Mention[] {
  // Longest name first, so that "Ben Okafor" does not match as "Ben".
  const names = [windowNamesOf, displayNamesOf]
    .flatMap((namesOf) => mentionCandidates(members, namesOf))
    .map((mention): MentionCandidate => ({ ...mention, plain: comparable(mention.name) }))
    .sort((a, b) => b.plain.length - a.plain.length);
  const found = new Map<string, Mention>();
  for (const words of proseIn(parseText(text))) {
    for (const { index } of words.matchAll(MENTION_START)) {
      const mention = mentionAt(words, index + 1, names);
      if (mention !== null) found.set(mention.name, mention);
      if (found.size === MENTIONS_MAX) return [...found.values()];
    }
  }
  return [...found.values()];
}

/** The mention at this offset, with the name as it was typed. */
function mentionAt(text: string, from: number, names: readonly MentionCandidate[]): Mention | null {
  const longest = names[0]?.plain.length ?? 0;
  /** Maps each length of the normalised prefix to its end offset in the text. */
  const ends = new Map<number, number>();
  let plain = '';
  let end = from;
  for (const char of text.slice(from, from + MENTION_BYTES_MAX)) {
    if (plain.length > longest) break;
    plain += comparable(char);
    end += char.length;
    ends.set(plain.length, end);
  }
  const matching = names.filter(
    (candidate) => plain.startsWith(candidate.plain) && ends.has(candidate.plain.length),
  );
  for (const { plain: wanted } of matching) {
    const to = ends.get(wanted.length) ?? from;
    const name = text.slice(from, to);
    if (!endsAt(text, to) || encodeUtf8(name).length > MENTION_BYTES_MAX) continue;
    const alike = matching.filter((candidate) => candidate.plain === wanted);
    const { who = null } = alike.find((candidate) => candidate.name === name) ?? alike[0] ?? {};
    return { name, who };
  }
  return null;
}

/** Decomposed, so that precomposed and combining forms compare equal. */
function comparable(name: string): string {
  return foldCaseAndDiacritics(name).normalize('NFD');
}

/** Whether a name may end at this offset. */
function endsAt(text: string, at: number): boolean {
  const end = new RegExp(wordEndAfter(text.slice(at - 2, at)), 'uy');
  end.lastIndex = at;
  return end.test(text);
}

/** The name of a peer whose user has chosen none. */
export function defaultNameOf(id: MemberDevice['id']): string {
  return `peer_${id}`;
}
