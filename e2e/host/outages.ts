/** Connections and disks that stand still. What they hold back goes on, in order, once the outage is over. */

/** Hosts reach each other only within one side. A host that is not listed is on side 0. */
let sides: ReadonlyMap<string, number> = new Map();
let stalledFolders: readonly string[] = [];
let held: { readonly isFree: () => boolean; readonly action: () => void }[] = [];

/** Replaces the current outages. A stalled disk has everything in that folder. */
export function setOutages(next: typeof sides, folders: readonly string[]): void {
  [sides, stalledFolders] = [next, folders];
  releaseHeld();
}

/** Call when an outage may have ended. */
export function releaseHeld(): void {
  for (const { action, isFree } of held.splice(0)) unlessHeld(isFree, action);
}

export function resetOutages(): void {
  [sides, stalledFolders, held] = [new Map(), [], []];
}

export function reaches(from: string, to: string): boolean {
  return (sides.get(from) ?? 0) === (sides.get(to) ?? 0);
}

export function whenDiskRuns(folder: string, action: () => void): void {
  unlessHeld(() => !stalledFolders.some((stalled) => folder.startsWith(stalled)), action);
}

export function unlessHeld(isFree: () => boolean, action: () => void): void {
  if (isFree()) action();
  else held.push({ action, isFree });
}
