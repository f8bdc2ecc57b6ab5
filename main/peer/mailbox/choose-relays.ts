/** Picks a group's relays. Which public relays keep a stranger's events changes from month to month, so each is probed. */
import type { Relays } from '../network/nostr-relays.ts';

const RELAYS_KEPT = 5;

/**
 * The first five candidates that pass a probe, in their order; fewer if there aren't five. Later candidates are contacted only
 * in place of ones that fail. To replace relays that have stopped working, list the group's own first.
 */
export async function chooseWorkingRelays(
  relays: Pick<Relays, 'probe'>,
  candidates: readonly string[],
): Promise<string[]> {
  const unique = [...new Set(candidates)];
  const untried = [...unique];
  const findOne = async (): Promise<string | null> => {
    const url = untried.shift();
    if (url === undefined) return null;
    return (await relays.probe(url)).result === 'keeps' ? url : findOne();
  };
  const working = await Promise.all(Array.from({ length: RELAYS_KEPT }, findOne));
  return unique.filter((url) => working.includes(url));
}
