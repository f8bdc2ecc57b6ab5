/** Loads a list of messages across groups, and loads it again whenever the main process reports it outdated. */
import { useEffect, useState } from 'react';
import type { MessageListing } from '../../../shared/ipc/overview.ts';
import { useChat } from '../../store/store-context.tsx';

/** Page size, in messages. */
const PAGE_SIZE = 50;

/** Delay before asking again while a group is being indexed. */
const RETRY_MS = 1_000;

/** `load` must be memoised; a new function restarts at the first page. The previous listing stays until the next arrives. */
export function useListing(load: (limit: number) => Promise<MessageListing>, max: number) {
  const version = useChat(({ app }) => app.listingVersion);
  const groupCount = useChat(({ app }) => app.groups.length);
  const [wanted, setWanted] = useState({ load, limit: PAGE_SIZE });
  const [answer, setAnswer] = useState<{
    readonly load: unknown;
    readonly listing: MessageListing;
  } | null>(null);
  const [round, setRound] = useState(0);
  const limit = wanted.load === load ? wanted.limit : PAGE_SIZE;

  useEffect(() => {
    let isWanted = true;
    let timer: number | undefined;
    void load(limit).then((listing) => {
      if (!isWanted) return;
      setAnswer({ load, listing });
      if (!listing.isComplete) timer = window.setTimeout(() => setRound(round + 1), RETRY_MS);
    });
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [load, groupCount, limit, round, version]);

  const canShowMore = answer?.listing.hasMore === true && limit < max;
  return {
    listing: answer?.listing ?? null,
    /** False while `listing` is still the result of an earlier `load`. */
    isCurrent: answer?.load === load,
    showMore: canShowMore
      ? () => setWanted({ load, limit: Math.min(max, limit + PAGE_SIZE) })
      : null,
  };
}
