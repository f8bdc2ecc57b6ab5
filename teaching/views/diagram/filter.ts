/** The filter that selects which frames are drawn. */
import type { PeerId } from '../../../shared/model.ts';
import type { TracedFrame } from '../../../shared/trace/timeline.ts';
import { type FrameCategory, frameCategoryOf } from './frame-style.ts';

export interface FrameFilter {
  readonly hidden: ReadonlySet<FrameCategory>;
  /** Only frames from or to this peer; null for all peers. */
  readonly peer: PeerId | null;
}

/** Heartbeats are the majority of frames and carry no new information. */
export const WITHOUT_HEARTBEATS: FrameFilter = { hidden: new Set(['life']), peer: null };

export function isFrameShown(
  { content, from, isQuiet, to }: TracedFrame,
  { hidden, peer }: FrameFilter,
): boolean {
  if (content.kind === 'foreign' && hidden.has(frameCategoryOf(content))) return false;
  const topic = isQuiet ? 'life' : frameCategoryOf(content);
  return !hidden.has(topic) && (peer === null || from === peer || to === peer);
}

export function showsHeartbeats({ hidden }: FrameFilter): boolean {
  return !hidden.has('life');
}
