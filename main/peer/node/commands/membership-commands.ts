/** What a user can do about who belongs to the group: invites and codes, removals and admins, and comparing keys. */
import {
  belongs,
  type GroupCode,
  type InviteTerms,
  type InviteView,
  type JoinCode,
  letsIn,
  type NodeError,
  type PeerKey,
  type SendOutcome,
} from '../../../../shared/model.ts';
import {
  encodeAppointment,
  encodeInvite,
  encodeKey,
} from '../../../../shared/record/membership.ts';
import { APPOINTMENT, INVITE, REMOVAL, REVOCATION } from '../../../../shared/record/record.ts';
import { err, ok, type Result } from '../../../../shared/result.ts';
import { wallNow } from '../../clock.ts';
import type { Identity } from '../../keys/identity.ts';
import { createInvite, formatInvite, seedsFor, type Ticket, ticketOf } from '../../keys/invite.ts';
import { groupCodeOf } from '../../keys/safety-number.ts';
import type { GroupState } from '../membership/group-state.ts';
import type { ClockMonitor } from '../runtime/clock-monitor.ts';
import type { CoreRunner } from '../runtime/core-runner.ts';
import type { PeerNetwork } from '../runtime/network.ts';
import type { StatusReporter } from '../runtime/status-reporter.ts';
import { badCommand, NOT_READY, type Outbox } from './outbox.ts';

const STILL_JOINING: NodeError = {
  code: 'NOT_READY',
  message: 'This peer is still joining. Wait until it has the history.',
  fatal: false,
};

/** Somebody who stands in for the admins can't decide about them: `shared/record/admins.ts`. */
const IS_ADMIN =
  'they were an admin before the group went on, and you only stand in: ask another admin';

export interface MembershipCommandsDeps {
  readonly clocks: Pick<ClockMonitor, 'check'>;
  readonly core: CoreRunner;
  readonly group: GroupState;
  readonly identity: Identity;
  readonly network: PeerNetwork;
  readonly outbox: Outbox;
  readonly status: StatusReporter;
}

interface Removing {
  readonly who: PeerKey;
  readonly endsInvites?: boolean | undefined;
}

export class MembershipCommands {
  readonly #deps: MembershipCommandsDeps;

  constructor(deps: MembershipCommandsDeps) {
    this.#deps = deps;
  }

  /** Makes an invite, for everybody who has its link. Resolves once the disk has it, or with the reason why there is none. */
  async makeInvite(terms: InviteTerms): Promise<Result<InviteView, NodeError>> {
    await this.#deps.network.openUp();
    const made = createInvite(this.#deps.identity, terms);
    if (!(await this.#deps.outbox.sayUnasked(INVITE, encodeInvite(made)))) return err(NOT_READY);
    this.#deps.clocks.check();
    const view = this.invites().find(({ key }) => key === made.key);
    return view === undefined ? err(STILL_JOINING) : ok(view);
  }

  /** A link with which this peer's user can join anew, as somebody new. The group hears of this invite when it is used. */
  rejoinLink(): string | null {
    const { identity } = this.#deps;
    return this.#linkWith(ticketOf(identity, createInvite(identity, { until: 0, uses: 1 })));
  }

  /** Everybody's invites, the oldest first. */
  invites(): InviteView[] {
    const { group, identity } = this.#deps;
    const invites = [...(group.roster?.invites.values() ?? [])];
    return invites.map((invite) => {
      const { isRevoked, key, maker, mark, until, used, uses } = invite;
      const isOwn = maker === identity.publicKey && mark !== null;
      const link = isOwn ? this.#linkWith(ticketOf(identity, { ...invite, mark })) : null;
      return { key, maker, until, uses, used, isRevoked, link };
    });
  }

  /** Takes back an invite; only its maker and admins can. Resolves like {@link removeMember}. */
  revokeInvite({ invite: key }: { readonly invite: PeerKey }, ref?: unknown): Promise<SendOutcome> {
    const invite = this.#deps.group.roster?.invites.get(key);
    if (invite === undefined) return badCommand('there is no such invite');
    if (invite.maker !== this.#deps.identity.publicKey && !this.#deps.group.isAdmin) {
      return badCommand('only its maker and admins can take back an invite');
    }
    return this.#deps.outbox.act(REVOCATION, encodeKey(key), ref);
  }

  /** Makes a code with which one person can join through this peer, as long as it runs. */
  async makeCode(): Promise<Result<JoinCode, NodeError>> {
    await this.#deps.network.openUp();
    const [admission, listening] = [this.#deps.group.admission, this.#deps.network.listening];
    if (admission === null || listening === null) return err(NOT_READY);
    return ok({ ...(await admission.makeCode(this.#deps.identity)), address: listening.address });
  }

  /**
   * Removes somebody from the group; only admins can. With `endsInvites` nobody can join with any earlier invite either.
   * Resolves once the disk has that, or with the reason why it was refused; the `accepted` event has the `ref`.
   */
  removeMember({ endsInvites = false, who }: Removing, ref?: unknown): Promise<SendOutcome> {
    if (!this.#deps.group.isAdmin) return badCommand('only admins can remove somebody');
    if (who === this.#deps.identity.publicKey) {
      return badCommand('nobody can remove themselves: leave the group');
    }
    if (!this.#isMember(who)) return badCommand('there is no such member');
    if (!this.#mayDismiss(who)) return badCommand(IS_ADMIN);
    if (this.#deps.core.replica?.canDecideWithout(who) !== true) {
      return badCommand(
        'without them nothing could become final: wait until an earlier removal is final, or go on without them',
      );
    }
    this.#revokeInvitesOf(who, endsInvites);
    return this.#deps.outbox.act(REMOVAL, encodeKey(who), ref);
  }

  /**
   * Somebody who is removed still has the link that they came with, and could come again under another key. A member may
   * have been sent any other link, too. Those that they have made themselves end with the removal.
   */
  #revokeInvitesOf(who: PeerKey, all: boolean): void {
    const roster = this.#deps.group.roster;
    const cameWith = roster?.entrants.get(who)?.admission?.invite.key;
    for (const invite of roster?.invites.values() ?? []) {
      const mayHave = invite.key === cameWith || (all && invite.maker !== who);
      if (!mayHave || !letsIn(invite, wallNow())) continue;
      void this.#deps.outbox.sayUnasked(REVOCATION, encodeKey(invite.key));
    }
  }

  /** Makes somebody an admin, or takes that back; only admins can. Resolves like {@link removeMember}. */
  appoint(
    { isAdmin, who }: { readonly who: PeerKey; readonly isAdmin: boolean },
    ref?: unknown,
  ): Promise<SendOutcome> {
    if (!this.#deps.group.isAdmin) return badCommand('only admins can appoint admins');
    if (!this.#isMember(who)) return badCommand('there is no such member');
    if (who === this.#deps.identity.publicKey) {
      return badCommand('only another admin can take that from you');
    }
    if (!isAdmin && !this.#mayDismiss(who)) return badCommand(IS_ADMIN);
    return this.#deps.outbox.act(APPOINTMENT, encodeAppointment({ who, isAdmin }), ref);
  }

  /** What members compare to be sure of each other's keys. */
  groupCode(): GroupCode {
    return groupCodeOf(this.#deps.status.current().members.filter(belongs));
  }

  #mayDismiss(who: PeerKey): boolean {
    const { group, identity } = this.#deps;
    return group.roster?.mayDismiss(identity.publicKey, who) === true;
  }

  #isMember(who: PeerKey): boolean {
    return this.#deps.group.roster?.isMember(who) === true;
  }

  /** The link of one of this peer's invites; null while this peer does not listen. */
  #linkWith(ticket: Ticket): string | null {
    const [group, listening] = [this.#deps.group.current, this.#deps.network.listening];
    if (group === null || listening === null) return null;
    const { groupName: name, id, members, peers } = this.#deps.status.current();
    const up = new Set(peers.filter(({ connected }) => connected).map((peer) => peer.id));
    const own = { id, address: listening.address, up: true };
    const others = members
      .filter((member) => member.id !== id && !member.departed && !member.removed)
      .map(({ id, address }) => ({ id, address, up: up.has(id) }));
    const by = members.find(({ key }) => key === this.#deps.identity.publicKey)?.name ?? '';
    return formatInvite({ group: group.id, ticket, name, by, seeds: seedsFor(own, others) });
  }
}
