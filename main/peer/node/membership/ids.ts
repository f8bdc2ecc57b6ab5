/**
 * Ids that the app picks where nobody asks for one. The highest peer that is up leads: that should be the one
 * that began the group, not whichever laptop joined with a high number.
 */
import { crypto } from '#platform/crypto';
import type { PeerId } from '../../../../shared/model.ts';
import { defaultConfig } from '../../../../shared/protocol/config.ts';

/** The id of a founder. Peers that are always on may have higher ones. */
export const FOUNDER_ID: PeerId = defaultConfig.appFounderId;

/** An id for a newcomer. If it is taken, the group says so, and the newcomer takes another one. */
export function newcomerId(): PeerId {
  return crypto.randomInt(1, FOUNDER_ID);
}
