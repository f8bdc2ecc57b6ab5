/** Packs author keys and tags into Nostr filters, and filters into REQ messages, within the limits of common relays. */
import type { TimeRange } from '../../../../shared/util/time-ranges.ts';
import { EPHEMERAL_KIND, type NostrFilter, STORED_KIND } from './event.ts';
import { KEY_FIELDS, type KeyField } from './subscriber.ts';

/** Ephemeral events are found by their tag alone. */
const KINDS: Readonly<Record<KeyField, readonly number[]>> = {
  authors: [STORED_KIND],
  '#t': [STORED_KIND, EPHEMERAL_KIND],
};
/** The relay software nostream accepts no more filters in one request. */
const FILTERS_PER_REQUEST = 10;
/** 500 keys are 34 kB of JSON. khatru's SQL stores allow 10 tag values in a filter. */
const KEYS_PER_FILTER: Readonly<Record<KeyField, number>> = { authors: 500, '#t': 10 };
const KEYS_PER_REQUEST: Readonly<Record<KeyField, number>> = { authors: 500, '#t': 100 };
/** Maximum number of open subscriptions for each key field. With more keys, each filter gets larger. */
const LIVE_REQUESTS_MAX = 6;
/** Keys that would fit into fewer subscriptions may be spread over this many, so that adding a key does not send all others again. */
const LIVE_REQUESTS_SPREAD = 5;

/** One key's stored events within a range. */
export interface BacklogQuery {
  readonly field: KeyField;
  readonly key: string;
  readonly range: TimeRange;
  /** The key has no older unread range. The others mostly lie between known events, and are empty. */
  readonly isOldest: boolean;
}

export type BacklogFilter = NostrFilter & { readonly since: number };

/** An author's key or a tag, after its field. */
type LiveKey = `${KeyField} ${string}`;

export interface LiveRequest {
  readonly keys: readonly LiveKey[];
  readonly filters: readonly NostrFilter[];
}

/**
 * Which open subscriptions stay, and the requests that replace the others and add the new keys. When there would be too many, the smallest
 * are merged, as in a size-tiered compaction.
 */
export function liveUpdateOf<Open extends LiveRequest>(
  open: readonly Open[],
  wanted: ReadonlySet<LiveKey>,
): { readonly kept: readonly Open[]; readonly requests: readonly LiveRequest[] } {
  const kept = open
    .filter(({ keys }) => keys.every((key) => wanted.has(key)))
    .sort((a, b) => b.keys.length - a.keys.length);
  // In the order of the replaced subscriptions, so that each can be closed early.
  const ordered = [...new Set([...keysOf(open), ...wanted])].filter((key) => wanted.has(key));
  const countMax = Math.max(LIVE_REQUESTS_SPREAD, liveRequestsOf(ordered).length);
  for (let isMerging = false; ; isMerging = true) {
    const covered = new Set(keysOf(kept));
    const due = ordered.filter((key) => !covered.has(key));
    const requests = liveRequestsOf(due);
    const isSmall = isMerging && (kept.at(-1)?.keys.length ?? Infinity) <= due.length;
    if (kept.length + requests.length <= countMax && !isSmall) return { kept, requests };
    kept.pop();
  }
}

export function keysOf(requests: readonly LiveRequest[]): readonly LiveKey[] {
  return requests.flatMap(({ keys }) => keys);
}

/** Authors and tags share a request if they fit. The filters have no `since`: it would hide the events of an author whose clock is behind. */
function liveRequestsOf(all: readonly LiveKey[]): readonly LiveRequest[] {
  const requests = KEY_FIELDS.flatMap((field) => {
    const ofField = all.filter((key) => key.startsWith(field));
    return split(ofField, KEYS_PER_REQUEST[field], LIVE_REQUESTS_MAX).map((keys) => ({
      keys,
      filters: split(keys, KEYS_PER_FILTER[field], FILTERS_PER_REQUEST).map((part) => ({
        kinds: KINDS[field],
        [field]: part.map((key) => key.slice(field.length + 1)),
        limit: 0,
      })),
    }));
  });
  const filters = requests.flatMap((request) => request.filters);
  const isShared =
    requests.length === 2 &&
    filters.length <= FILTERS_PER_REQUEST &&
    all.length <= KEYS_PER_REQUEST.authors;
  return isShared ? [{ keys: all, filters }] : requests;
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
    kinds: KINDS[field],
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
function split<Key>(keys: readonly Key[], size: number, partsMax: number): Key[][] {
  const step = Math.max(size, Math.ceil(keys.length / partsMax));
  return Array.from({ length: Math.ceil(keys.length / step) }, (_, index) =>
    keys.slice(index * step, (index + 1) * step),
  );
}
