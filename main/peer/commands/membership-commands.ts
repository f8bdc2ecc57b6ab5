/** The user's membership commands: invites, join codes, removals, admin appointments, and the group's safety number. */
import { isUsableWithinGrace } from '../../../shared/invites/grace.ts';
import { usesMailbox } from '../../../shared/mailbox/availability.ts';
import { clubServersIn } from '../../../shared/mailbox/club-server.ts';
import {
  type DeviceOrPersonKey,
  firstDeviceOf,
  isFormerMember,
  type InviteKey,
  type InviteTerms,
  type InviteView,
  isCurrentMember,
  type JoinCode,
  type MemberDevice,
  type PeerError,
  type PersonKey,
  type SafetyNumber,
  type SendOutcome,
} from '../../../shared/model.ts';
import { seniorNamesakeOf } from '../../../shared/names.ts';
import { personsOf, selfMemberOf } from '../../../shared/persons.ts';
import type { BrowserPolicy } from '../../../shared/record/directories/learner-directory.ts';
import type { Appointment, RecordedInvite } from '../../../shared/record/membership.ts';
import {
  APPOINTMENT,
  APPROVAL_INVITE,
  BROWSER_POLICY,
  INHERITANCE,
  INVITE,
  INVITE_RESTRICTION,
  REMOVAL,
  REPLACEMENT,
  REVOCATION,
} from '../../../shared/record/record-types.ts';
import type { InviteState } from '../../../shared/record/roster/roster-state.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import {
  hasDhtAddress,
  isLoopbackHost,
  parseAddressList,
  withDhtKeys,
} from '../../util/addresses.ts';
import { wallNow } from '../../util/clock.ts';
import {
  CLOSED_BEFORE_STORED,
  badCommand,
  MEMBERS_UNCONFIRMED,
  onlyAdminsCan,
} from '../command-errors.ts';
import {
  createInvite,
  formatInvite,
  type SeedCandidate,
  seedsFor,
  type BearerInvite,
  bearerInviteOf,
} from '../keys/invite.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { linkKeyOf } from '../keys/link-keys.ts';
import { safetyNumberOf } from '../keys/safety-number.ts';
import type { ServiceParts } from '../services/parts.ts';
import { humansOf, isServerMember, SERVER_NAME } from '../../../shared/mailbox/server-member.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { approvalKeyOf } from '../../../shared/record/roster/approvals.ts';
import type { Tapped } from '../../../shared/taps.ts';
import { secureRandomBytes } from '../keys/identity.ts';
import { type Prepared, submit } from './prepared.ts';

/** The lifetime of an invite that answers a request. The guest uses it at once. */
const REQUESTED_INVITE_MS = 10 * 60_000;

export const STILL_JOINING: PeerError = {
  code: 'NOT_READY',
  message: 'This peer is still joining. Wait until it has the history.',
  fatal: false,
  reason: 'still-joining',
};

/** A member that became an admin by a fork can't remove or demote earlier admins (roster/admins.ts). The message text must not change. */
const EARLIER_ADMIN_REJECTION = badCommand(
  'earlier-admin',
  'they were an admin before the group went on, and you only stand in: ask another admin',
);

const DIRECT_CHAT_REJECTION = badCommand(
  'direct-chat',
  'this is a chat of two: nobody else can be invited',
);

export type MembershipCommandsDeps = Pick<
  ServiceParts,
  | 'clockMonitor'
  | 'directories'
  | 'group'
  | 'identity'
  | 'missingRecords'
  | 'network'
  | 'options'
  | 'outbox'
  | 'runner'
  | 'status'
>;

interface Removal {
  readonly who: DeviceOrPersonKey;
  readonly revokesInvites?: boolean | undefined;
  /** The removed member's heir: the person as whom they have joined again, known by the same name or by a claim. */
  readonly replacedBy?: PersonKey | undefined;
}

/** Commands resolve when their record is durable or rejected. */
export class MembershipCommands {
  readonly #deps: MembershipCommandsDeps;

  constructor(deps: MembershipCommandsDeps) {
    this.#deps = deps;
  }

  /** Resolves once the invite's record is durable, or with the rejection. */
  makeInvite(terms: InviteTerms): Promise<Result<InviteView, PeerError>> {
    return this.prepareInvite(terms).then(submit);
  }

  async prepareInvite(terms: InviteTerms): Promise<Prepared<InviteView>> {
    const { clockMonitor, group, identity, outbox } = this.#deps;
    if (group.roster.direct) return DIRECT_CHAT_REJECTION;
    if (this.#deps.missingRecords.areRightsUnknown) return MEMBERS_UNCONFIRMED;
    const { until, uses } = terms;
    const asks = terms.asks === true || !group.roster.mayLetIn(group.self);
    const approvalKeys = asks ? await createApprovalKeys() : {};
    const invite = { ...createInvite(identity, { until, uses, ...approvalKeys }), ...approvalKeys };
    return ok(async () => {
      if (!(await outbox.sendWithoutEvent(asks ? APPROVAL_INVITE : INVITE, invite)))
        return err(CLOSED_BEFORE_STORED);
      clockMonitor.check();
      const recorded = group.roster.invites.get(invite.key);
      return recorded === undefined ? err(STILL_JOINING) : ok(this.toInviteView(recorded));
    });
  }

  /**
   * The single-use link that answers an invite request; null if this peer can't invite. Like a join code, it is not recorded in the
   * log until it is used.
   */
  requestedLink(): string | null {
    const { clockMonitor, group, identity } = this.#deps;
    if (!group.mayInvite) return null;
    // Each member judges the expiry by its own clock.
    clockMonitor.check();
    const until = wallNow() + Math.min(clockMonitor.fastestAheadMs, DAY_MS) + REQUESTED_INVITE_MS;
    const invite = createInvite(identity, { until, uses: 1 });
    group.admissionControl?.requestedInvites.add(invite.key);
    return this.inviteLinkOf(bearerInviteOf(identity, invite));
  }

  /** All members' invites for other people, oldest first. */
  invites(): InviteView[] {
    const invites = [...this.#deps.group.roster.invites.values()];
    return invites
      .filter(({ device }) => device === undefined)
      .map((invite) => this.toInviteView(invite));
  }

  toInviteView(invite: InviteState): InviteView {
    const { group, identity } = this.#deps;
    const { device, isRevoked, key, madeAt, maker, nonce, until, used, uses } = invite;
    const canDeriveLink = maker === identity.publicKey && nonce !== null && device !== 'recovery';
    const link = canDeriveLink
      ? this.inviteLinkOf(bearerInviteOf(identity, { ...invite, nonce }))
      : null;
    const deviceFields = device && { device, makerDevice: maker };
    return {
      key,
      maker: group.personOf(maker),
      until,
      uses,
      ...(invite.approvalBox !== undefined && { asks: true }),
      used,
      isRevoked,
      ...(madeAt !== undefined && { madeAt }),
      link,
      ...deviceFields,
    };
  }

  /** Only the invite's maker and admins may revoke it. */
  async revokeInvite({ inviteKey: key }: { readonly inviteKey: InviteKey }): Promise<SendOutcome> {
    const { group, outbox } = this.#deps;
    const invite = group.roster.invites.get(key);
    if (invite === undefined) return badCommand('unknown-invite', 'there is no such invite');
    if (!group.isSelfPerson(invite.maker) && !group.isAdmin) {
      return badCommand('not-owner', 'only its maker and admins can take back an invite');
    }
    return outbox.send(REVOCATION, { inviteKey: key });
  }

  /** Makes a one-time join code. It is valid at this peer only, and while it runs. */
  async makeJoinCode(): Promise<Result<JoinCode, PeerError>> {
    const { group, identity, network } = this.#deps;
    if (group.roster.direct) return DIRECT_CHAT_REJECTION;
    if (this.#deps.missingRecords.areRightsUnknown) return MEMBERS_UNCONFIRMED;
    const { knownGroup } = group;
    const { listening } = network;
    if (knownGroup === null || listening === null)
      return err({
        ...CLOSED_BEFORE_STORED,
        message: 'This peer is not listening, so nobody could use a code.',
        reason: 'not-listening',
      });
    return ok({
      ...(await knownGroup.admissionControl.joinCodes.issue(identity)),
      address: listening.address,
    });
  }

  /** For admins. `revokesInvites` also revokes the other members' open invites for new people. */
  async removeMember({
    replacedBy,
    revokesInvites = false,
    who: key,
  }: Removal): Promise<SendOutcome> {
    const { group, options, outbox, runner, status } = this.#deps;
    const person = group.personOf(key);
    if (!group.isAdmin) return onlyAdminsCan('remove somebody');
    if (group.isSelfPerson(person)) {
      return badCommand('self-target', 'nobody can remove themselves: leave the group');
    }
    if (!group.roster.isPersonAuthorised(person))
      return badCommand('unknown-member', 'there is no such member');
    if (!group.roster.mayRemoveOrDemote(group.self, person)) return EARLIER_ADMIN_REJECTION;
    const { members } = status.current();
    const isClaimed = replacedBy !== undefined && group.roster.heirClaimOf(replacedBy) === person;
    if (replacedBy !== undefined && !isClaimed && !canReplace(members, replacedBy, person))
      return badCommand('unknown-member', 'only a later member of the same name can replace them');
    const devices = group.roster.unretiredDevicesOf(person);
    // By mail the other members learn of the takeover that follows.
    const takesOver =
      options.takesOver === 'if-named-or-excluding' &&
      !group.hasTypedIds &&
      usesMailbox(status.current());
    if (!takesOver && runner.replica?.canDecideWithout(...devices) !== true) {
      return badCommand(
        'needed-for-quorum',
        'without them nothing could become final: wait until an earlier removal is final, or go on without them',
      );
    }
    this.#revokeInvitesOf(person, revokesInvites);
    const type = isClaimed ? INHERITANCE : REPLACEMENT;
    if (replacedBy !== undefined) void outbox.sendWithoutEvent(type, { who: replacedBy });
    return outbox.send(REMOVAL, { who: person });
  }

  /**
   * Revokes the invite that `person` joined with, because a removed member could rejoin with it under a new key. `revokesInvites` also revokes
   * other members' invites for new people, whose links `person` may have seen. The removal itself invalidates `person`'s own invites.
   */
  #revokeInvitesOf(person: PersonKey, revokesInvites: boolean): void {
    const roster = this.#deps.group.roster;
    const device = firstDeviceOf(person);
    const usedInvite = roster.admittedDevices.get(device)?.admission?.invite.key;
    for (const invite of roster.invites.values()) {
      const mayHaveLink =
        invite.key === usedInvite ||
        roster.approvals.has(approvalKeyOf({ invite: invite.key, applicant: device })) ||
        (revokesInvites && invite.device === undefined && roster.personOf(invite.maker) !== person);
      if (!mayHaveLink || !isUsableWithinGrace(invite, wallNow())) continue;
      void this.#deps.outbox.sendWithoutEvent(REVOCATION, { inviteKey: invite.key });
    }
  }

  /** Grants or revokes admin rights; for admins. */
  async setAdmin({ isAdmin, tap, who }: Appointment & Tapped): Promise<SendOutcome> {
    const { group, outbox } = this.#deps;
    if (!group.isAdmin) return onlyAdminsCan('appoint admins');
    if (!group.roster.isPersonAuthorised(who))
      return badCommand('unknown-member', 'there is no such member');
    if (group.isSelfPerson(who)) {
      return badCommand('self-target', 'only another admin can take that from you');
    }
    if (!isAdmin && !group.roster.mayRemoveOrDemote(group.self, who))
      return EARLIER_ADMIN_REJECTION;
    return outbox.send(APPOINTMENT, { who: group.personOf(who), isAdmin }, tap);
  }

  /** Forbids or allows browsers; for admins. */
  async allowBrowsers(policy: BrowserPolicy): Promise<SendOutcome> {
    const { group, network, outbox } = this.#deps;
    if (!group.isAdmin) return onlyAdminsCan('forbid or allow browsers');
    if (!policy.isAllowed && network.isLearner) {
      return badCommand(
        'self-target',
        'a browser can not forbid browsers: it would lock itself out',
      );
    }
    return outbox.send(BROWSER_POLICY, policy);
  }

  /** Leaves it to admins to let people in, or to every member again; for admins. */
  async restrictInvites({ isOn, tap }: { readonly isOn: boolean } & Tapped): Promise<SendOutcome> {
    const { group, outbox } = this.#deps;
    if (group.roster.direct) return DIRECT_CHAT_REJECTION;
    if (!group.isAdmin) return onlyAdminsCan('say who lets people in');
    return outbox.send(INVITE_RESTRICTION, { isOn }, tap);
  }

  /** The safety number that members compare to verify each other's keys. */
  safetyNumber(): SafetyNumber {
    return safetyNumberOf(this.#deps.status.current().members, this.#deps.group.selfPerson);
  }

  /** The link of one of this peer's invites; null while this peer does not listen. */
  inviteLinkOf(bearerInvite: BearerInvite): string | null {
    const group = this.#deps.group.knownGroup;
    const listening = this.#deps.network.listening;
    if (group === null || listening === null) return null;
    const status = this.#deps.status.current();
    const { groupName, id, members, peers } = status;
    const up = new Set(peers.filter(({ connected }) => connected).map((peer) => peer.id));
    const own = { id, address: listening.address, up: true };
    const others = members
      .filter((member) => member.id !== id && !isFormerMember(member))
      .map(({ id, address }) => ({ id, address, up: up.has(id) }));
    // An approval invite names no person.
    const isAnonymous = bearerInvite.invite.approvalBox !== undefined;
    const ownName = isAnonymous ? '' : (selfMemberOf(status)?.name ?? '');
    const isServer = isServerMember(status, status.key);
    const inviterName = isServer ? SERVER_NAME : ownName;
    const { roster } = this.#deps.group;
    // The device that opens a link to public servers takes it for the user's yes.
    const isLocal = bearerInvite.invite.device !== undefined && status.awaitsConsent === true;
    const relays = isLocal ? [] : this.#deps.directories.mail.relays(roster);
    const seeds = usefulSeeds(this.#seedsOf(bearerInvite, own, others, relays.length > 0), relays);
    const hasPeople = isServer && humansOf(status).some(isCurrentMember);
    return formatInvite({
      groupId: group.id,
      origin: group.origin,
      bearerInvite,
      person: this.#deps.group.selfPerson,
      groupName,
      inviterName,
      ...(hasPeople && { hasPeople }),
      relays,
      seeds: isLocal ? seeds.filter((seed) => !hasDhtAddress(seed)) : seeds,
    });
  }

  /**
   * A link names its own DHT key, and no member's. A recovery link must work without its maker: by mail, or else by the members' keys,
   * until those change.
   */
  #seedsOf(
    { invite }: BearerInvite,
    own: SeedCandidate,
    others: readonly SeedCandidate[],
    hasRelays: boolean,
  ): readonly string[] {
    const { identity, network } = this.#deps;
    const isRecovery = invite.device === 'recovery';
    if (isRecovery && !hasRelays) return seedsFor(own, others);
    const hasKey = !isRecovery && network.dhtMode !== 'off' && !network.isLearner;
    const keys = hasKey ? [linkKeyOf(identity, invite.key).publicKey] : [];
    return seedsFor(
      { ...own, address: withDhtKeys(own.address, keys) },
      others.map((other) => ({ ...other, address: withDhtKeys(other.address, []) })),
      hasRelays,
    );
  }
}

async function createApprovalKeys(): Promise<
  Pick<RecordedInvite, 'approvalBox' | 'approvalSecret'>
> {
  const { x25519PublicKeyOf } = await import('../sealing/note-sealer.ts');
  const approvalSecret = secureRandomBytes(KEY_BYTES);
  return { approvalBox: x25519PublicKeyOf(approvalSecret), approvalSecret };
}

/** A club server's peer listens on loopback, which only the guests of a trial on plain http can reach. */
function usefulSeeds(seeds: readonly string[], relays: readonly string[]): readonly string[] {
  const isHosted = clubServersIn(relays).some(({ origin }) => origin.startsWith('https:'));
  return isHosted ? seeds.filter((seed) => !parseAddressList(seed).every(isLoopbackHost)) : seeds;
}

function canReplace(
  members: readonly MemberDevice[],
  later: PersonKey,
  earlier: PersonKey,
): boolean {
  const member = personsOf(members).find(({ key }) => key === later);
  if (member === undefined || isFormerMember(member)) return false;
  return seniorNamesakeOf(members, member)?.key === earlier;
}
