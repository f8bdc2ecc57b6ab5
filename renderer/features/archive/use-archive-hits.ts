/** A search's hits in the group's archives. It is loaded at startup, so it must not import the archive parsers. */
import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId } from '../../../shared/model.ts';
import {
  ARCHIVE_HITS_MAX,
  type ArchivePlace,
  type ArchiveSearchResult,
  type UnsearchedArchives,
} from '../../../shared/view/archive-hits.ts';
import type { DialogState } from '../../store/chat-state.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

const PAGE_SIZE = 50;

/** Delay before a search is repeated whose result may be stale. */
const REFRESH_DELAY_MS = 1_000;

export interface ArchiveHitsState {
  /** Null if there is nothing to say: no hit, and every archive was searched. */
  readonly result: ArchiveSearchResult | null;
  /** The query that `result` answers. */
  readonly query: string;
  readonly hasOlder: boolean;
  readonly findOlder: (() => void) | null;
}

export function useArchiveHits(query: string): ArchiveHitsState {
  const { searchArchives } = useActions();
  // A deletion or a hiding changes one of these.
  const seq = useChat(({ conversation }) => conversation.seq);
  const pending = useChat(({ conversation }) => conversation.foldedPending);
  const [wanted, setWanted] = useState({ query, limit: PAGE_SIZE });
  const limit = wanted.query === query ? wanted.limit : PAGE_SIZE;
  const [answer, setAnswer] = useState<{
    query: string;
    limit: number;
    found: ArchiveSearchResult;
  }>();
  useEffect(() => {
    let isWanted = true;
    let timer: number | undefined;
    const search = async (): Promise<void> => {
      const found = await searchArchives({ query, limit });
      if (!isWanted) return;
      setAnswer({ query, limit, found });
      if (!found.isComplete || found.unsearched.missing > 0)
        timer = window.setTimeout(() => void search(), REFRESH_DELAY_MS);
    };
    if (query.trim() === '') setAnswer(undefined);
    else void search();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [limit, pending, query, searchArchives, seq]);
  if (answer === undefined) return { result: null, query, hasOlder: false, findOlder: null };
  const { found } = answer;
  const isSilent =
    found.hits.length === 0 &&
    found.isComplete &&
    describeUnsearched(found.unsearched).length === 0;
  const hasOlder = found.hits.length === answer.limit;
  const findOlder = (): void => setWanted({ query, limit: limit + PAGE_SIZE });
  return {
    result: isSilent ? null : found,
    query: answer.query,
    hasOlder,
    findOlder: hasOlder && limit < ARCHIVE_HITS_MAX ? findOlder : null,
  };
}

export function describeUnsearched(unsearched: UnsearchedArchives): readonly string[] {
  return (['missing', 'pending', 'refused'] as const).flatMap((cause) =>
    unsearched[cause] > 0 ? t.archive.unsearched[cause](unsearched[cause]) : [],
  );
}

export function archiveDialogAt(
  messageId: MessageId,
  { position }: ArchivePlace,
  query: string,
): DialogState {
  return { kind: 'archive', messageId, hit: { position, query } };
}
