/**
 * How a peer comes into a group that it does not belong to yet: with an invite link, with a code, or with an invite that
 * another peer of the same user keeps on this machine.
 */
import { must } from '../../../../shared/assert.ts';
import type { PeerKey } from '../../../../shared/model.ts';
import { bytesEqual, type Message } from '../../../../shared/protocol/types.ts';
import { entryBytes, type Invite, inviteBytes } from '../../../../shared/record/membership.ts';
import { type HeldInvite, isClosed } from '../../keys/invite-closure.ts';
import { type CodeKeys, keysOfCode } from '../../keys/join-code.ts';
import { groupOf, type Roots } from '../../keys/group-id.ts';
import { type Identity, identityWith, verifySignature } from '../../keys/identity.ts';
import { type Invitation, useTicket } from '../../keys/invite.ts';
import type { KeptInvite, InviteStore } from '../../keys/invite-store.ts';
import { type Credentials, leadsTo } from '../../network/connection/credentials.ts';
import { KNOCK_KEYS_MAX } from '../../network/connection/handshake.ts';
import type { Arrival, ConnectionRefused, Refusal } from '../../network/connections.ts';
import { Signatures } from '../../record/verification.ts';

/** The invite or the code that this user was given. */
export interface GivenInvite {
  readonly invite: Invitation | null;
  /** In the form of `parseCode`. */
  readonly code: string | null;
}

const NO_MEMBER: Refusal = {
  code: 'NOT_INVITED',
  message: 'the peer there does not show that it belongs to the group',
};

/** The invites and codes with which this peer can join. */
export class InviteCredentials {
  readonly #given: GivenInvite;
  readonly #store: InviteStore;
  readonly #who: PeerKey;
  #kept: readonly KeptInvite[] = [];
  #code: Promise<CodeKeys> | null = null;
  #codeKeys: CodeKeys | null = null;

  constructor({ publicKey }: Identity, given: GivenInvite, store: InviteStore) {
    this.#who = publicKey;
    this.#given = given;
    this.#store = store;
  }

  /** The keys with which to knock at a seed. Without an invite or a code these are the groups of other peers of this user. */
  async keys(): Promise<readonly Uint8Array[]> {
    const { code, invite } = this.#given;
    if (invite !== null) return [invite.group];
    if (code !== null) {
      this.#code ??= keysOfCode(code);
      this.#codeKeys = await this.#code;
      return [this.#codeKeys.knock];
    }
    this.#kept = await this.#store.newest(KNOCK_KEYS_MAX);
    return this.#kept.map(({ group }) => group);
  }

  /** The credentials of this peer where one of {@link keys} has opened the door. */
  credentials(knock: Uint8Array): Credentials {
    if (this.#codeKeys !== null) {
      const signature = identityWith(this.#codeKeys.privateKey).sign(entryBytes(this.#who));
      return { kind: 'caller', signature };
    }
    const invite = this.#given.invite ?? this.#kept.find(({ group }) => bytesEqual(group, knock));
    const { ticket } = must(invite, 'only an invite opens a door');
    return { kind: 'invited', admission: useTicket(ticket, this.#who) };
  }

  /** Whether the other end belongs to the group. Otherwise anybody with an old invite could play the group to a newcomer. */
  judge(arrival: Arrival): Refusal | null {
    return this.belongs(arrival) ? null : NO_MEMBER;
  }

  /** True for somebody who shows that a chain of invites leads to them from the founder of the group that is looked for. */
  belongs({ credentials, group, knock, peer }: Arrival): boolean {
    if (credentials.kind !== 'member' || !this.#isSought(credentials.roots, knock)) return false;
    return leadsTo(credentials, group, peer.key, verifySignature);
  }

  /** A code names no group. An invite names the group as it was then: since that it may have gone on. */
  #isSought(roots: Roots, knock: Uint8Array): boolean {
    const { id, origin } = groupOf(roots);
    return this.#codeKeys !== null || bytesEqual(id, knock) || bytesEqual(origin, knock);
  }

  /**
   * Whether a refusal is true, whoever says it: this peer sees by itself that what it joins with counts no more. `now`:
   * milliseconds since 1970.
   */
  isOver({ code, evidence }: Pick<ConnectionRefused, 'code' | 'evidence'>, now: number): boolean {
    const { invite } = this.#given;
    if (invite !== null && code === 'INVITE_EXPIRED') {
      const { until } = invite.ticket.invite;
      return until !== 0 && now > until;
    }
    if (invite !== null && code === 'NOT_INVITED' && !isMade(invite.ticket.invite)) return true;
    return (
      evidence !== undefined && this.#held().some((held) => isClosed(held, evidence, isSigned))
    );
  }

  #held(): readonly HeldInvite[] {
    const { invite } = this.#given;
    if (this.#codeKeys !== null) {
      const { publicKey: key } = identityWith(this.#codeKeys.privateKey);
      return [{ group: null, invite: { key, maker: '', uses: 1 } }];
    }
    const invites = invite === null ? this.#kept : [invite];
    return invites.map(({ group, ticket }) => ({ group, invite: ticket.invite }));
  }
}

/** Whether its maker has signed an invite: one that was mistyped or made up lets nobody in. */
function isMade({ maker, signature, ...terms }: Invite): boolean {
  return verifySignature(maker, inviteBytes(terms), signature);
}

function isSigned(origin: Uint8Array, message: Message): boolean {
  return new Signatures(origin).isProven(message);
}
