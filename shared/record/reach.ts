/** The directory that follows the records about where a group works. */
import { AdminChoice, type SignedChoice } from './admin-choice.ts';
import type { ValueOf } from './declaration.ts';
import type { SignatureCheck } from './payload.ts';
import { REACH } from './record-types.ts';
import type { Roster } from './roster/roster.ts';

/** An admin's wish. Apps follow it into the DHT, and an admin's app looks for relays until it has some. */
export type ReachChoice = ValueOf<typeof REACH>;

export type SignedReach = SignedChoice<ReachChoice>;

export class ReachDirectory extends AdminChoice<ReachChoice> {
  constructor(hasValidSignature: SignatureCheck) {
    super(REACH, hasValidSignature);
  }

  /** A chat of two has no such choice. */
  override choice(roster: Pick<Roster, 'direct' | 'mayChooseServers'>): SignedReach | null {
    return roster.direct === null ? super.choice(roster) : null;
  }
}
