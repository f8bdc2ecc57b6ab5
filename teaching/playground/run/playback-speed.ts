/** How fast time passes on screen: slowly while something is under way, and faster while nothing is. */
import { type Picture, firstFrom } from '../../../shared/trace/timeline.ts';

/** While nothing is under way, time passes this many times faster. */
const HURRY = 14;
/** Something has just happened. */
const RECENT_MS = 40;

/** Simulated time for each real time, at first. */
export const USUAL_SPEED = 0.06;

/** With this one, people can read each word that travels between the peers. */
export const READING_SPEED = 0.03;

export interface Pace {
  /** When something happened last. */
  readonly last: number;
  readonly isBusy: boolean;
  /** Time on screen for each real time. */
  readonly rate: number;
}

export function paceAt(picture: Picture, at: number, speed: number): Pace {
  const last = picture.moments[firstFrom(picture.moments, (moment) => moment > at) - 1] ?? 0;
  const isBusy = at - last < RECENT_MS || isUnderWay(picture, at);
  const hurried = Math.max(speed, USUAL_SPEED) * HURRY;
  return { last, isBusy, rate: Math.min(1, isBusy ? speed : hurried) };
}

/** A frame that is worth a look is on its way. */
function isUnderWay({ frames }: Picture, at: number): boolean {
  for (let i = firstFrom(frames, ({ sentAt }) => sentAt > at) - 1; i >= 0; i--) {
    const frame = frames[i];
    if (frame === undefined || frame.sentAt < at - 200) return false;
    if (!frame.isQuiet && (frame.end === null || frame.end.at > at)) return true;
  }
  return false;
}
