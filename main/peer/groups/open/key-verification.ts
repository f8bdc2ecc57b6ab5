/** Verification of the members' keys by comparing the group's safety number. */
import type { Answer, GroupArgs, SafetyNumberHandlers } from '../../../../shared/ipc/requests.ts';
import { isAdmittedMember, type PeerKey } from '../../../../shared/model.ts';
import { personsOf } from '../../../../shared/persons.ts';
import type { PeerHandle } from '../peer-handle.ts';

export interface KeyVerificationOptions {
  readonly peer: PeerHandle;
  /** Persists the members whose keys the user has verified. */
  readonly saveVerifiedKeys: (keys: readonly PeerKey[]) => void;
}

export class KeyVerification implements SafetyNumberHandlers {
  readonly #options: KeyVerificationOptions;

  constructor(options: KeyVerificationOptions) {
    this.#options = options;
  }

  getSafetyNumber(): Answer<'getSafetyNumber'> {
    return this.#options.peer.latestInstance.membership.safetyNumber();
  }

  confirmSafetyNumber({ digits }: GroupArgs<'confirmSafetyNumber'>): Answer<'confirmSafetyNumber'> {
    const { peer, saveVerifiedKeys } = this.#options;
    if (peer.latestInstance.membership.safetyNumber().digits.join() !== digits.join()) return null;
    const members = personsOf(peer.status().members).filter(isAdmittedMember);
    const verifiedKeys = members.map(({ key }) => key);
    saveVerifiedKeys(verifiedKeys);
    return verifiedKeys;
  }
}
