/**
 * The bits that say what a device is. A peer sends them in the HELLO of each connection, and its limitations also in a log record, so that
 * they are known while it is offline. The age of its app is in protocol-number.ts.
 */
import type { Features } from './model.ts';
import { UNNAMED_PROTOCOL } from './protocol-number.ts';

/** The bit numbers of what a device can't do because of where it runs. */
export const LIMITATION = {
  /** A headless peer whose operator says that it is a program: no person reads there. */
  program: 25,
  /** A page without a forwarder, which can send no Web Push. */
  noPush: 26,
  /** A page that reaches only the peer that serves it, and no relay. */
  noRelays: 28,
  /** A headless peer that serves the page. It runs one group, and so can join no direct chat. */
  oneGroup: 29,
} as const;

/** Only in a HELLO: the sender is a learner (a non-voting member). */
const IS_LEARNER = 30;
/** Only in a HELLO: the sender's history differs from the group's, and it has stopped or is being repaired. */
const HAS_STOPPED = 27;

/** Bits below 22 are set for every app in the JSON interface, where programs test them. Bit 17 is the opposite of `noPush`. */
const PUBLISHED_BITS = 0b11_1110_0101_1110_1111_1010;
const CAN_PUSH = 17;

export function limitationsIn(features: Features): Features {
  return features & ~((1 << IS_LEARNER) | (1 << HAS_STOPPED));
}

/** The field `features` of the JSON interface and of exports. A record without a protocol number holds these bits itself. */
export function publishedFeaturesOf(features: Features, protocol: number): Features {
  if (protocol <= UNNAMED_PROTOCOL) return features;
  const lacking = hasFeature(features, LIMITATION.noPush) ? 1 << CAN_PUSH : 0;
  return (features | PUBLISHED_BITS) & ~lacking;
}

/** The bits that a learner sends in its HELLO. */
export function asLearner(features: Features): Features {
  return (features | (1 << IS_LEARNER)) >>> 0;
}

export function hasLearnerFlag(features: Features): boolean {
  return hasFeature(features, IS_LEARNER);
}

export function asStopped(features: Features): Features {
  return (features | (1 << HAS_STOPPED)) >>> 0;
}

export function hasStoppedFlag(features: Features): boolean {
  return hasFeature(features, HAS_STOPPED);
}

export function hasFeature(features: Features, bit: number): boolean {
  return (features & (1 << bit)) !== 0;
}
