/** Reads a window's state. */
import type { ChatState } from '../../renderer/store/chat-state.ts';
import {
  isText,
  rowAt,
  type ShownMessage,
  type ShownSystemRow,
  type ShownText,
  totalRowCount,
} from '../../renderer/store/conversation/rows.ts';
import { authorName, peopleOf, shownStall } from '../../renderer/store/selectors.ts';
import type { Device } from './club.ts';
import { SERVER_NAME } from './server.ts';

export function rowsOf(screen: ChatState | null): readonly (ShownMessage | ShownSystemRow)[] {
  if (screen === null) return [];
  const { conversation } = screen;
  return Array.from({ length: totalRowCount(conversation) }, (_, at) =>
    rowAt(conversation, at + 1),
  ).filter((row) => row.kind !== 'placeholder');
}

export function textsOf(screen: ChatState | null): readonly ShownText[] {
  return rowsOf(screen).filter(isText);
}

/** For each option of the club's list, the names in the order of their picks. */
export function seatsOf(screen: ChatState): readonly (readonly string[])[] {
  const options = textsOf(screen).flatMap(({ content }) => content.list?.options ?? []);
  return options.map(({ by }) => by.map((who) => authorName(screen.status, who)));
}

export function namesOf({ status }: ChatState, which: 'members' | 'admins'): readonly string[] {
  const people = status === null ? [] : Object.values(peopleOf(status)).flat();
  return people
    .filter(({ isAdmin }) => isAdmin || which === 'members')
    .map(({ name }) => name)
    .filter((name) => name !== SERVER_NAME)
    .sort();
}

/** What must be the same in all windows, line by line. */
export function linesOf(screen: ChatState): readonly string[] {
  return [
    `admins ${namesOf(screen, 'admins').join()}`,
    ...seatsOf(screen).map((names) => `seats ${names.join()}`),
    ...rowsOf(screen).map(
      (row) =>
        `#${row.seq ?? '?'} ${isText(row) ? `${authorName(screen.status, row.author)}: ${row.content.text}` : row.content.kind}`,
    ),
    'the end',
  ];
}

export function isVoter({ screen }: Device): boolean {
  return screen?.status?.voterSets.flat().includes(screen.status.id) === true;
}

export function statusLineOf(screen: ChatState | null): string {
  if (screen === null) return 'no group';
  const { conversation, phase, status } = screen;
  if (status === null || phase.kind !== 'open') return JSON.stringify(phase);
  return [
    `id ${status.id}`,
    `group ${status.groupId?.slice(0, 6)}`,
    `commit ${status.commit}`,
    `pending ${Math.max(conversation.pending.length, status.pendingCount)}`,
    `unposted ${status.mailbox?.unposted}`,
    `voters ${JSON.stringify(status.voterSets)}`,
    `admins ${namesOf(screen, 'admins').join()}`,
    status.established ? 'quorum' : 'no quorum',
    shownStall(screen, Date.now())?.kind ?? 'no stall',
  ].join(' · ');
}
