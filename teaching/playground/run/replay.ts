/** Reads a recording piece by piece: however much somebody has put into it, the window answers meanwhile. */
import type { Fact } from '../../../shared/trace/events.ts';
import { factsIn } from '../../../shared/trace/recording.ts';
import { texts } from '../../i18n/index.ts';

/** After this long the window has a turn, milliseconds. */
const PIECE_MS = 50;

/** Hands on every fact that can be read, and says where the rest is damaged. */
export async function replay(
  recording: string,
  see: (facts: Iterable<Fact>) => void,
): Promise<void> {
  const facts = readable(recording);
  let next = facts.next();
  /** What is seen takes most of the time, so the next fact waits for it. */
  function* piece(): Generator<Fact, undefined> {
    const end = performance.now() + PIECE_MS;
    for (; next.done !== true && performance.now() < end; next = facts.next()) yield next.value;
  }
  while (next.done !== true) {
    see(piece());
    await new Promise((resolve) => setTimeout(resolve));
  }
}

function* readable(recording: string): Generator<Fact, undefined> {
  let at = 0;
  for (const fact of factsIn(recording.trimEnd())) {
    yield fact ?? { at, kind: 'notes', text: texts.live.damaged };
    at = fact?.at ?? at;
  }
}
