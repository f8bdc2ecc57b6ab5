/** The user's commands for a group whose members' rights are unknown after damage (services/member-confirmation.ts). */
import type { PeerError, PeerKey, SendOutcome } from '../../../shared/model.ts';
import type { MemberCorrections } from '../../../shared/status/unconfirmed-members.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { badCommand } from '../command-errors.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { DeviceCommands } from './device-commands.ts';
import type { MembershipCommands } from './membership-commands.ts';

export interface ConfirmationCommandsDeps extends Pick<
  ServiceParts,
  'holeFiller' | 'memberConfirmation'
> {
  readonly devices: Pick<DeviceCommands, 'retire'>;
  readonly membership: Pick<MembershipCommands, 'removeMember' | 'revokeInvite' | 'setAdmin'>;
  /** Has the mailbox post a letter soon. */
  readonly onLetterDue: () => void;
}

export class ConfirmationCommands {
  /** True while {@link confirmMembers} writes its records. At any other time, unknown rights let the user decide nothing about members. */
  isCorrecting = false;
  readonly #deps: ConfirmationCommandsDeps;

  constructor(deps: ConfirmationCommandsDeps) {
    this.#deps = deps;
  }

  /** Says that the members, admins, devices and invites are right, apart from these. If one is refused, nothing is confirmed. */
  async confirmMembers(corrections: MemberCorrections): Promise<Result<null, PeerError>> {
    const { holeFiller, memberConfirmation, onLetterDue } = this.#deps;
    if (memberConfirmation.waiting.length === 0)
      return badCommand('no-change', 'no device waits for a confirmation of the members');
    if (!memberConfirmation.mayConfirm)
      return badCommand('not-admin', 'only admins can confirm the members');
    this.isCorrecting = true;
    const sent = this.#correct(corrections);
    this.isCorrecting = false;
    const refused = (await Promise.all(sent)).find((outcome) => !outcome.ok);
    if (refused !== undefined) return refused;
    await memberConfirmation.confirm();
    holeFiller.answerAgain();
    onLetterDue();
    return ok(null);
  }

  /** Each command queues its record before it first awaits. */
  #correct({ dismiss, remove, retire, revoke }: MemberCorrections): Promise<SendOutcome>[] {
    const { devices, membership } = this.#deps;
    return [
      ...dismiss.map((who) => membership.setAdmin({ who, isAdmin: false })),
      ...revoke.map((inviteKey) => membership.revokeInvite({ inviteKey })),
      ...retire.map((device) => devices.retire({ device, force: true })),
      ...remove.map((who) => membership.removeMember({ who })),
    ];
  }

  /** Goes on with the members that this admin's device has confirmed. */
  async acceptMembers({ admin }: { readonly admin: PeerKey }): Promise<Result<null, PeerError>> {
    return (await this.#deps.memberConfirmation.accept(admin))
      ? ok(null)
      : badCommand('unknown-member', 'that device has not confirmed the members');
  }
}
