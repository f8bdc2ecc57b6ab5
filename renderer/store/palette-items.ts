/** The command palette's items for a query: groups, topics, members, commands and a full-text search. Pure. */
import { t } from '../../shared/i18n/texts.ts';
import type { GroupCard, GroupRef } from '../../shared/ipc/contract.ts';
import type { PersonKey, TopicId } from '../../shared/model.ts';
import { sanitizeLine } from '../../shared/util/sanitize-line.ts';
import { UI_COMMANDS, type UiCommand } from '../../shared/ui-commands.ts';
import { nameMatches } from '../../shared/view/search-text.ts';
import type { ChatState } from './chat-state.ts';
import { otherGroups, peopleOf, unreadIn } from './selectors.ts';
import { counterpartOf } from './composer/typed-commands.ts';
import { topicsIn, topicsMatching } from './topics.ts';
import { isCommandEnabled } from './ui-commands.ts';

/** More topics would push the people and commands out of sight. */
const TOPIC_ITEMS_MAX = 8;

export type PaletteItem =
  | {
      readonly kind: 'group';
      readonly label: string;
      readonly group: GroupRef;
      readonly unread: number;
    }
  /** A topic of the selected group; null is the view of all topics. */
  | {
      readonly kind: 'topic';
      readonly label: string;
      readonly topic: TopicId | null;
      readonly unread: number;
    }
  /** Searches for this member's messages. */
  | {
      readonly kind: 'person';
      /** The member's name. */
      readonly label: string;
      readonly who: PersonKey;
    }
  | { readonly kind: 'command'; readonly label: string; readonly command: UiCommand }
  | {
      readonly kind: 'search';
      readonly label: string;
      readonly query: string;
      readonly isInAllGroups?: true;
    };

/** A section of items of one kind. */
export interface PaletteSection {
  readonly title: string;
  readonly items: readonly PaletteItem[];
}

/** Topics and members are listed only for a non-empty query, since there may be many. */
export function paletteSectionsFor(state: ChatState, query: string): readonly PaletteSection[] {
  const matches = ({ label }: PaletteItem): boolean => nameMatches(label, query);
  const others = state.app.groups.filter(({ ref }) => ref !== state.app.selected);
  const sections: readonly PaletteSection[] = [
    { title: t.groups.title, items: groupItems(state, others).filter(matches) },
    { title: t.topics.title, items: query.trim() === '' ? [] : topicItems(state, query.trim()) },
    { title: t.people.title, items: query.trim() === '' ? [] : personItems(state).filter(matches) },
    { title: t.palette.commands, items: commandsFor(state, query) },
    { title: t.conversation.title, items: searchItems(state, query.trim()) },
  ];
  return sections.filter(({ items }) => items.length > 0);
}

/** The groups to which a message can be forwarded. */
export function forwardTargetsFor(state: ChatState, query: string): readonly PaletteSection[] {
  const items = groupItems(state, otherGroups(state)).filter(({ label }) =>
    nameMatches(label, query),
  );
  return items.length === 0 ? [] : [{ title: t.groups.title, items }];
}

function groupItems(state: ChatState, groups: readonly GroupCard[]): readonly PaletteItem[] {
  return groups.map((group) => {
    const unread = unreadIn(state, group);
    return { kind: 'group', label: sanitizeLine(group.name), group: group.ref, unread };
  });
}

function topicItems(state: ChatState, query: string): readonly PaletteItem[] {
  const found = topicsMatching(topicsIn(state), query).slice(0, TOPIC_ITEMS_MAX);
  const items = found.map(({ id, name }): PaletteItem => {
    const unread = state.topicUnread.unread[id] ?? 0;
    return { kind: 'topic', label: sanitizeLine(name), topic: id, unread };
  });
  const label = t.topics.everything;
  if (state.conversation.topic === undefined || !nameMatches(label, query)) return items;
  return [...items, { kind: 'topic', label, topic: null, unread: 0 }];
}

function personItems({ phase, status }: ChatState): readonly PaletteItem[] {
  if (status === null || phase.kind !== 'open' || status.direct !== undefined) return [];
  const { offline, online } = peopleOf(status);
  const others = [...online, ...offline].filter(({ isSelf }) => !isSelf);
  return others.map(({ key, name }) => ({
    kind: 'person',
    label: name,
    who: key,
  }));
}

/** The enabled commands that match the query. */
export function commandsFor(
  state: ChatState,
  query: string,
): readonly Extract<PaletteItem, { readonly kind: 'command' }>[] {
  return UI_COMMANDS.filter((command) => command !== 'palette' && isCommandEnabled(state, command))
    .map((command) => ({ kind: 'command', label: t.commands[command], command }) as const)
    .filter(
      ({ command, label }) =>
        nameMatches(label, query) ||
        hasKeyword(command, query) ||
        isSlashCommandFor(command, query),
    )
    .toSorted(
      (a, b) =>
        Number(isSlashCommandFor(b.command, query)) - Number(isSlashCommandFor(a.command, query)),
    );
}

function hasKeyword(command: UiCommand, query: string): boolean {
  const keywords: Partial<Record<UiCommand, string>> = t.palette.keywords;
  return nameMatches(keywords[command] ?? '', query);
}

/** Slash commands such as `/poll` match in every language. */
function isSlashCommandFor(command: UiCommand, query: string): boolean {
  const word = query.trim().toLowerCase();
  return command === word || command === counterpartOf(`/${word}`);
}

function searchItems(state: ChatState, query: string): readonly PaletteItem[] {
  if (query === '' || !isCommandEnabled(state, 'search')) return [];
  const inSelectedGroup = {
    kind: 'search',
    label: t.palette.searchFor(sanitizeLine(query)),
    query,
  } as const;
  if (state.app.groups.length < 2) return [inSelectedGroup];
  return [
    inSelectedGroup,
    { ...inSelectedGroup, label: t.allGroups.searchFor(sanitizeLine(query)), isInAllGroups: true },
  ];
}
