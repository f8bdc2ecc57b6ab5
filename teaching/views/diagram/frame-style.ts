/** Classifies frames for drawing. */
import type { FrameContent } from '../../../shared/trace/events.ts';
import { type TraceTimeline, isEpochOpener } from '../../../shared/trace/timeline.ts';

/** Each category has a colour. */
export const FRAME_CATEGORIES = ['election', 'order', 'stored', 'final', 'life'] as const;

/** Each type of a judged program's messages is a category of its own. */
export type FrameCategory = (typeof FRAME_CATEGORIES)[number] | `type ${string}`;

/** The colours of a program's types. With more types, they repeat. */
export const TYPE_COLOURS = Array.from({ length: 8 }, (_, index) => `type-${index}`);

/** The value of `data-topic`, by which the style sheet colours a frame. */
export function frameColourOf(content: FrameContent, { messageTypes }: TraceTimeline): string {
  if (content.kind !== 'foreign') return frameCategoryOf(content);
  return `type-${(messageTypes.get(content.type) ?? 0) % TYPE_COLOURS.length}`;
}

export function frameCategoryOf(content: FrameContent): FrameCategory {
  switch (content.kind) {
    case 'foreign':
      return `type ${content.type}`;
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
  // A program's own markers stand near the sender.
  if (kind === 'foreign') return true;
  return ['accept', 'coordinator', 'election', 'prepare', 'tentative', 'heartbeat'].includes(kind);
}
