/** The user's commands about their own devices in one group: invites for another device, and retirement. */
import { type SignedTerms } from '../../../shared/invites/terms.ts';
import {
  type DeviceInviteKind,
  type InviteTerms,
  type InviteView,
  isFormerMember,
  isInviteUsable,
  type MemberDevice,
  type PeerError,
  type PeerKey,
  type PersonKey,
  type SendOutcome,
} from '../../../shared/model.ts';
import { DEVICE_INVITE, RETIREMENT } from '../../../shared/record/record-types.ts';
import type { InviteState } from '../../../shared/record/roster/roster-state.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { badCommand, MEMBERS_UNCONFIRMED, CLOSED_BEFORE_STORED } from '../command-errors.ts';
import { createInvite, createRecoveryInvite, bearerInviteOf } from '../keys/invite.ts';
import type { ServiceParts } from '../services/parts.ts';
import { type MembershipCommands, STILL_JOINING } from './membership-commands.ts';

/** The default lifetime of a device link. */
export const DEVICE_LINK_MS = 10 * 60_000;

export interface DeviceCommandsDeps extends Pick<
  ServiceParts,
  'group' | 'missingRecords' | 'identity' | 'outbox' | 'runner' | 'status'
> {
  readonly membership: Pick<MembershipCommands, 'toInviteView' | 'inviteLinkOf'>;
}

export interface RetireRequest {
  readonly device: PeerKey;
  /** Retires the device even if the quorum needs it. Nothing becomes final then until the group forks. */
  readonly force?: boolean | undefined;
}

/** The devices and invites that were added through a device, and that stay valid after its retirement. */
export interface DeviceDescendants {
  /** The active devices that were linked from the given device, directly or indirectly, except this peer. */
  readonly devices: readonly MemberDevice[];
  /** The open recovery invites that the device or its descendants have made, or joined with. */
  readonly invites: readonly InviteView[];
}

export interface RecoveryInviteState {
  readonly person: PersonKey;
  /** False once it is revoked, or its person removed. */
  readonly isValid: boolean;
}

export class DeviceCommands {
  readonly #deps: DeviceCommandsDeps;

  constructor(deps: DeviceCommandsDeps) {
    this.#deps = deps;
  }

  /**
   * Makes an invite for another device of the user. Resolves once its record is durable, or with an error. The link of a recovery
   * invite is returned only this once, since its private key can't be derived again.
   */
  async makeInvite(
    terms: { readonly kind: DeviceInviteKind } & Partial<InviteTerms>,
  ): Promise<Result<InviteView & { readonly link: string }, PeerError>> {
    const { group, membership, outbox } = this.#deps;
    if (!group.roster.isAuthorised(group.self)) return err(STILL_JOINING);
    if (this.#deps.missingRecords.areRightsUnknown) return MEMBERS_UNCONFIRMED;
    const defaults =
      terms.kind === 'link'
        ? { until: wallNow() + DEVICE_LINK_MS, uses: 1 }
        : { until: 0, uses: 0 };
    const { kind: device, until = defaults.until, uses = defaults.uses } = terms;
    const { made, bearerInvite } = this.#createInvite({ device, until, uses });
    if (!(await outbox.sendWithoutEvent(DEVICE_INVITE, made))) return err(CLOSED_BEFORE_STORED);
    const invite = group.roster.invites.get(made.key);
    const link = membership.inviteLinkOf(bearerInvite);
    if (invite === undefined || link === null) return err(STILL_JOINING);
    return ok({ ...membership.toInviteView(invite), link });
  }

  #createInvite(terms: SignedTerms): ReturnType<typeof createRecoveryInvite> {
    const { identity } = this.#deps;
    if (terms.device === 'recovery') return createRecoveryInvite(identity, terms);
    const made = createInvite(identity, terms);
    return { made, bearerInvite: bearerInviteOf(identity, made) };
  }

  /** The device invites of all the user's devices, oldest first. */
  invites(): InviteView[] {
    const { group, membership } = this.#deps;
    return this.#deviceInvites()
      .filter(({ maker }) => group.isSelfPerson(maker))
      .map((invite) => membership.toInviteView(invite));
  }

  /** Any member's recovery invite; null if it is unknown. */
  recoveryInvite(key: string): RecoveryInviteState | null {
    const { group } = this.#deps;
    const invite = group.roster.invites.get(key);
    if (invite?.device !== 'recovery') return null;
    const isValid = isInviteUsable(invite, wallNow()) && group.roster.isMakerEntitled(invite);
    return { person: group.personOf(invite.maker), isValid };
  }

  /**
   * Ends the membership of one device: one of the user's, or any if the user is an admin. Resolves once the record is
   * durable, or with the rejection.
   */
  async retire({ device, force = false }: RetireRequest): Promise<SendOutcome> {
    const { group, outbox, runner } = this.#deps;
    if (device === group.self)
      return badCommand('self-target', 'a device can not retire itself: leave the group on it');
    if (!group.roster.isAuthorised(device))
      return badCommand('unknown-member', 'there is no such device');
    if (!group.roster.mayRetire(group.self, device)) {
      return badCommand('not-owner', 'only its owner and admins can retire a device');
    }
    if (!force && runner.replica?.canDecideWithout(device) !== true) {
      return badCommand(
        'needed-for-quorum',
        'without that device nothing could become final: leave the group on it, or go on without it',
      );
    }
    return outbox.send(RETIREMENT, { who: device });
  }

  /**
   * The devices and recovery invites through which the thief of a device could keep access after its retirement. The user decides
   * which of them to retire and to revoke.
   */
  descendantsOfDevice(device: PeerKey): DeviceDescendants {
    const { group, membership, status } = this.#deps;
    const lineage = new Set([device]);
    const usedInvites = new Set<string>();
    // The map is in admission order, so one pass suffices: an invite's maker precedes the devices that it has linked.
    for (const [key, { admission }] of group.roster.admittedDevices) {
      if (admission?.invite.device === undefined || key === group.self) continue;
      if (lineage.has(admission.invite.maker)) lineage.add(key);
      if (lineage.has(key)) usedInvites.add(admission.invite.key);
    }
    const devices = status
      .current()
      .members.filter(
        (member) => member.key !== device && lineage.has(member.key) && !isFormerMember(member),
      );
    const invites = this.#deviceInvites()
      .filter((invite) => invite.device === 'recovery' && isInviteUsable(invite, wallNow()))
      .filter(({ key, maker }) => lineage.has(maker) || usedInvites.has(key));
    return { devices, invites: invites.map((invite) => membership.toInviteView(invite)) };
  }

  /** The open invites for other people that a device has made. They end with its retirement. */
  invitesOf(device: PeerKey): InviteView[] {
    const { group, membership } = this.#deps;
    return [...group.roster.invites.values()]
      .filter((invite) => invite.maker === device && invite.device === undefined)
      .filter((invite) => isInviteUsable(invite, wallNow()))
      .map((invite) => membership.toInviteView(invite));
  }

  #deviceInvites(): readonly InviteState[] {
    const invites = [...this.#deps.group.roster.invites.values()];
    return invites.filter(({ device }) => device !== undefined);
  }
}
