/** Test helpers that play a session without a DOM. */
import type { PeerSnapshot } from '../../../shared/trace/peer-snapshot.ts';
import type { PlaygroundSession } from '../run/session.ts';

/** Plays for this much simulated time, even if the group is idle. */
export function playFor(session: PlaygroundSession, ms: number): void {
  const until = session.store.getState().at + ms;
  while (session.store.getState().at < until) {
    session.store.setState({ isPlaying: true });
    session.tick(100);
  }
}

/** The messages that are final for a peer. */
export function finalTextsIn(snapshot: PeerSnapshot | undefined): string[] {
  const cells = snapshot?.log.cells.slice(0, snapshot.log.final) ?? [];
  return cells.flatMap(({ content }) => (content.kind === 'message' ? [content.message.text] : []));
}
