/** Packs author keys and tags into Nostr filters, and filters into REQ messages, within the limits of common relays. */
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
/** Backlogs that start within this span share a filter. */
const MERGE_S = 3_600;

/** One key's stored events, from `since` on, in seconds. */
export interface BacklogQuery {
  readonly field: KeyField;
  readonly key: string;
  readonly since: number;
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

/** One query for as many of the backlogs as fit, and those that it covers. No key is in two of its filters. */
export function nextQueryOf<Item extends BacklogQuery>(
  backlogs: readonly Item[],
): { readonly filters: BacklogFilter[]; readonly covered: Set<Item> } {
  const field = backlogs[0]?.field ?? 'authors';
  const groups: { readonly since: number; readonly keys: string[] }[] = [];
  const keys = new Set<string>();
  const candidates = backlogs.filter((backlog) => backlog.field === field);
  for (const { key, since } of candidates.toSorted((a, b) => a.since - b.since)) {
    if (keys.size === KEYS_PER_REQUEST[field]) break;
    if (keys.has(key)) continue;
    const last = groups.at(-1);
    const hasRoom = last !== undefined && last.keys.length < KEYS_PER_FILTER[field];
    if (hasRoom && since - last.since <= MERGE_S) last.keys.push(key);
    else if (groups.length < FILTERS_PER_REQUEST) groups.push({ since, keys: [key] });
    else break;
    keys.add(key);
  }
  return {
    filters: groups.map((group) => ({ kinds: KINDS, [field]: group.keys, since: group.since })),
    covered: new Set(candidates.filter(({ key }) => keys.has(key))),
  };
}

/** Parts of `size` keys, or larger ones if there would be more than `partsMax`. */
function split(keys: readonly string[], size: number, partsMax: number): string[][] {
  const step = Math.max(size, Math.ceil(keys.length / partsMax));
  return Array.from({ length: Math.ceil(keys.length / step) }, (_, index) =>
    keys.slice(index * step, (index + 1) * step),
  );
}
