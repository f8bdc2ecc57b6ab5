/**
 * Fetches all stored events of some filters, in pages. Relays answer with the newest ones, up to a limit that they don't state, and that
 * may apply per filter or per REQ. So a filter with few events, or none, is complete only if the whole page is short.
 */
import type { TimeRange } from '../../../../shared/util/time-ranges.ts';
import { monotonicNow } from '../../../util/clock.ts';
import type { NostrEvent, NostrFilter } from './event.ts';
import type { BacklogFilter } from './filters.ts';

/** A page's limit for each filter. It starts small, since all other replies queue behind a page, and grows while pages are quick. */
const PAGE_EVENTS = { first: 16, most: 500, growth: 4 };
const QUICK_PAGE_MS = 2_000;
/** No relay's limit is this low, so a shorter page is the last. */
const FULL_PAGE_MIN = 10;

export interface PageSource {
  /** See `RelaySession.query`. */
  readonly query: (
    filters: readonly NostrFilter[],
    receive: (event: NostrEvent) => void,
  ) => Promise<boolean>;
  /** All events of this filter's keys within the range have been received. */
  readonly onRead: (filter: BacklogFilter, range: TimeRange) => void;
}

/** What a page has brought for one filter. */
interface Yield {
  readonly filter: BacklogFilter;
  count: number;
  oldest: number;
}

/** Fetches all pages; false if the session ended before the last. If a relay sends pages without end, the read budget stops it. */
export async function fetchPages(
  { onRead, query }: PageSource,
  filters: readonly BacklogFilter[],
): Promise<boolean> {
  const due = [filters];
  let limit = PAGE_EVENTS.first;
  for (let page = due.pop(); page !== undefined; page = due.pop()) {
    const open = page.filter(({ since, until = since }) => until >= since);
    if (open.length === 0) continue;
    const yields = open.map((filter): Yield => ({ filter, count: 0, oldest: Infinity }));
    const served: Yield[] = [];
    const askedAt = monotonicNow();
    const limited = open.map((filter) => Object.assign({ limit }, filter));
    const isComplete = await query(limited, (event) => {
      const [first, other] = yields.filter(({ filter }) => matches(filter, event));
      if (first === undefined) return;
      served.push(first);
      // An event that matches two filters doesn't show how far back either filter has been paged.
      if (other !== undefined) return;
      first.count++;
      first.oldest = Math.min(first.oldest, event.created_at);
    });
    if (!isComplete) return false;
    if (served.length < FULL_PAGE_MIN) {
      for (const filter of open) onRead(filter, [filter.since, filter.until ?? Infinity]);
      continue;
    }
    for (const { filter, oldest } of yields)
      if (oldest < Infinity) onRead(filter, [oldest + 1, filter.until ?? Infinity]);
    const pages = pagesAfter(yields, served.at(-1), limit === PAGE_EVENTS.most);
    if (pages === null) limit = PAGE_EVENTS.most;
    else if (monotonicNow() - askedAt < QUICK_PAGE_MS)
      limit = Math.min(limit * PAGE_EVENTS.growth, PAGE_EVENTS.most);
    due.push(...(pages ?? [open]));
  }
  return true;
}

/**
 * The filters for the next pages, of which the last goes first; null if only a higher limit helps. Where the limit may have cut off some
 * events of a filter's oldest second, its pages overlap by that second.
 */
function pagesAfter(
  yields: readonly Yield[],
  lastServed: Yield | undefined,
  isLimitHighest: boolean,
): BacklogFilter[][] | null {
  const pageOldest = Math.min(...yields.map(({ oldest }) => oldest));
  const isBusy = ({ count }: Yield): boolean => count >= FULL_PAGE_MIN;
  const rest = (one: Yield): BacklogFilter => {
    const mayBeCut = isBusy(one) || one === lastServed || one.oldest === pageOldest;
    const until = mayBeCut ? one.oldest : one.oldest - 1;
    return one.count === 0 || until === one.filter.until ? one.filter : { ...one.filter, until };
  };
  // The quiet filters have probably ended, which only a short page can show.
  if (yields.some((one) => rest(one) !== one.filter))
    return [yields.filter(isBusy).map(rest), yields.filter((one) => !isBusy(one)).map(rest)];
  // No filter has advanced: the overlapping seconds alone fill the page. Query the filters in two halves.
  const filters = yields.map(({ filter }) => filter);
  const half = Math.floor(filters.length / 2);
  if (half > 0) return [filters.slice(0, half), filters.slice(half)];
  // Nostr can't page within a second.
  return isLimitHighest ? [filters.map((one) => ({ ...one, until: (one.until ?? 0) - 1 }))] : null;
}

function matches(
  { '#t': tags, authors, since, until = Infinity }: BacklogFilter,
  event: NostrEvent,
): boolean {
  const hasKey =
    authors?.includes(event.pubkey) ??
    event.tags.some(([name, value = '']) => name === 't' && tags?.includes(value) === true);
  return hasKey && event.created_at >= since && event.created_at <= until;
}
