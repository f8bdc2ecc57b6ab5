/**
 * Fetches all stored events of some filters. Relays answer with the newest ones, up to a limit that they don't state, and that
 * may apply per filter or per REQ. So a filter with few events, or none, is complete only if the whole page is short.
 */
import type { NostrEvent, NostrFilter } from './event.ts';
import type { BacklogFilter } from './filters.ts';
import type { RelaySession } from './relay-session.ts';

const PAGE_EVENTS = 500;
/** No relay's limit is this low, so a shorter page is the last. */
const FULL_PAGE_MIN = 10;

/** Fetches all pages; false if the session ended before the last. If a relay sends pages without end, the read budget stops it. */
export async function fetchPages(
  session: RelaySession,
  filters: readonly BacklogFilter[],
  receive: (event: NostrEvent) => void,
): Promise<boolean> {
  const due = [filters];
  for (let page = due.pop(); page !== undefined; page = due.pop()) {
    const open = page.filter(({ since, until = since }) => until >= since);
    if (open.length === 0) continue;
    const oldest = new Map<BacklogFilter, number>();
    let count = 0;
    const limited = open.map((filter) => ({ ...filter, limit: PAGE_EVENTS }));
    const isComplete = await session.query(limited, (event) => {
      receive(event);
      const [filter, other] = open.filter((candidate) => matches(candidate, event));
      if (filter === undefined) return;
      count++;
      // An event that matches two filters doesn't show how far back either filter has been paged.
      if (other === undefined)
        oldest.set(filter, Math.min(oldest.get(filter) ?? Infinity, event.created_at));
    });
    if (!isComplete) return false;
    if (count >= FULL_PAGE_MIN) due.push(...pagesAfter(open, oldest));
  }
  return true;
}

/** The filters for the next pages. Pages overlap by a second, because the limit may have cut off some events of a page's oldest second. */
function pagesAfter(
  filters: readonly BacklogFilter[],
  oldest: ReadonlyMap<BacklogFilter, number>,
): BacklogFilter[][] {
  const next = filters.map((filter) => {
    const until = oldest.get(filter);
    return until === undefined || until === filter.until ? filter : { ...filter, until };
  });
  if (next.some((filter, index) => filter !== filters[index])) return [next];
  // No filter has advanced: the overlapping seconds alone fill the page. Query the filters in two halves.
  const half = Math.floor(next.length / 2);
  if (half > 0) return [next.slice(0, half), next.slice(half)];
  // Nostr can't page within a second.
  return [next.map((filter) => ({ ...filter, until: (filter.until ?? 0) - 1 }))];
}

function matches(
  { '#t': tags, authors, until = Infinity }: NostrFilter,
  event: NostrEvent,
): boolean {
  const hasKey =
    authors?.includes(event.pubkey) ??
    event.tags.some(([name, value = '']) => name === 't' && tags?.includes(value) === true);
  return hasKey && event.created_at <= until;
}
