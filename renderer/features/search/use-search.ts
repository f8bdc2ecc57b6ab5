/**
 * State of the incremental search in the selected conversation: the hits, the current hit, and stepping between them.
 * Older hits are loaded as the user nears the last one.
 */
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../../shared/i18n/texts.ts';
import type { SearchHit, SearchResult } from '../../../shared/ipc/contract.ts';
import type { MessageId, Seq } from '../../../shared/model.ts';
import type { ChatActions } from '../../store/chat-actions.ts';
import { selectBlocks } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { type AnyHit, findNewHits, isGoneSince, idsWithPendingEdits } from './new-hits.ts';
import { messageById } from '../../store/conversation/references.ts';

/** Hits per request. */
const PAGE_SIZE = 50;

/** Delay before repeating a search whose results may be stale. */
const REFRESH_DELAY_MS = 1_000;

/** More hits are loaded when the current one is this close to the last. */
const PREFETCH_DISTANCE = 10;

/** The hits so far. */
interface SearchOutcome extends SearchResult {
  readonly query: string;
  readonly hasOlder: boolean;
  /** The row generation to which the hits' row indexes refer. */
  readonly rowGeneration: number;
  /** Highest final sequence number covered; 0 while older messages are still being indexed. */
  readonly searched: Seq;
}

/** The query for all messages of an author. */
export function authorQuery(name: string): string {
  return t.search.from(quoteIfNeeded(name));
}

/** The query for all messages of a topic. */
export function topicQuery(topic: string): string {
  return t.topics.search(quoteIfNeeded(topic));
}

function quoteIfNeeded(name: string): string {
  const plain = name.replaceAll('"', '');
  return /\s/.test(plain) ? `"${plain}"` : plain;
}

/** Scrolls the conversation to a hit's row, whether it is final or pending. */
export function goToRow(
  actions: ChatActions,
  row: AnyHit['row'],
  keepsReturnPosition = false,
): void {
  if ('seq' in row) actions.goTo(row, keepsReturnPosition);
  else actions.goToMessage(row.id, keepsReturnPosition);
}

export function useSearch() {
  const actions = useActions();
  const [query, setQuery] = useState('');
  const { findOlder, hits, result } = useHits(query, PAGE_SIZE);
  /** The current hit. */
  const [shown, setShown] = useState<MessageId | null>(null);
  const hasJumped = useRef(false);
  /** The user asked for the first hit before the results arrived. */
  const [isJumpQueued, setJumpQueued] = useState(false);
  const at = hits.findIndex(({ row }) => row.id === shown);

  useEffect(() => actions.highlightMatches(query), [actions, query]);

  const show = useCallback(
    ({ row }: AnyHit): void => {
      setShown(row.id);
      goToRow(actions, row, hasJumped.current);
      hasJumped.current = true;
    },
    [actions],
  );

  const hasResult = result !== null && result.query === query;
  const [first] = hits;
  useEffect(() => {
    if (!isJumpQueued || !hasResult) return;
    setJumpQueued(false);
    if (first !== undefined) show(first);
  }, [first, isJumpQueued, hasResult, show]);

  return {
    query,
    result,
    hits,
    /** Index of the current hit; -1 if there is none. */
    at,
    setQuery,
    show,
    findOlder,
    /** Shows the next older hit if `by` is 1, or the next newer one if it is -1. */
    step: (by: 1 | -1): void => {
      if (!hasResult) {
        setJumpQueued(query.trim() !== '');
        return;
      }
      const next = hits[Math.max(0, at + by)];
      if (next !== undefined) show(next);
      if (at + by > hits.length - PREFETCH_DISTANCE) findOlder();
    },
    /** Searches and jumps to the first hit. */
    searchAndJump: (wanted: string): void => {
      setQuery(wanted);
      setJumpQueued(true);
    },
    /** Whether the search has jumped anywhere, so that there is a position to return to. */
    hasJumped: (): boolean => hasJumped.current,
  };
}

/** The hits for a query, including newly arrived messages, and a way to load older ones, `limit` at a time. */
export function useHits(query: string, limit: number) {
  const { findOlder, result } = useIndexedHits(query, limit);
  const [more, setMore] = useState({ query, count: 0 });
  const count = more.query === result?.query ? more.count + limit : limit;
  const { hits, isTruncated } = useMergedHits(result, count);
  if (!isTruncated || result === null) return { findOlder, hits, result };
  const findMore = (): void => setMore({ query: result.query, count });
  return { findOlder: findMore, hits, result: { ...result, hasOlder: true } };
}

export type Search = ReturnType<typeof useSearch>;

/** Prepends matches among the messages that arrived after the search. If there are more than `limit`, the hits end there. */
function useMergedHits(result: SearchOutcome | null, limit: number) {
  const conversation = useChat((state) => state.conversation);
  const status = useChat((state) => state.status);
  const blocks = useChat(useShallow(selectBlocks));
  const referencedRows = useChat((state) => state.referencedRows);
  const { ensureMessageLoaded } = useActions();
  const isSearching = result !== null;
  useEffect(() => {
    for (const id of isSearching ? idsWithPendingEdits(conversation) : [])
      if (messageById({ conversation, referencedRows, thread: null }, id) === undefined)
        ensureMessageLoaded(id);
  }, [conversation, ensureMessageLoaded, isSearching, referencedRows]);
  return useMemo((): { readonly hits: readonly AnyHit[]; readonly isTruncated: boolean } => {
    if (result === null) return { hits: [], isTruncated: false };
    const edited = new Set(idsWithPendingEdits(conversation));
    const indexed = result.hits.filter(({ row }) => !edited.has(row.id));
    const indexedIds = new Set(indexed.map(({ row }) => row.id));
    const state = { blocks, conversation, referencedRows, status };
    const found = findNewHits(state, result.query, result.searched, limit + 1);
    if (found.length > limit) return { hits: found.slice(0, limit), isTruncated: true };
    const hits = [...found.filter(({ row }) => !indexedIds.has(row.id)), ...indexed];
    // oxlint-disable-next-line react/purity -- an expiry changes the conversation, which runs this again
    const current = hits.filter(({ row }) => (row.expiresAt ?? Infinity) > Date.now());
    return {
      hits: current.filter((hit) => !isGoneSince(conversation, hit, blocks)),
      isTruncated: false,
    };
  }, [blocks, conversation, limit, referencedRows, result, status]);
}

/** Loads a query's hits page by page, newest first. Previous results stay until new ones arrive. */
function useIndexedHits(query: string, limit: number) {
  const { search } = useActions();
  const rowGeneration = useChat((state) => state.conversation.rowGeneration);
  const seq = useChat((state) => state.conversation.seq);
  const last = useRef(seq);
  last.current = seq;
  const [result, setResult] = useState<SearchOutcome | null>(null);
  const [round, setRound] = useState(0);
  const lastRequestedCursor = useRef<SearchHit | null>(null);

  useEffect(() => {
    if (query.trim() === '') {
      setResult(null);
      return undefined;
    }
    let isWanted = true;
    const upTo = last.current;
    void search({ query, before: null, limit }).then((found) => {
      if (!isWanted) return;
      const searched = found.isComplete ? upTo : 0;
      const hasOlder = found.hits.length === limit;
      const newest = { ...found, query, hasOlder, rowGeneration, searched };
      setResult((before) => keepOlderHits(newest, before));
    });
    return () => {
      isWanted = false;
    };
  }, [limit, rowGeneration, round, search, query]);

  const isOutdated = result !== null && result.searched !== seq;
  // A throttle, not a debounce: the timer starts with each result, and further messages don't reset it.
  useEffect(() => {
    if (!isOutdated) return undefined;
    const timer = setTimeout(() => setRound((n) => n + 1), REFRESH_DELAY_MS);
    return () => clearTimeout(timer);
  }, [isOutdated, result]);

  function findOlder(): void {
    const last = result?.hits.at(-1);
    if (result?.hasOlder !== true || last === undefined || lastRequestedCursor.current === last)
      return;
    lastRequestedCursor.current = last;
    const before = last.row.rowIndex;
    void search({ query: result.query, before, limit }).then(({ hits }) => {
      setResult((current) => {
        // The query may have changed meanwhile.
        if (current === null || current.hits.at(-1) !== last) return current;
        const hasOlder = hits.length === limit;
        return { ...current, hits: [...current.hits, ...hits], hasOlder };
      });
    });
  }

  return { result, findOlder };
}

/** Keeps the older hits of the previous result when a search is repeated, unless that could leave a gap. */
function keepOlderHits(newest: SearchOutcome, before: SearchOutcome | null): SearchOutcome {
  const isSame = newest.query === before?.query && newest.rowGeneration === before.rowGeneration;
  if (!isSame || !newest.hasOlder) return newest;
  const end = newest.hits.at(-1)?.row.rowIndex ?? 0;
  const older = before.hits.filter(({ row }) => row.rowIndex < end);
  if (older.length === 0 || older.length === before.hits.length) return newest;
  return { ...newest, hits: [...newest.hits, ...older], hasOlder: before.hasOlder };
}
