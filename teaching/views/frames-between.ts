/** Walks back through a timeline's frames. */
import { type TracedFrame, partitionPoint } from '../../shared/trace/timeline.ts';

/** The frames sent from `since` to `at`, both inclusive, the newest first. */
export function* framesBetween(frames: readonly TracedFrame[], since: number, at: number) {
  for (let i = partitionPoint(frames, ({ sentAt }) => sentAt > at) - 1; i >= 0; i--) {
    const frame = frames[i] as TracedFrame;
    if (frame.sentAt < since) return;
    yield frame;
  }
}
