/** Classifies frames for drawing. */
import type { FrameContent } from '../../../shared/trace/events.ts';
import { isEpochOpener } from '../../../shared/trace/timeline.ts';

/** Each category has a colour. */
export const FRAME_CATEGORIES = ['election', 'order', 'stored', 'final', 'life'] as const;

export type FrameCategory = (typeof FRAME_CATEGORIES)[number];

export function frameCategoryOf(content: FrameContent): FrameCategory {
  switch (content.kind) {
    case 'heartbeat':
    case 'addresses':
      return 'life';
    case 'election':
    case 'answer':
    case 'support':
    case 'refuse':
    case 'prepare':
    case 'promise':
    case 'reject':
    case 'coordinator':
      return 'election';
    case 'ack':
    case 'behind':
    case 'fetch':
    case 'offer':
    case 'want':
      return 'stored';
    case 'accept':
      if (isEpochOpener(content)) return 'election';
      return content.cells.length === 0 ? 'final' : 'order';
    default:
      return 'order';
  }
}

/** Whether this kind of frame is broadcast. Its labels go near the receivers, where the arrows fan out. */
export function isBroadcastFrame({ kind }: FrameContent): boolean {
  return ['accept', 'coordinator', 'election', 'prepare', 'tentative', 'heartbeat'].includes(kind);
}
