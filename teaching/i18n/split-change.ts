/** What a new split changes about the split before it. */
import type { PeerId } from '../../shared/model.ts';
import type { NarrativeContent } from '../../shared/trace/narrative.ts';

/** The peers that have come over to the first side, and those that were there already; null unless there are both. */
export function reconnectedIn({ before, sides }: Extract<NarrativeContent, { kind: 'split' }>): {
  readonly back: readonly PeerId[];
  readonly stayed: readonly PeerId[];
} | null {
  const [near = [], ...far] = before;
  const back = sides[0]?.filter((id) => far.flat().includes(id)) ?? [];
  const stayed = sides[0]?.filter((id) => near.includes(id)) ?? [];
  return back.length > 0 && stayed.length > 0 ? { back, stayed } : null;
}
