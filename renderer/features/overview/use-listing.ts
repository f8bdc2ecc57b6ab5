/** Loads a list of messages across groups, and loads it again whenever the main process reports it outdated. */
import { useEffect, useState } from 'react';
import type { MessageListing } from '../../../shared/ipc/overview.ts';
import { useChat } from '../../store/store-context.tsx';

/** Page size, in messages. */
const PAGE = 50;

/** Delay before asking again while a group is being indexed. */
const AGAIN_MS = 1_000;

/** `ask` must be memoised; a new function restarts at the first page. The previous listing stays until the next arrives. */
export function useListing(ask: (limit: number) => Promise<MessageListing>, max: number) {
  const version = useChat(({ app }) => app.listingVersion);
  const groupCount = useChat(({ app }) => app.groups.length);
  const [wanted, setWanted] = useState({ ask, limit: PAGE });
  const [answer, setAnswer] = useState<{
    readonly ask: unknown;
    readonly listing: MessageListing;
  } | null>(null);
  const [round, setRound] = useState(0);
  const limit = wanted.ask === ask ? wanted.limit : PAGE;

  useEffect(() => {
    let isWanted = true;
    let timer: number | undefined;
    void ask(limit).then((listing) => {
      if (!isWanted) return;
      setAnswer({ ask, listing });
      if (!listing.isComplete) timer = window.setTimeout(() => setRound(round + 1), AGAIN_MS);
    });
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [ask, groupCount, limit, round, version]);

  const canShowMore = answer?.listing.hasMore === true && limit < max;
  return {
    listing: answer?.listing ?? null,
    /** False while `listing` is still the result of an earlier `ask`. */
    isCurrent: answer?.ask === ask,
    showMore: canShowMore ? () => setWanted({ ask, limit: Math.min(max, limit + PAGE) }) : null,
  };
}
