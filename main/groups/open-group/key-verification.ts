/** Verification of the members' keys by comparing the group's safety number. */
import type { ResponseTo, GroupArgs } from '../../../shared/ipc/requests.ts';
import { isAuthorised, type PersonKey } from '../../../shared/model.ts';
import { personsOf } from '../../../shared/persons.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';

export interface KeyVerificationDeps {
  readonly peerHandle: PeerHandle;
  /** Persists the persons whose keys the user has verified. */
  readonly saveVerifiedKeys: (keys: readonly PersonKey[]) => void;
}

export class KeyVerification {
  readonly #deps: KeyVerificationDeps;

  constructor(deps: KeyVerificationDeps) {
    this.#deps = deps;
  }

  getSafetyNumber(): ResponseTo<'getSafetyNumber'> {
    return this.#deps.peerHandle.memory.membership.safetyNumber();
  }

  confirmSafetyNumber({
    digits,
  }: GroupArgs<'confirmSafetyNumber'>): ResponseTo<'confirmSafetyNumber'> {
    const { peerHandle, saveVerifiedKeys } = this.#deps;
    if (peerHandle.memory.membership.safetyNumber().digits.join() !== digits.join()) return null;
    const members = personsOf(peerHandle.status().members).filter(isAuthorised);
    const verifiedKeys = members.map(({ key }) => key);
    saveVerifiedKeys(verifiedKeys);
    return verifiedKeys;
  }
}
