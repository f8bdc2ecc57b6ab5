/** The policy of the handshake: which peers may connect, why the others are refused, and which credentials this peer presents. */
import { hasLearnerFlag, hasStoppedFlag } from '../../../shared/features.ts';
import type { PeerKey } from '../../../shared/model.ts';
import { refusalByKnownPeers } from '../../../shared/protocol/membership/connections.ts';
import type { ConnectedPeer, KnownPeer } from '../../../shared/protocol/ready.ts';
import { withdrawalSignedBytes } from '../../../shared/record/roster/withdrawal.ts';
import { must } from '../../../shared/util/assert.ts';
import { BROWSERS_FORBIDDEN_REFUSAL, WAIT } from '../admission/admission-refusals.ts';
import type { Credentials } from '../network/connection/credentials.ts';
import type { AuthenticatedPeer, Refusal } from '../network/connections.ts';
import type { RuntimeParts } from '../runtime/parts.ts';
import type { GroupState } from './group-state.ts';

export interface ConnectionAuthoriserDeps extends Pick<
  RuntimeParts,
  'identity' | 'inviteCredentials' | 'options' | 'recovery' | 'runner'
> {
  readonly group: GroupState;
  /** What the user has written first while waiting for admission; empty if nothing. */
  readonly firstMessage: () => string;
}

export class ConnectionAuthoriser {
  readonly #deps: ConnectionAuthoriserDeps;

  constructor(deps: ConnectionAuthoriserDeps) {
    this.#deps = deps;
  }

  /** The pre-shared keys that this peer offers or accepts in a KNOCK. */
  knockKeys(): Promise<readonly Uint8Array[]> {
    const keys = this.#deps.group.admissionControl?.knockKeys();
    return keys === undefined ? this.#deps.inviteCredentials.keys() : Promise.resolve(keys);
  }

  /** A member whose log does not hold its own admission yet presents the credentials with which it joined. */
  credentials(knock: Uint8Array): Credentials {
    const { group, identity, options } = this.#deps;
    if (group.knownGroup === null) {
      const joining = group.createJoinCredentials(knock);
      if (joining.kind !== 'invited') return joining;
      const { admission } = joining;
      if (options.isLeaving?.() === true) {
        const signature = identity.sign(withdrawalSignedBytes(admission.invite.key));
        return { kind: 'withdrawn', admission, signature };
      }
      if (admission.invite.approvalBox === undefined) return joining;
      return { ...joining, firstMessage: this.#deps.firstMessage() };
    }
    const own =
      group.knownGroup.admissionControl.credentialsOf(group.self) ?? group.joinCredentials;
    return must(own, 'a member has founded the group, or has joined with credentials');
  }

  /** Authorises an authenticated peer; null accepts the connection. */
  authorise(remote: AuthenticatedPeer): Promise<Refusal | null> {
    const { features = 0, peer } = remote;
    const { group } = this.#deps;
    const control = group.admissionControl;
    if (group.roster.isAuthorised(peer.key)) group.trackProtocol(peer.key, remote.protocol);
    const hasYielded = hasStoppedFlag(features);
    this.#deps.recovery.dispatch({ kind: 'heard', by: peer.key, hasYielded });
    const ban = hasLearnerFlag(features) ? this.refusalIfBrowsersForbidden(peer.key) : null;
    if (ban !== null) return Promise.resolve(control?.refusalIfExcluded(peer.key) ?? ban);
    return (
      control?.authorise(remote) ?? Promise.resolve(this.#deps.inviteCredentials.authorise(remote))
    );
  }

  /** The last check of a handshake: refuses a device that a repair avoids, a taken id, and a promise that was rolled back. */
  refusalAfterHandshake(peer: ConnectedPeer): Refusal | null {
    const { group, recovery, runner } = this.#deps;
    if (recovery.avoids(peer.key, runner.commitIndex, group.roster)) return WAIT;
    return refusalForIdConflict(peer, runner.knownPeers, group.learners.memberWithId(peer.id));
  }

  refusalIfBrowsersForbidden(key: PeerKey): Refusal | null {
    return this.#deps.group.isForbiddenIfBrowser(key) ? BROWSERS_FORBIDDEN_REFUSAL : null;
  }

  isMemberBySignatures(remote: AuthenticatedPeer): boolean {
    const { group, inviteCredentials } = this.#deps;
    return (group.admissionControl ?? inviteCredentials).isMemberBySignatures(remote);
  }
}

/** Converts the code from {@link refusalByKnownPeers} into a `Refusal` with a message. */
export function refusalForIdConflict(
  peer: ConnectedPeer,
  knownPeers: ReadonlyMap<PeerKey, KnownPeer>,
  learner: PeerKey | null = null,
): Refusal | null {
  const code = refusalByKnownPeers(peer, knownPeers, learner);
  const messages = {
    ID_TAKEN: `id ${peer.id} belongs to someone else`,
    ROLLED_BACK: `peer ${peer.id} was rolled back: its stored promise is lower than an earlier one`,
  };
  return code === null ? null : { code, message: messages[code] };
}
