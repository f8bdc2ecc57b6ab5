/**
 * Reads one open group's messages for a list across groups. Final rows come from the view database, and pending
 * records are applied on top, so an edit or a deletion counts without a quorum. Nothing is cached.
 */
import { readerTextOf } from '../../../shared/i18n/event-text.ts';
import { messageSummaryOf } from '../../../shared/i18n/row-text.ts';
import type { ListedMessage } from '../../../shared/ipc/overview.ts';
import { plainText } from '../../../shared/markup/plain-text.ts';
import { beginningOf } from '../../../shared/markup/spoilers.ts';
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import type { MessageId } from '../../../shared/model.ts';
import { isMentioned } from '../../../shared/mentions.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { type DisplayNames, windowNamesOf } from '../../../shared/names.ts';
import { type ArchiveSearchResult, NO_ARCHIVE_HITS } from '../../../shared/view/archive-hits.ts';
import { rowAfter } from '../../../shared/view/changes.ts';
import { isShown } from '../../../shared/view/concealment.ts';
import {
  type FoldedPending,
  foldPending,
  type PendingMessageRow,
} from '../../../shared/view/fold-pending.ts';
import { plainHitOf } from '../../../shared/view/plain-hit.ts';
import type { Row } from '../../../shared/view/row.ts';
import { type TextRow, searchFilterOf } from '../../../shared/view/search-filters.ts';
import {
  type HighlightRange,
  matchSearchTerms,
  parseSearch,
  searchableTextOf,
} from '../../../shared/view/search-text.ts';
import { startOf } from '../../view/search/search-query.ts';
import type { GroupSession } from '../session/group-session.ts';
import { senderLabelOf } from '../../../shared/sender.ts';

/** A listed text is cut off this many UTF-16 units after its first search highlight, which is more than a list displays. */
const SHOWN_LENGTH = 400;

type Source = Pick<GroupSession, 'closing' | 'lastStatus' | 'openGroup' | 'ref' | 'snapshot'>;

/** The messages with these ids that can be shown. `erased` has those that their authors have deleted. */
export async function findInGroup(
  group: Source,
  ids: readonly MessageId[],
): Promise<{ readonly messages: readonly ListedMessage[]; readonly erased: readonly MessageId[] }> {
  const final = (await group.openGroup?.queries.findMessages({ messages: ids })) ?? [];
  const { status, pending } = group.snapshot();
  const wanted = new Set(ids);
  const rows = currentRows(final, foldPending(pending)).filter(({ id }) => wanted.has(id));
  const names = windowNamesOf(status?.members ?? []);
  return {
    messages: shownTextsIn(group, rows).map((row) => toListedMessage(group, names, row, null)),
    erased: rows.filter(({ kind }) => kind === 'erased').map(({ id }) => id),
  };
}

/** The group's unread messages that concern the user, and its newest `limit` mentions. A thread's answers without a mention share one line. */
export async function mentionsInGroup(
  group: Source,
  limit: number,
): Promise<readonly ListedMessage[]> {
  const conversation = group.openGroup?.conversation;
  if (conversation === undefined || group.lastStatus === null) return [];
  const self = personKeyOf(group.lastStatus);
  const { important } = conversation.unread;
  const lines = new Map<MessageId, { readonly id: MessageId; readonly unread: number }>();
  for (const { id, mentions, thread } of important) {
    const key = thread === undefined || isMentioned({ mentions }, self) ? id : `${thread} answers`;
    const line = lines.get(key) ?? { id, unread: 0 };
    lines.set(key, { ...line, unread: line.unread + 1 });
  }
  const counts = new Map([...lines.values()].slice(-limit).map(({ id, unread }) => [id, unread]));
  const found = await Promise.all([
    conversation.query({ kind: 'find', ids: [...counts.keys()] }),
    conversation.query({ kind: 'mentions', limit }),
  ]);
  const rootsOf = (rows: readonly (Row | PendingMessageRow)[]): MessageId[] => [
    ...new Set(rows.flatMap((row) => (row.staysInThread && row.threadRoot) ?? [])),
  ];
  const ids = rootsOf([...found.flat(), ...foldPending(conversation.pending).rows]);
  const roots = await conversation.query({ kind: 'find', ids });
  const { pending, status } = group.snapshot();
  if (status === null) return [];
  const [names, folded] = [windowNamesOf(status.members), foldPending(pending)];
  const titles = new Map(
    shownTextsIn(group, currentRows(roots, folded)).map((row) => [row.id, row]),
  );
  const unreadIds = new Set(important.map(({ id }) => id));
  return shownTextsIn(group, currentRows(found.flat(), folded)).flatMap((row) => {
    const unread = counts.get(row.id);
    const isReadMention = row.author !== self && isMentioned(row, self) && !unreadIds.has(row.id);
    if (unread === undefined && !isReadMention) return [];
    const root = row.staysInThread && titles.get(row.threadRoot ?? '');
    return {
      ...toListedMessage(group, names, row, null),
      ...(unread !== undefined && { unread }),
      ...(root && { threadTitle: toListedMessage(group, names, root, null).text }),
    };
  });
}

/** The group's newest `limit` hits, and any that are pending; in no particular order. */
export async function searchInGroup(
  group: Source,
  query: string,
  limit: number,
): Promise<{ readonly messages: readonly ListedMessage[]; readonly isComplete: boolean }> {
  const { openGroup } = group;
  if (openGroup === null) return { messages: [], isComplete: true };
  // The index knows only the earlier text of a message with a pending edit.
  const edited = group
    .snapshot()
    .pending.flatMap(({ payload }) => (payload.kind === 'edit' ? [payload.message] : []));
  const [{ hits, isComplete }, editedRows] = await Promise.all([
    openGroup.queries.search({ query, before: null, limit: limit + edited.length }),
    openGroup.queries.findMessages({ messages: edited }),
  ]);
  const { status, pending } = group.snapshot();
  const names = windowNamesOf(status?.members ?? []);
  const matchesFilters = searchFilterOf(
    query,
    (author) => names.get(author) ?? '',
    status?.topics ?? [],
    startOf,
  );
  const parsedSearch = parseSearch(query);
  const indexed = new Map(hits.map(({ marks, row }) => [row, marks]));
  const rows = currentRows([...editedRows, ...indexed.keys()], foldPending(pending));
  const listed = (row: TextRow, marks: readonly HighlightRange[]): ListedMessage =>
    toListedMessage(
      group,
      names,
      row,
      marks.length === 0 ? null : plainHitOf(row, marks, parsedSearch, readerTextOf(row)),
    );
  const messages = shownTextsIn(group, rows).flatMap((row) => {
    // A row without pending changes is still the object that the index has matched.
    const indexedMarks = 'seq' in row ? indexed.get(row) : undefined;
    if (indexedMarks !== undefined) return [listed(row, indexedMarks)];
    if (matchesFilters?.(row) !== true) return [];
    const { hasAll, marks } = matchSearchTerms(searchableTextOf(row), parsedSearch);
    return hasAll ? [listed(row, marks)] : [];
  });
  return { messages, isComplete };
}

/** The newest `limit` hits in the group's chat archives. */
export async function searchArchivesOf(
  { openGroup, ref }: Source,
  query: string,
  limit: number,
): Promise<Omit<ArchiveSearchResult, 'hits'> & { readonly messages: readonly ListedMessage[] }> {
  const { hits, ...rest } =
    (await openGroup?.archives.searchArchives({ query, limit })) ?? NO_ARCHIVE_HITS;
  return { ...rest, messages: hits.map((hit) => ({ ...hit, group: ref })) };
}

/** Final rows with their pending changes, and the pending rows; each message once. */
function currentRows(
  final: readonly Row[],
  { changes, rows }: FoldedPending,
): readonly (Row | PendingMessageRow)[] {
  const all = [...rows, ...final.map((row) => rowAfter(row, changes.get(row.id) ?? []))];
  return [...new Map(all.map((row) => [row.id, row])).values()];
}

function shownTextsIn(
  { closing }: Source,
  rows: readonly (Row | PendingMessageRow)[],
): readonly TextRow[] {
  const blocks = closing.cardFields;
  return rows.filter((row): row is TextRow => row.kind === 'text' && isShown(row, blocks));
}

function toListedMessage(
  { lastStatus, ref }: Source,
  names: DisplayNames,
  row: TextRow,
  hit: Pick<ListedMessage, 'marks' | 'text'> | null,
): ListedMessage {
  const { author, file, id, writtenAt } = row;
  const topicName = lastStatus?.topics?.find((topic) => topic.id === row.topic)?.name;
  const marks = hit?.marks ?? [];
  const text =
    hit === null
      ? plainText(beginningOf(messageSummaryOf(row), SHOWN_LENGTH))
      : truncateToLength(hit.text, (marks[0]?.[1] ?? 0) + SHOWN_LENGTH);
  return {
    group: ref,
    id,
    author: senderLabelOf(row, names.get(author) ?? ''),
    ...(topicName !== undefined && { topicName }),
    writtenAt,
    ...(row.expiresAt !== undefined && { expiresAt: row.expiresAt }),
    text,
    marks: marks.filter(([, to]) => to <= text.length),
    ...(file !== undefined && { media: file.media }),
  };
}
