/** What a user can do about who belongs to the group: invites and codes, removals and admins, and comparing keys. */
import type {
  GroupCode,
  InviteTerms,
  InviteView,
  JoinCode,
  NodeError,
  PeerKey,
  SendOutcome,
} from '../../../../shared/model.ts';
import { belongs, letsIn } from '../../../../shared/model.ts';
import {
  encodeAppointment,
  encodeInvite,
  encodeKey,
} from '../../../../shared/record/membership.ts';
import { APPOINTMENT, INVITE, REMOVAL, REVOCATION } from '../../../../shared/record/record.ts';
import { err, ok, type Result } from '../../../../shared/result.ts';
import { groupCodeOf } from '../../keys/safety-number.ts';
import { createInvite, formatInvite, seedsFor, type Ticket, ticketOf } from '../../keys/invite.ts';
import { wallNow } from '../../clock.ts';
import { badCommand, NOT_READY } from './outbox.ts';
import type { Parts } from '../parts.ts';

const STILL_JOINING: NodeError = {
  code: 'NOT_READY',
  message: 'This peer is still joining. Wait until it has the history.',
  fatal: false,
};

/** Somebody who stands in for the admins can't decide about them: `shared/record/admins.ts`. */
const IS_ADMIN =
  'they were an admin before the group went on, and you only stand in: ask another admin';

type Needs = Pick<
  Parts,
  'core' | 'door' | 'group' | 'identity' | 'listening' | 'own' | 'ownLinks' | 'status'
>;

interface Removing {
  readonly who: PeerKey;
  readonly endsInvites?: boolean | undefined;
}

export class MembershipCommands {
  readonly #peer: Needs;

  constructor(peer: Needs) {
    this.#peer = peer;
  }

  /** Makes an invite, for everybody who has its link. Resolves once the disk has it, or with the reason why there is none. */
  async makeInvite(terms: InviteTerms): Promise<Result<InviteView, NodeError>> {
    await this.#peer.ownLinks.openUp();
    const made = createInvite(this.#peer.identity, terms);
    if (!(await this.#peer.own.sayUnasked(INVITE, encodeInvite(made)))) return err(NOT_READY);
    this.#peer.ownLinks.compareClocks();
    const view = this.invites().find(({ key }) => key === made.key);
    return view === undefined ? err(STILL_JOINING) : ok(view);
  }

  /** A link with which this peer's user can join anew, as somebody new. The group hears of this invite when it is used. */
  rejoinLink(): string | null {
    const { identity } = this.#peer;
    return this.#linkWith(ticketOf(identity, createInvite(identity, { until: 0, uses: 1 })));
  }

  /** Everybody's invites, the oldest first. */
  invites(): InviteView[] {
    const { door, identity } = this.#peer;
    const invites = [...(door()?.roster.invites.values() ?? [])];
    return invites.map((invite) => {
      const { isRevoked, key, maker, mark, until, used, uses } = invite;
      const isOwn = maker === identity.publicKey && mark !== null;
      const link = isOwn ? this.#linkWith(ticketOf(identity, { ...invite, mark })) : null;
      return { key, maker, until, uses, used, isRevoked, link };
    });
  }

  /** Takes back an invite; only its maker and admins can. Resolves like {@link removeMember}. */
  revokeInvite({ invite: key }: { readonly invite: PeerKey }, ref?: unknown): Promise<SendOutcome> {
    const invite = this.#peer.door()?.roster.invites.get(key);
    if (invite === undefined) return badCommand('there is no such invite');
    if (invite.maker !== this.#peer.identity.publicKey && !this.#isAdmin) {
      return badCommand('only its maker and admins can take back an invite');
    }
    return this.#peer.own.act(REVOCATION, encodeKey(key), ref);
  }

  /** Makes a code with which one person can join through this peer, as long as it runs. */
  async makeCode(): Promise<Result<JoinCode, NodeError>> {
    await this.#peer.ownLinks.openUp();
    const [door, listening] = [this.#peer.door(), this.#peer.listening()];
    if (door === null || listening === null) return err(NOT_READY);
    return ok({ ...(await door.makeCode(this.#peer.identity)), address: listening.address });
  }

  /**
   * Removes somebody from the group; only admins can. With `endsInvites` nobody can join with any earlier invite either.
   * Resolves once the disk has that, or with the reason why it was refused; the `accepted` event has the `ref`.
   */
  removeMember({ endsInvites = false, who }: Removing, ref?: unknown): Promise<SendOutcome> {
    if (!this.#isAdmin) return badCommand('only admins can remove somebody');
    if (who === this.#peer.identity.publicKey) {
      return badCommand('nobody can remove themselves: leave the group');
    }
    if (!this.#isMember(who)) return badCommand('there is no such member');
    if (!this.#mayDismiss(who)) return badCommand(IS_ADMIN);
    if (this.#peer.core.replica?.canDecideWithout(who) !== true) {
      return badCommand(
        'without them nothing could become final: wait until an earlier removal is final, or go on without them',
      );
    }
    this.#takeBackLinksOf(who, endsInvites);
    return this.#peer.own.act(REMOVAL, encodeKey(who), ref);
  }

  /**
   * Somebody who is removed still has the link that they came with, and could come again under another key. A member may
   * have been sent any other link, too. Those that they have made themselves end with the removal.
   */
  #takeBackLinksOf(who: PeerKey, all: boolean): void {
    const roster = this.#peer.door()?.roster;
    const cameWith = roster?.entrants.get(who)?.admission?.invite.key;
    for (const invite of roster?.invites.values() ?? []) {
      const mayHave = invite.key === cameWith || (all && invite.maker !== who);
      if (!mayHave || !letsIn(invite, wallNow())) continue;
      void this.#peer.own.sayUnasked(REVOCATION, encodeKey(invite.key));
    }
  }

  /** Makes somebody an admin, or takes that back; only admins can. Resolves like {@link removeMember}. */
  appoint(
    { isAdmin, who }: { readonly who: PeerKey; readonly isAdmin: boolean },
    ref?: unknown,
  ): Promise<SendOutcome> {
    if (!this.#isAdmin) return badCommand('only admins can appoint admins');
    if (!this.#isMember(who)) return badCommand('there is no such member');
    if (who === this.#peer.identity.publicKey) {
      return badCommand('only another admin can take that from you');
    }
    if (!isAdmin && !this.#mayDismiss(who)) return badCommand(IS_ADMIN);
    return this.#peer.own.act(APPOINTMENT, encodeAppointment({ who, isAdmin }), ref);
  }

  /** What members compare to be sure of each other's keys. */
  groupCode(): GroupCode {
    return groupCodeOf(this.#peer.status().members.filter(belongs));
  }

  get #isAdmin(): boolean {
    return this.#peer.door()?.roster.admins.has(this.#peer.identity.publicKey) === true;
  }

  #mayDismiss(who: PeerKey): boolean {
    const { door, identity } = this.#peer;
    return door()?.roster.mayDismiss(identity.publicKey, who) === true;
  }

  #isMember(who: PeerKey): boolean {
    return this.#peer.door()?.roster.isMember(who) === true;
  }

  /** The link of one of this peer's invites; null while this peer does not listen. */
  #linkWith(ticket: Ticket): string | null {
    const [group, listening] = [this.#peer.group(), this.#peer.listening()];
    if (group === null || listening === null) return null;
    const { groupName: name, id, members, peers } = this.#peer.status();
    const up = new Set(peers.filter(({ connected }) => connected).map((peer) => peer.id));
    const own = { id, address: listening.address, up: true };
    const others = members
      .filter((member) => member.id !== id && !member.departed && !member.removed)
      .map(({ id, address }) => ({ id, address, up: up.has(id) }));
    const by = members.find(({ key }) => key === this.#peer.identity.publicKey)?.name ?? '';
    return formatInvite({ group: group.id, ticket, name, by, seeds: seedsFor(own, others) });
  }
}
