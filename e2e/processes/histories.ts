/** Extends the lab's history checker with queries for what the test's processes have persisted. */
import { HistoryChecker } from '../../main/lab/checker.ts';
import type { FinalEvent, JsonEvent, PeerProcess } from './peer-process.ts';

/** The group's canonical history, against which all reports are checked. */
export class ProcessHistoryChecker extends HistoryChecker {
  /** Fills a gap with the entries that a peer has persisted. */
  async fillGap(peer: PeerProcess): Promise<readonly string[]> {
    const faults: string[] = [];
    for (let { gap } = this; gap !== null; { gap } = this) {
      const limit = Math.min(500, gap.to - gap.from + 1);
      const found = this.learn(await page(peer, gap.from, limit));
      faults.push(...found.map((what) => `process ${peer.pid} has stored: ${what}`));
    }
    return faults;
  }

  /**
   * Checks G4 and G8 after convergence: every accepted message is final, and each of these peers has persisted the
   * whole history, without deleted content.
   */
  async atRest(peers: readonly PeerProcess[]): Promise<readonly string[]> {
    const folders = await Promise.all(peers.map(async (peer) => await stored(peer)));
    const faults = [...this.check()];
    for (const text of this.open()) faults.push(`accepted and lost: ${text.slice(0, 60)}`);
    for (const [i, entries] of folders.entries()) {
      for (const [at, entry] of entries.entries()) {
        if (this.hasDeletedText(entry))
          faults.push(`process ${peers[i]?.pid} still has “${entry.text}”`);
        if (entry.seq === at + 1 && this.isKnown(entry)) continue;
        faults.push(`process ${peers[i]?.pid} has stored another entry ${at + 1}`);
      }
    }
    return faults;
  }
}

/** Everything final in the data folder of a peer, read page by page. */
async function stored(peer: PeerProcess): Promise<readonly FinalEvent[]> {
  const { commit } = await peer.status();
  const all: FinalEvent[] = [];
  while (all.length < commit) all.push(...(await page(peer, all.length + 1, 500)));
  // The page may extend past the requested commit index. By then the peer has emitted those entries.
  return all.slice(0, commit);
}

/** One page of history, not empty. */
async function page(
  peer: PeerProcess,
  from: number,
  limit: number,
): Promise<readonly FinalEvent[]> {
  const seen = peer.events.length;
  peer.send({ cmd: 'history', from, limit });
  const { entries } = await peer.event('history', (event) => peer.events.indexOf(event) >= seen);
  if (entries.length === 0) throw new Error(`no history at ${from}`);
  // Pages are large and never read again, so release them.
  peer.events.splice(seen, peer.events.length, ...withoutPages(peer.events.slice(seen)));
  return entries;
}

function withoutPages(events: readonly JsonEvent[]): readonly JsonEvent[] {
  return events.map((event) => (event.event === 'history' ? { ...event, entries: [] } : event));
}
