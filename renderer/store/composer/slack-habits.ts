/** Translates what people type out of habit from Slack, at the moment when a composer's text becomes a message. Pure. */
import { replacerOutsideLiterals } from '../../../shared/markup/literals.ts';
import { REFERENCE_START, SHORTCODE } from '../../../shared/markup/word-boundaries.ts';
import { mentionCandidates } from '../../../shared/mentions.ts';
import type { MemberDevice } from '../../../shared/model.ts';

/** A phone may capitalise it. `@here.com` and `@channel/core` are other names. */
const BROADCAST = String.raw`${REFERENCE_START}@(?:[Hh]ere|[Cc]hannel|[Ee]veryone)(?![\p{L}\p{M}\p{N}]|[-_./@][\p{L}\p{N}])`;

/** Adjacent shortcodes go together, because a skin tone follows its emoji. `std::x::y` and `x[:100:]` have none. */
const SHORTCODES = `(?<![:\\[])(?:${SHORTCODE})+`;

const replaceHabits = replacerOutsideLiterals(`${BROADCAST}|${SHORTCODES}`);

interface HabitContext {
  readonly members: readonly MemberDevice[];
  /** From shared/markup/shortcodes.ts; null if that is not loaded. */
  readonly withEmoji: ((text: string) => string) | null;
  /** The message that is being edited. What it already has keeps its meaning. */
  readonly stored?: string | undefined;
}

export function mayHaveShortcode(text: string): boolean {
  return new RegExp(SHORTCODE).test(text);
}

/** `@here`, `@channel` and `@everyone` become `@all`, and `:+1:` its emoji. Code, formulas and URLs stay, and so does a mention in a quote. */
export function withHabitsTranslated(
  text: string,
  { members, stored = '', withEmoji }: HabitContext,
): string {
  const kept = new Set<string>();
  replaceHabits(stored, (found) => {
    kept.add(found);
    return found;
  });
  const namesMember = (at: number, lengthMin: number): boolean =>
    mentionCandidates(members).some(
      ({ name }) =>
        name.length >= lengthMin &&
        text.slice(at, at + name.length).toLowerCase() === name.toLowerCase(),
    );
  return replaceHabits(text, (found, at) => {
    if (kept.has(found)) return found;
    if (found.startsWith(':')) return withEmoji?.(found) ?? found;
    const isQuoted = /^>+\s/.test(text.slice(text.lastIndexOf('\n', at) + 1, at));
    return isQuoted || namesMember(at + 1, found.length - 1) ? found : '@all';
  });
}
