/**
 * The peer ids that the app picks by default. The online peer with the highest id becomes the leader, and that should be the founder,
 * not a laptop that happened to get a high random id.
 */
import { crypto } from '#platform/crypto';
import type { PeerId } from '../../../shared/model.ts';
import { defaultConfig } from '../../../shared/protocol/config.ts';

/** The founder's default id. Joining peers draw ids below it; an always-on peer may be given a higher id. */
export const FOUNDER_ID: PeerId = defaultConfig.appFounderId;

/** Random. After an ID_TAKEN refusal the joining peer draws another one. */
export function randomJoinerId(): PeerId {
  return crypto.randomInt(1, FOUNDER_ID);
}
