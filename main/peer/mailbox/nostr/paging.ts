/** Fetches all stored events of a filter. Relays answer with the newest ones, up to a limit that they don't state. */
import type { NostrEvent, NostrFilter } from './event.ts';
import type { RelaySession } from './relay-session.ts';

const PAGE_EVENTS = 500;
/** No relay's limit is this low, so a shorter page is the last. */
const FULL_PAGE_MIN = 10;

/** False if the session ended first. The read budget stops a relay that invents pages without end. */
export async function fetchPages(
  session: RelaySession,
  filter: NostrFilter & { readonly since: number },
  receive: (event: NostrEvent) => void,
): Promise<boolean> {
  let until = Number.POSITIVE_INFINITY;
  while (until >= filter.since) {
    const page = { count: 0, oldest: until };
    const bounds = { limit: PAGE_EVENTS, ...(Number.isFinite(until) && { until }) };
    const isComplete = await session.query({ ...filter, ...bounds }, (event) => {
      if (event.created_at <= (bounds.until ?? event.created_at)) page.count++;
      page.oldest = Math.min(page.oldest, event.created_at);
      receive(event);
    });
    if (!isComplete) return false;
    if (page.count < FULL_PAGE_MIN) break;
    // Pages overlap by a second, because the limit may cut one in two. Nostr can't page within a second.
    until = page.oldest < until ? page.oldest : until - 1;
  }
  return true;
}
