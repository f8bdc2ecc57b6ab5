/** The command palette's items for a query: groups, members, commands and a full-text search. Pure. */
import { COMMANDS } from '../../../shared/ui-commands.ts';
import type { Command } from '../../../shared/ui-commands.ts';
import type { GroupCard, GroupRef } from '../../../shared/ipc/contract.ts';
import { oneLine } from '../../../shared/sanitize-line.ts';
import { isCalled } from '../../../shared/view/search-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { isPossible } from '../../store/ui-commands.ts';
import { otherGroups, peopleOf, unreadIn } from '../../store/selectors.ts';

export type Offer =
  | {
      readonly kind: 'group';
      readonly words: string;
      readonly group: GroupRef;
      readonly unread: number;
    }
  /** Searches for this member's messages. */
  | {
      readonly kind: 'person';
      /** The member's name. */
      readonly words: string;
      readonly colour: number;
    }
  | { readonly kind: 'command'; readonly words: string; readonly command: Command }
  | { readonly kind: 'search'; readonly words: string; readonly typed: string };

/** A section of items of one kind. */
export interface Offers {
  readonly title: string;
  readonly offers: readonly Offer[];
}

/** Members are listed only for a non-empty query, since there may be many. */
export function offersFor(state: ChatState, typed: string): readonly Offers[] {
  const isMeant = meaning(typed);
  const others = state.app.groups.filter(({ ref }) => ref !== state.app.selected);
  const sections: readonly Offers[] = [
    { title: t.groups.title, offers: asOffers(state, others).filter(isMeant) },
    { title: t.people.title, offers: typed.trim() === '' ? [] : peopleIn(state).filter(isMeant) },
    { title: t.palette.commands, offers: commandsFor(state, typed) },
    { title: t.conversation.title, offers: searchIn(state, typed.trim()) },
  ];
  return sections.filter(({ offers }) => offers.length > 0);
}

/** The groups to which a message can be forwarded. */
export function groupsFor(state: ChatState, typed: string): readonly Offers[] {
  const offers = asOffers(state, otherGroups(state)).filter(meaning(typed));
  return offers.length === 0 ? [] : [{ title: t.groups.title, offers }];
}

/** A predicate for items that contain every word of the query. */
function meaning(typed: string): (offer: Offer) => boolean {
  const words = typed.split(/\s+/u).filter((word) => word !== '');
  return (offer) => words.every((word) => isCalled(offer.words, word));
}

function asOffers(state: ChatState, groups: readonly GroupCard[]): readonly Offer[] {
  return groups.map((group) => {
    const unread = unreadIn(state, group);
    return { kind: 'group', words: oneLine(group.name), group: group.ref, unread };
  });
}

function peopleIn({ phase, status }: ChatState): readonly Offer[] {
  if (status === null || phase.kind !== 'open') return [];
  const { away, here } = peopleOf(status);
  return [...here, ...away].map(({ colour, name }) => ({ kind: 'person', words: name, colour }));
}

/** The enabled commands that match the query. */
export function commandsFor(
  state: ChatState,
  typed: string,
): readonly Extract<Offer, { readonly kind: 'command' }>[] {
  return COMMANDS.filter((command) => command !== 'palette' && isPossible(state, command))
    .map((command) => ({ kind: 'command', words: t.commands[command], command }) as const)
    .filter((offer) => meaning(typed)(offer) || isNamed(offer.command, typed))
    .toSorted((a, b) => Number(isNamed(b.command, typed)) - Number(isNamed(a.command, typed)));
}

/** Slash commands such as `/poll` match in every language. */
function isNamed(command: Command, typed: string): boolean {
  return command === typed.trim().toLowerCase();
}

function searchIn(state: ChatState, typed: string): readonly Offer[] {
  if (typed === '' || !isPossible(state, 'search')) return [];
  return [{ kind: 'search', words: t.palette.searchFor(oneLine(typed)), typed }];
}
