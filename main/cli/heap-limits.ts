/**
 * Keeps the process small. By default the young generation of the heap grows to 128 MB under load, and
 * the old one by half and more before it is looked through, because that saves processor time; a peer
 * that runs for months on somebody's small server should rather stay small.
 *
 * The process sets the flags itself, because many programs start it: npm scripts, services, the app's lab, and other
 * people's programs. V8 reads these flags anew at every decision, so they work in a running process.
 */
import { PerformanceObserver } from 'node:perf_hooks';
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import type { FileState } from '../../shared/model.ts';

/**
 * Size from which the young generation grows no more, bytes. With a quarter of it, messages cost a tenth more processor
 * time; with more they cost little less, for 10 to 40 MB.
 */
const YOUNG_BYTES_MAX = 16 * 1024 * 1024;

/**
 * The old generation is looked through whenever it has grown by this much, percent. With 30, messages cost 4 % more
 * processor time, and a peer is 2 MB smaller.
 */
const OLD_GROWTH_PERCENT = 100;

/**
 * The same while a file comes. Each read of a link takes memory that counts as old, so a small heap was looked through a
 * hundred times for 600 MB, and that took more time than the file.
 */
const FILE_GROWTH_PERCENT = 800;

/** From now on the heap of this process grows no further than it has to. */
export function boundHeap(): void {
  growBy(OLD_GROWTH_PERCENT);
  // A small young generation is cleaned sooner by one thread than by several, which have to agree: messages cost 5 %
  // less processor time, and the pauses are a fifth shorter.
  setFlagsFromString('--no-parallel-scavenge');
  const observer = new PerformanceObserver(() => {
    const young = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space');
    if (young === undefined || young.space_size < YOUNG_BYTES_MAX) return;
    setFlagsFromString('--semi-space-growth-factor=1');
    observer.disconnect();
  });
  observer.observe({ entryTypes: ['gc'] });
}

/** Files that come now, by their digests. */
const coming = new Set<string>();

/** Gives the heap more room for as long as a file comes. */
export function noteFile({ digest, isWanted, sources }: FileState): void {
  const before = coming.size;
  if (isWanted && sources > 0) coming.add(digest);
  else coming.delete(digest);
  if (coming.size === before) return;
  growBy(coming.size > 0 ? FILE_GROWTH_PERCENT : OLD_GROWTH_PERCENT);
}

function growBy(percent: number): void {
  setFlagsFromString(`--heap-growing-percent=${percent}`);
}
