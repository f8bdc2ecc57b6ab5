/**
 * Autocompletion for the text before the cursor: mentions after `@`, emoji after `:`, and slash commands after a
 * leading `/`. Pure.
 */
import { mentionCandidates } from '../../../shared/mentions.ts';
import { personsOf } from '../../../shared/persons.ts';
import type { UiCommand } from '../../../shared/ui-commands.ts';
import { isFormerMember, type Mention } from '../../../shared/model.ts';
import { NAME_MATCHES, nameMatchOf } from '../../../shared/view/search-text.ts';
import { REFERENCE_START, WIDE_AT_SIGNS } from '../../../shared/markup/word-boundaries.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { isSelfPerson } from '../../store/selectors.ts';
import { commandsFor } from '../../store/palette-items.ts';
import type { NamedEmoji } from '../emoji/best-match.ts';

/** A partly typed mention, emoji or command. */
export interface CompletionQuery {
  readonly kind: 'name' | 'emoji' | 'command';
  /** Index of the trigger character in the text. */
  readonly from: number;
  /** The text after the trigger character. */
  readonly typed: string;
}

export type Completion =
  | ({ readonly kind: 'name' } & Mention)
  | {
      readonly kind: 'emoji';
      readonly emoji: string;
      readonly name: string;
      /**
       * Whether Enter accepts this completion. If not, the typed text may be an emoticon or a time, and Enter sends it.
       */
      readonly isPreselected: boolean;
    }
  | { readonly kind: 'command'; readonly command: UiCommand; readonly label: string };

/** Queries this short (`:lol`, `:30`) may be meant literally. */
const SMILEY_MAX = 3;

const SUGGESTIONS_MAX = 30;

const AT_SIGNS = `@${WIDE_AT_SIGNS}`;

/** Trigger patterns. Names may have several words. An emoji needs two letters, or every `:P` would open the list. */
const TRIGGERS = [
  ['name', new RegExp(String.raw`${REFERENCE_START}[${AT_SIGNS}]([^${AT_SIGNS}\n]{0,40})$`, 'u')],
  ['emoji', /(?<![\p{L}\p{N}:]):([\p{L}\p{N}_+-]{2,40})$/u],
  ['command', /^[/／]([^/／\n]{0,40})$/u],
] as const;

/** The completion query at the end of the text, if any. */
export function completionQueryIn(text: string): CompletionQuery | null {
  for (const [kind, trigger] of TRIGGERS) {
    const found = trigger.exec(text);
    // An odd number of backtick runs leaves code open.
    if (found !== null && kind === 'emoji' && text.split(/`+/).length % 2 === 0) return null;
    if (found !== null) return { kind, from: found.index, typed: (found[1] ?? '').toLowerCase() };
  }
  return null;
}

/** Suggestions for a query, best match first. */
export function completionsFor(
  state: ChatState,
  { kind, typed }: CompletionQuery,
  emojis: readonly NamedEmoji[],
): readonly Completion[] {
  if (kind === 'name') return namesFor(state, typed).slice(0, SUGGESTIONS_MAX);
  if (kind === 'emoji') return emojisFor(typed, emojis).slice(0, SUGGESTIONS_MAX);
  return commandsFor(state, typed);
}

/** A query that begins or ends with a space or punctuation is probably prose, in which Enter must send the text. */
const PROSE = /^[\s\p{P}\p{S}]|[\s\p{P}\p{S}]$/u;

/** The best matches first; among equal ones the mention of everybody, then members by name. Members who have left are omitted. */
function namesFor({ status }: ChatState, typed: string): readonly Completion[] {
  const members = status?.members ?? [];
  const formerMembers = new Set(
    personsOf(members).flatMap((member) => (isFormerMember(member) ? [member.key] : [])),
  );
  const candidates = mentionCandidates(members)
    .filter(({ who }) => who === null || !(isSelfPerson(status, who) || formerMembers.has(who)))
    .toSorted((a, b) => (a.who === null ? -1 : b.who === null ? 1 : t.compare(a.name, b.name)))
    .map((mention) => ({ mention, match: nameMatchOf(mention.name, typed) }));
  const accepted = PROSE.test(typed) ? ['whole', 'start'] : NAME_MATCHES;
  const found = accepted.flatMap((wanted) => candidates.filter(({ match }) => match === wanted));
  const [best, next] = found;
  // The name is already complete, and begins no word of another: suggest nothing.
  if (best?.match === 'whole' && (next === undefined || next.match === 'part')) return [];
  return found.map(({ mention }) => ({ kind: 'name', ...mention }));
}

function emojisFor(typed: string, emojis: readonly NamedEmoji[]): readonly Completion[] {
  const rankOf = ({ label, tags }: NamedEmoji): number => {
    const [code = ''] = tags;
    const name = label.toLowerCase();
    const others = [...tags, ...name.split(' ')];
    if (code === typed) return 0;
    if (others.includes(typed)) return 1;
    if (code.startsWith(typed) || name.startsWith(typed)) return 2;
    return others.some((other) => other.startsWith(typed)) ? 3 : 4;
  };
  return emojis
    .map((emoji) => ({ ...emoji, rank: rankOf(emoji) }))
    .filter(({ rank }) => rank < 4)
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ emoji, label, rank }) => ({
      kind: 'emoji',
      emoji,
      name: label,
      isPreselected: rank === 0 || typed.length > SMILEY_MAX,
    }));
}
