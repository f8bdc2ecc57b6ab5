/** Packs author keys and tags into Nostr filters, and filters into REQ messages, within the limits of common relays. */
import type { TimeRange } from '../../../../shared/util/time-ranges.ts';
import { EPHEMERAL_KIND, type NostrFilter, STORED_KIND } from './event.ts';
import type { KeyField } from './subscriber.ts';

const KINDS = [STORED_KIND, EPHEMERAL_KIND];
/** The relay software nostream accepts no more filters in one request. */
const FILTERS_PER_REQUEST = 10;
/** 500 keys are 34 kB of JSON. khatru's SQL stores allow 10 tag values in a filter. */
const KEYS_PER_FILTER: Readonly<Record<KeyField, number>> = { authors: 500, '#t': 10 };
const KEYS_PER_REQUEST: Readonly<Record<KeyField, number>> = { authors: 500, '#t': 100 };
/** Maximum number of open subscriptions for each key field. With more keys, each filter gets larger. */
const LIVE_REQUESTS_MAX = 6;

/** One key's stored events within a range. */
export interface BacklogQuery {
  readonly field: KeyField;
  readonly key: string;
  readonly range: TimeRange;
  /** The key has no older unread range. The others mostly lie between known events, and are empty. */
  readonly isOldest: boolean;
}

export type BacklogFilter = NostrFilter & { readonly since: number };

/** The filters of each live subscription. They have no `since`: it would hide the events of an author whose clock is behind. */
export function liveRequestsOf(field: KeyField, keys: readonly string[]): NostrFilter[][] {
  return split(keys, KEYS_PER_REQUEST[field], LIVE_REQUESTS_MAX).map((requestKeys) =>
    split(requestKeys, KEYS_PER_FILTER[field], FILTERS_PER_REQUEST).map((filterKeys) => ({
      kinds: KINDS,
      [field]: filterKeys,
      limit: 0,
    })),
  );
}

/** One query for as many of the backlogs as fit, the newest first, and those that it covers. Keys share a filter if their ranges are equal. */
export function nextQueryOf<Item extends BacklogQuery>(
  backlogs: readonly Item[],
): { readonly filters: BacklogFilter[]; readonly covered: Set<Item> } {
  const field = backlogs[0]?.field ?? 'authors';
  const groups: { readonly range: TimeRange; readonly keys: Set<string> }[] = [];
  const covered = new Set<Item>();
  const candidates = backlogs.filter((backlog) => backlog.field === field).sort(compareUrgency);
  for (const backlog of candidates) {
    if (covered.size === KEYS_PER_REQUEST[field]) break;
    const { key, range } = backlog;
    const last = groups.at(-1);
    const hasRoom = last !== undefined && last.keys.size < KEYS_PER_FILTER[field];
    if (hasRoom && last.range.join() === range.join()) last.keys.add(key);
    else if (groups.length < FILTERS_PER_REQUEST) groups.push({ range, keys: new Set([key]) });
    else break;
    covered.add(backlog);
  }
  const filters = groups.map(({ keys, range: [since, until] }) => ({
    kinds: KINDS,
    [field]: [...keys],
    since,
    ...(until < Infinity && { until }),
  }));
  return { filters, covered };
}

/** The oldest ranges go last: a query with one of them may outlast the connection, and its other ranges would stay unread. */
function compareUrgency(a: BacklogQuery, b: BacklogQuery): number {
  if (a.isOldest !== b.isOldest) return a.isOldest ? 1 : -1;
  return a.range[1] === b.range[1] ? b.range[0] - a.range[0] : b.range[1] - a.range[1];
}

/** Parts of `size` keys, or larger ones if there would be more than `partsMax`. */
function split(keys: readonly string[], size: number, partsMax: number): string[][] {
  const step = Math.max(size, Math.ceil(keys.length / partsMax));
  return Array.from({ length: Math.ceil(keys.length / step) }, (_, index) =>
    keys.slice(index * step, (index + 1) * step),
  );
}
