/** The filter that selects which frames are drawn. */
import type { PeerId } from '../../../shared/model.ts';
import type { Frame } from '../../../shared/trace/timeline.ts';
import { type Topic, topicOf } from './frame-style.ts';

export interface Filter {
  readonly hidden: ReadonlySet<Topic>;
  /** Only frames from or to this peer; null for all peers. */
  readonly peer: PeerId | null;
}

/** Heartbeats are the majority of frames and carry no new information. */
export const NEWS_ONLY: Filter = { hidden: new Set(['life']), peer: null };

export function isShown({ content, from, isQuiet, to }: Frame, { hidden, peer }: Filter): boolean {
  const topic = isQuiet ? 'life' : topicOf(content);
  return !hidden.has(topic) && (peer === null || from === peer || to === peer);
}

export function withSignsOfLife({ hidden }: Filter): boolean {
  return !hidden.has('life');
}
