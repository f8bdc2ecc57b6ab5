/**
 * The joining side of admission: the credentials of a peer that has no group yet. They come from an invite link, a join
 * code, or a local invite that another peer of the same user has stored on this machine.
 */
import { bytesEqual, type Message } from '../../../shared/protocol/types.ts';
import {
  admissionSignedBytes,
  type Invite,
  inviteSignedBytes,
} from '../../../shared/record/membership.ts';
import { must } from '../../../shared/util/assert.ts';
import { groupOf, type GroupRoots, isDirectChatRoots, isInvitedGroup } from '../keys/group-id.ts';
import { type Identity, identityFromPrivateKey, verifySignature } from '../keys/identity.ts';
import { type InviteToCheck, verifyInvalidInviteProof } from '../keys/invalid-invite-proof.ts';
import type { StoredInvite, InviteStore } from '../keys/invite-store.ts';
import { type ParsedInviteLink, admissionFor } from '../keys/invite.ts';
import { type JoinCodeKeys, deriveJoinCodeKeys } from '../keys/join-code.ts';
import { type Credentials, verifyMemberCredentials } from '../network/connection/credentials.ts';
import { KNOCK_KEYS_MAX } from '../network/connection/handshake.ts';
import type { AuthenticatedPeer, ConnectionRefused, Refusal } from '../network/connections.ts';
import { RecordVerifier } from '../record/verification.ts';

export interface JoinSecrets {
  readonly parsedLink: ParsedInviteLink | null;
  /** In the form of `parseJoinCode`. */
  readonly code: string | null;
  /** See `PeerOptions.isInviteRequested`. */
  readonly isInviteRequested?: boolean;
}

const NOT_A_MEMBER: Refusal = {
  code: 'NOT_INVITED',
  message: 'the remote peer has no proof of membership',
};

export class InviteCredentials {
  readonly #given: JoinSecrets;
  readonly #store: InviteStore;
  readonly #identity: Identity;
  #localInvites: readonly StoredInvite[] = [];
  #derivingCodeKeys: Promise<JoinCodeKeys> | null = null;
  #codeKeys: JoinCodeKeys | null = null;

  constructor(identity: Identity, given: JoinSecrets, store: InviteStore) {
    this.#identity = identity;
    this.#given = given;
    this.#store = store;
  }

  /** The group id in the invite link; null without a link. */
  get groupId(): Uint8Array | null {
    return this.#given.parsedLink?.groupId ?? null;
  }

  /** The keys to offer in a KNOCK. Without an invite or a code, these are the group ids of the user's local invites. */
  async keys(): Promise<readonly Uint8Array[]> {
    const { code, parsedLink } = this.#given;
    if (parsedLink !== null) return [parsedLink.groupId];
    if (code !== null) {
      this.#derivingCodeKeys ??= deriveJoinCodeKeys(code);
      this.#codeKeys = await this.#derivingCodeKeys;
      return [this.#codeKeys.knock];
    }
    this.#localInvites = await this.#store.newest(KNOCK_KEYS_MAX);
    return this.#localInvites.map(({ groupId }) => groupId);
  }

  /** The credentials for `knock`, the key from {@link keys} that the other side has accepted. */
  credentials(knock: Uint8Array): Credentials {
    if (this.#codeKeys !== null) {
      const signature = identityFromPrivateKey(this.#codeKeys.privateKey).sign(
        admissionSignedBytes(this.#identity.publicKey),
      );
      return { kind: 'join-code', signature };
    }
    const invite =
      this.#given.parsedLink ??
      this.#localInvites.find(({ groupId }) => bytesEqual(groupId, knock));
    const { bearerInvite } = must(invite, 'an accepted key belongs to an invite');
    const person = this.#given.parsedLink?.person;
    return {
      kind: 'invited',
      admission: admissionFor(bearerInvite, this.#identity),
      ...(person && { person }),
    };
  }

  /** Requires proof of membership from the other side. Without it, any holder of an old invite could impersonate the group. */
  authorise(remote: AuthenticatedPeer): Refusal | null {
    return this.isMemberBySignatures(remote) ? null : NOT_A_MEMBER;
  }

  /** Whether the peer has a valid invite chain from the founder of the group to be joined. */
  isMemberBySignatures({ credentials, groupId, knock, peer }: AuthenticatedPeer): boolean {
    if (credentials.kind !== 'member' || !this.#isInvitedGroup(credentials.roots, knock))
      return false;
    return verifyMemberCredentials(credentials, groupId, peer.key);
  }

  /** A join code names no group. An invite names the group id at its creation, and the group may have forked since. */
  #isInvitedGroup(roots: GroupRoots, knock: Uint8Array): boolean {
    if (this.#given.isInviteRequested === true && isDirectChatRoots(roots)) return false;
    return (
      this.#codeKeys !== null ||
      isInvitedGroup(groupOf(roots), knock, this.#given.parsedLink?.origin)
    );
  }

  /**
   * Whether this peer can verify by itself that its invite is invalid, whichever peer refused it. `now` is wall-clock
   * time.
   */
  isInvalid(
    { code, evidence }: Pick<ConnectionRefused, 'code' | 'evidence'>,
    now: number,
  ): boolean {
    const { parsedLink } = this.#given;
    if (parsedLink !== null && code === 'INVITE_EXPIRED') {
      const { until } = parsedLink.bearerInvite.invite;
      return until !== 0 && now > until;
    }
    if (
      parsedLink !== null &&
      code === 'NOT_INVITED' &&
      !isSignedByMaker(parsedLink.bearerInvite.invite)
    )
      return true;
    return (
      evidence !== undefined &&
      this.#heldInvites().some((held) =>
        verifyInvalidInviteProof(held, evidence, hasValidSignature),
      )
    );
  }

  #heldInvites(): readonly InviteToCheck[] {
    const { parsedLink } = this.#given;
    if (this.#codeKeys !== null) {
      const { publicKey: key } = identityFromPrivateKey(this.#codeKeys.privateKey);
      return [{ groupId: null, invite: { key, maker: '', uses: 1 } }];
    }
    const invites = parsedLink === null ? this.#localInvites : [parsedLink];
    return invites.map(({ groupId, bearerInvite }) => ({ groupId, invite: bearerInvite.invite }));
  }
}

/** Verifies the maker's signature, which a mistyped or fabricated invite lacks. */
function isSignedByMaker({ maker, signature, ...terms }: Invite): boolean {
  return verifySignature(maker, inviteSignedBytes(terms), signature);
}

function hasValidSignature(origin: Uint8Array, message: Message): boolean {
  return new RecordVerifier(origin).isSignedByAuthor(message);
}
