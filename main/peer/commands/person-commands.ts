/** The commands by which a person is known across groups, and comes back after losing all devices. */
import { isUsableWithinGrace } from '../../../shared/invites/grace.ts';
import {
  firstDeviceOf,
  isCurrentMember,
  type PeerError,
  type PersonKey,
} from '../../../shared/model.ts';
import { personsOf } from '../../../shared/persons.ts';
import type { DeviceProofRecord } from '../../../shared/record/device-proof.ts';
import { DEVICE_PROOF, HEIR_CLAIM } from '../../../shared/record/record-types.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { DeviceCommands } from './device-commands.ts';
import type { MembershipCommands } from './membership-commands.ts';

export interface PersonCommandsDeps extends Pick<
  ServiceParts,
  'group' | 'outbox' | 'runner' | 'status'
> {
  readonly devices: Pick<DeviceCommands, 'retire'>;
  readonly membership: Pick<MembershipCommands, 'revokeInvite'>;
}

/** A person's place in the group, as it matters to an admin who removes them. */
export interface Standing {
  readonly isAdmin: boolean;
  readonly isVoteNeeded: boolean;
  /** The current members whom the person has invited, and the admins whom they have appointed. */
  readonly invited: readonly PersonKey[];
  readonly appointed: readonly PersonKey[];
}

export class PersonCommands {
  readonly #deps: PersonCommandsDeps;

  constructor(deps: PersonCommandsDeps) {
    this.#deps = deps;
  }

  /** Resolves with whether the record was stored. Try again later if not. */
  publishDeviceProof(proof: DeviceProofRecord): Promise<boolean> {
    return this.#deps.outbox.sendWithoutEvent(DEVICE_PROOF, proof);
  }

  /** Says that the user is this earlier member, which lets an admin pass that member's seats on to them. Resolves like {@link publishDeviceProof}. */
  claimToBe(earlier: PersonKey): Promise<boolean> {
    return this.#deps.outbox.sendWithoutEvent(HEIR_CLAIM, { who: earlier });
  }

  mayRemove(person: PersonKey): boolean {
    const { group } = this.#deps;
    return !group.isSelfPerson(person) && group.roster.mayRemoveOrDemote(group.self, person);
  }

  standingOf(person: PersonKey): Standing {
    const { group, runner, status } = this.#deps;
    const { roster } = group;
    const { members } = status.current();
    const others = personsOf(members).filter((one) => one.key !== person && isCurrentMember(one));
    const devices = roster.unretiredDevicesOf(person);
    return {
      isAdmin: roster.isAdminPerson(person),
      isVoteNeeded: devices.length > 0 && runner.replica?.canDecideWithout(...devices) !== true,
      invited: others.filter(({ invitedBy }) => invitedBy === person).map(({ key }) => key),
      appointed: others
        .filter(({ admin, key }) => admin === true && roster.appointerOf(key) === person)
        .map(({ key }) => key),
    };
  }

  /**
   * Retires all devices of a person, even if the quorum needs them, and revokes the invites that they may hold: the person's device
   * invites, and the one that the person joined with. The person keeps their seats. For admins. Idempotent.
   */
  async lockOut(person: PersonKey): Promise<Result<null, PeerError>> {
    const { devices, group, membership } = this.#deps;
    const { roster } = group;
    const usedKey = roster.admittedDevices.get(firstDeviceOf(person))?.admission?.invite.key;
    // A revocation is ordered first, and would void the pending admission of somebody else with that invite.
    const isInUse = [...roster.admittedDevices.values()].some(
      (device) =>
        device.seq === null && device.person !== person && device.admission?.invite.key === usedKey,
    );
    // Sent together: a retirement that costs the quorum may close this peer for a fork.
    const revocations = [...roster.invites.values()]
      .filter(({ device, key, maker }) =>
        device === undefined ? key === usedKey && !isInUse : roster.personOf(maker) === person,
      )
      .filter((invite) => isUsableWithinGrace(invite, wallNow()))
      .map(({ key }) => membership.revokeInvite({ inviteKey: key }));
    const retirements = roster
      .unretiredDevicesOf(person)
      .map((device) => devices.retire({ device, force: true }));
    const outcomes = await Promise.all([...retirements, ...revocations]);
    return outcomes.find((outcome) => !outcome.ok) ?? ok(null);
  }
}
