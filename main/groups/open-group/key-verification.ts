/** Verification of one member's key by comparing the group's safety number with that member. */
import type { ResponseTo, GroupArgs } from '../../../shared/ipc/requests.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { comparisonWith, safetyListOf } from '../../../shared/safety-check.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import type { GroupPreferences } from '../settings/settings-schema.ts';

export interface KeyVerificationDeps {
  readonly peerHandle: PeerHandle;
  readonly storedChecks: () => Pick<GroupPreferences, 'comparisons' | 'verifiedKeys'> | null;
  readonly saveComparisons: (comparisons: NonNullable<GroupPreferences['comparisons']>) => void;
}

export class KeyVerification {
  readonly #deps: KeyVerificationDeps;

  constructor(deps: KeyVerificationDeps) {
    this.#deps = deps;
  }

  getSafetyNumber(): NonNullable<ResponseTo<'getSafetyNumber'>> {
    const { peerHandle, storedChecks } = this.#deps;
    return {
      ...peerHandle.memory.membership.safetyNumber(),
      persons: safetyListOf(peerHandle.status().members).map(({ key }) => key),
      hasListCheck: (storedChecks()?.verifiedKeys ?? []).length > 0,
    };
  }

  confirmSafetyNumber({
    digits,
    who,
  }: GroupArgs<'confirmSafetyNumber'>): ResponseTo<'confirmSafetyNumber'> {
    const { peerHandle, saveComparisons, storedChecks } = this.#deps;
    const [current, status] = [this.getSafetyNumber(), peerHandle.status()];
    const isOther = current.persons.includes(who) && who !== personKeyOf(status);
    if (!isOther || current.digits.join() !== digits.join()) return null;
    const others = (storedChecks()?.comparisons ?? []).filter((one) => one.who !== who);
    const comparisons = [...others, comparisonWith(who, status.members)];
    saveComparisons(comparisons);
    return comparisons;
  }
}
