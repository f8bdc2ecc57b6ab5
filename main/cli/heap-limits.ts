/**
 * Tunes V8's garbage collector for a small footprint. To save CPU time, V8 lets the young generation grow to 128 MB
 * under load, and the old one by half or more between collections; a peer that runs for months on a small server should
 * stay small instead.
 *
 * The process sets the flags itself, because it has many launchers: npm scripts, services, the app's lab and
 * third-party programs. V8 rereads these flags at every decision, so they take effect at run time.
 */
import { PerformanceObserver } from 'node:perf_hooks';
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import type { FileState } from '../../shared/status/peer.ts';

/**
 * Maximum size of the young generation. A limit of a quarter of this costs 10 % more CPU time per message; a higher limit
 * saves little time and costs 10 to 40 MB.
 */
const YOUNG_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Growth of the old generation that triggers a major collection. A value of 30 would save 2 MB, and cost 4 % more CPU time
 * per message.
 */
const OLD_GROWTH_PERCENT = 100;

/**
 * The old generation's growth during a download. Each socket read allocates memory that counts towards it, so a small
 * heap would be collected a hundred times per 600 MB, which takes longer than the transfer.
 */
const FILE_GROWTH_PERCENT = 800;

/** Applies the limits to this process. */
export function limitHeap(): void {
  setHeapGrowth(OLD_GROWTH_PERCENT);
  // One thread scavenges a small young generation faster than several that must synchronise: 5 % less CPU time per
  // message, and 20 % shorter pauses.
  setFlagsFromString('--no-parallel-scavenge');
  const observer = new PerformanceObserver(() => {
    const young = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space');
    if (young === undefined || young.space_size < YOUNG_BYTES_MAX) return;
    setFlagsFromString('--semi-space-growth-factor=1');
    observer.disconnect();
  });
  observer.observe({ entryTypes: ['gc'] });
}

/** Digests of the downloads in progress. */
const downloads = new Set<string>();

/** Relaxes the heap limit while any download from a peer is in progress. */
export function adjustHeapForDownload({ digest, isWanted, mail, sources }: FileState): void {
  const before = downloads.size;
  if (isWanted && sources > 0 && mail?.kind !== 'downloading') downloads.add(digest);
  else downloads.delete(digest);
  if (downloads.size === before) return;
  setHeapGrowth(downloads.size > 0 ? FILE_GROWTH_PERCENT : OLD_GROWTH_PERCENT);
}

function setHeapGrowth(percent: number): void {
  setFlagsFromString(`--heap-growing-percent=${percent}`);
}
