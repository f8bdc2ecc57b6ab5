/** What people are called on screen and in messages: so that nobody is taken for somebody else. Pure. */
import { lookOf } from './confusables.ts';
import {
  isThere,
  type MemberEntry,
  type MemberView,
  type Mention,
  type PersonKey,
} from './model.ts';
import { oneLine } from './sanitize-line.ts';
import { encodeUtf8 } from './protocol/wire/utf8.ts';
import { ownWordsIn } from './markup/prose.ts';
import { parseText } from './markup/parse-text.ts';
import { plainLetters } from './markup/fold-case.ts';
import { BEGINNING, endBehind } from './markup/word-boundaries.ts';

/** More people than this cannot be called by one message. */
export const MENTIONS_MAX = 32;

/** The longest name behind an `@`: that of a member, with an id where others are called the same. */
export const MENTION_BYTES_MAX = 96;

/** What stands for everybody behind an `@`. */
const EVERYBODY = { name: 'all', who: null } as const satisfies Mention;

/** The name of one member, whatever others are called. */
export function plainName({ id, name }: Pick<MemberView, 'id' | 'name'>): string {
  return oneLine(name) || `Peer ${id}`;
}

/** Every row asks, and there may be many members: their names are made once for each status. */
const known = new WeakMap<readonly MemberEntry[], ReadonlyMap<PersonKey, string>>();

/**
 * “Ann”, and “Ann (2)” for the next one whose name looks the same. Names keep to those who have had them for longest: so
 * nobody is taken for somebody who comes later, and all members see the same.
 */
export function namesOf(members: readonly MemberEntry[]): ReadonlyMap<PersonKey, string> {
  const before = known.get(members);
  if (before !== undefined) return before;
  const sinceOf = ({ since }: MemberEntry): number => since ?? Number.MAX_SAFE_INTEGER;
  const byAge = members.toSorted((a, b) => sinceOf(a) - sinceOf(b) || (a.key < b.key ? -1 : 1));
  /** What the names given so far look like. */
  const taken = new Set<string>();
  /** How many have a name that looks like this: there may be many, and they come at every status. */
  const namesakes = new Map<string, number>();
  const made = new Map<PersonKey, string>();
  for (const member of byAge) {
    const name = plainName(member);
    const look = lookOf(name);
    let place = (namesakes.get(look) ?? 0) + 1;
    const called = (): string => (place === 1 ? name : `${name} (${place})`);
    while (taken.has(lookOf(called()))) place += 1;
    namesakes.set(look, place);
    taken.add(lookOf(called()));
    made.set(member.key, called());
  }
  known.set(members, made);
  return made;
}

/** The members who are there with others of the same name, made once for each status. */
const shared = new WeakMap<readonly MemberEntry[], ReadonlySet<PersonKey>>();

/** Those whose name another member has, too, or one that looks like it. People who have gone are not counted. */
export function namesakesIn(members: readonly MemberEntry[]): ReadonlySet<PersonKey> {
  const before = shared.get(members);
  if (before !== undefined) return before;
  const byLook = new Map<string, PersonKey[]>();
  for (const member of members.filter(isThere)) {
    const look = lookOf(plainName(member));
    byLook.set(look, [...(byLook.get(look) ?? []), member.key]);
  }
  const made = new Set([...byLook.values()].flatMap((keys) => (keys.length > 1 ? keys : [])));
  shared.set(members, made);
  return made;
}

/** Everybody who can be called, as people type it behind the `@`: without signs for the direction of writing. */
export function callable(members: readonly MemberEntry[]): readonly Mention[] {
  const names = [...namesOf(members)];
  return [
    EVERYBODY,
    ...names.map(([who, name]) => ({ name: name.replaceAll(/[\u2068\u2069]/g, ''), who })),
  ];
}

/** A name with its letters as they are compared. */
interface Callable extends Mention {
  readonly plain: string;
}

const CALL = new RegExp(`${BEGINNING}@`, 'gu');

/**
 * The members that the author of a text calls: a whole name follows an `@`. Upper case and accents count only between
 * people whose names differ in nothing else. Quotes, code and addresses call nobody.
 */
export function mentionsIn(text: string, members: readonly MemberEntry[]): readonly Mention[] {
  // The longest first: Ben Okafor is not Ben.
  const names = callable(members)
    .map((mention): Callable => ({ ...mention, plain: comparable(mention.name) }))
    .sort((a, b) => b.plain.length - a.plain.length);
  const found = new Map<string, Mention>();
  for (const words of ownWordsIn(parseText(text))) {
    for (const { index } of words.matchAll(CALL)) {
      const mention = mentionAt(words, index + 1, names);
      if (mention !== null) found.set(mention.name, mention);
      if (found.size === MENTIONS_MAX) return [...found.values()];
    }
  }
  return [...found.values()];
}

/** Who is called at this place, by the name as it was typed there. */
function mentionAt(text: string, from: number, names: readonly Callable[]): Mention | null {
  const longest = names[0]?.plain.length ?? 0;
  /** Where each number of compared letters ends in the text. */
  const ends = new Map<number, number>();
  let plain = '';
  let end = from;
  for (const sign of text.slice(from, from + MENTION_BYTES_MAX)) {
    if (plain.length > longest) break;
    plain += comparable(sign);
    end += sign.length;
    ends.set(plain.length, end);
  }
  const called = names.filter((one) => plain.startsWith(one.plain) && ends.has(one.plain.length));
  for (const { plain: wanted } of called) {
    const to = ends.get(wanted.length) ?? from;
    const name = text.slice(from, to);
    if (!endsAt(text, to) || encodeUtf8(name).length > MENTION_BYTES_MAX) continue;
    const alike = called.filter((one) => one.plain === wanted);
    const { who = null } = alike.find((one) => one.name === name) ?? alike[0] ?? {};
    return { name, who };
  }
  return null;
}

/** Decomposed, so that it does not matter how a letter was typed. */
function comparable(name: string): string {
  return plainLetters(name).normalize('NFD');
}

/** Whether a name may end at this place. */
function endsAt(text: string, at: number): boolean {
  const end = new RegExp(endBehind(text.slice(at - 2, at)), 'uy');
  end.lastIndex = at;
  return end.test(text);
}
