/** Finds the @-mentions in a text, and says whom a text mentions. */
import { foldCaseAndDiacritics } from './markup/fold-case.ts';
import { parseText } from './markup/parse-text.ts';
import { proseIn } from './markup/prose.ts';
import { truncateToBytes } from './markup/truncate.ts';
import { REFERENCE_START, WIDE_AT_SIGNS, wordEndAfter } from './markup/word-boundaries.ts';
import type { MemberDevice, Mention, PersonKey } from './model.ts';
import {
  type DisplayNames,
  displayNamesOf,
  hasTypedIds,
  windowNamesOf,
  withoutNumber,
} from './names.ts';
import { personOf } from './persons.ts';
import { encodeUtf8 } from './protocol/wire/utf8.ts';

/** Limit on the mentions in one message. */
export const MENTIONS_MAX = 32;
/** Longest name after an `@`, with the suffix that disambiguates it. A longer one is cut. */
export const MENTION_BYTES_MAX = 96;

/** The mention of all members. */
const EVERYBODY = { name: 'all', who: null } as const satisfies Mention;

/** A name as it is typed after the `@`: without bidi control characters, and shortened if it does not fit into a record. */
function typedNameOf(displayName: string): string {
  const name = displayName.replaceAll(/[\u2068\u2069]/g, '');
  const suffixAt = withoutNumber(name).length;
  const suffix = name.slice(suffixAt);
  return cutToFitMention(name.slice(0, suffixAt), MENTION_BYTES_MAX - suffix.length) + suffix;
}

/** The name if it fits, or else its beginning, cut at a grapheme boundary, and an ellipsis. */
function cutToFitMention(name: string, bytesMax: number): string {
  if (encodeUtf8(name).length <= bytesMax) return name;
  return `${truncateToBytes(name, bytesMax - encodeUtf8('…').length)}…`;
}

/** All possible mentions. */
export function mentionCandidates(
  members: readonly MemberDevice[],
  namesOf: typeof displayNamesOf = windowNamesOf,
): readonly Mention[] {
  const names = [...namesOf(members)].filter(([key]) => personOf(key, members) === key);
  return [
    EVERYBODY,
    ...names.map(([who, name]) => ({
      name: typedNameOf(name),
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

const WIDE_MENTION_START = new RegExp(`${REFERENCE_START}[${WIDE_AT_SIGNS}]`, 'gu');
const AT_SIGN = new RegExp(`[@${WIDE_AT_SIGNS}]`, 'u');

/** Whether a typed text may mention anybody. Cheap. */
export function hasAtSign(text: string): boolean {
  return AT_SIGN.test(text);
}

/**
 * A typed text as it is sent, with its mentions. A wide at sign before a mentioned name becomes `@`, because a record is
 * valid only if its text has that sign before each name. A label becomes the name that the whole group knows the member by.
 */
export function resolveMentions(
  typed: string,
  members: readonly MemberDevice[],
): { readonly text: string; readonly mentions: readonly Mention[] } {
  const narrowed = typed.replaceAll(WIDE_MENTION_START, '@');
  const mentions = mentionsIn(narrowed, members);
  const text = typed.replaceAll(WIDE_MENTION_START, (sign, at: number) =>
    mentions.some(({ name }) => typed.startsWith(name, at + 1)) ? '@' : sign,
  );
  return respelled({ text, mentions }, members, displayNamesOf);
}

/** A sent text with this device's labels in its mentions, for wherever it shows, or is edited, as plain text. */
export function withLabels(
  { mentions = [], text }: { readonly text: string; readonly mentions?: readonly Mention[] },
  members: readonly MemberDevice[],
): string {
  return respelled({ text, mentions }, members, windowNamesOf).text;
}

/** Writes each mention of a member whose label is not their name in the group as `namesOf` has it. */
function respelled(
  sent: { readonly text: string; readonly mentions: readonly Mention[] },
  members: readonly MemberDevice[],
  namesOf: (members: readonly MemberDevice[]) => DisplayNames,
): typeof sent {
  if (sent.mentions.length === 0 || hasTypedIds({ members })) return sent;
  const spellingOf = ({ name, who }: Mention): string =>
    who === null || windowNamesOf(members).get(who) === displayNamesOf(members).get(who)
      ? name
      : typedNameOf(namesOf(members).get(who) ?? name);
  const longestFirst = sent.mentions.toSorted((a, b) => b.name.length - a.name.length);
  const mentions = new Map<string, Mention>();
  let [text, from] = ['', 0];
  for (const { index } of sent.text.matchAll(MENTION_START)) {
    const at = index + 1;
    const mention = longestFirst.find(
      ({ name }) => sent.text.startsWith(name, at) && endsAt(sent.text, at + name.length),
    );
    if (mention === undefined || at < from) continue;
    const name = spellingOf(mention);
    mentions.set(mention.name, { ...mention, name });
    text += sent.text.slice(from, at) + name;
    from = at + mention.name.length;
  }
  const byName = new Map(
    sent.mentions.map((one) => mentions.get(one.name) ?? one).map((one) => [one.name, one]),
  );
  return { text: text + sent.text.slice(from), mentions: [...byName.values()] };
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

/** An unsigned text may be forged, so it mentions nobody. */
export function isMentioned(
  {
    mayBeForged,
    mentions = [],
  }: { readonly mayBeForged?: true; readonly mentions?: readonly Mention[] },
  person: PersonKey,
): boolean {
  return mayBeForged !== true && mentions.some(({ who }) => who === null || who === person);
}
