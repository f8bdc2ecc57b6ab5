/**
 * The group of one peer: none until the peer has founded, found or joined one. With the group come its door and the
 * signatures of its members. Here the peer also shows others that it belongs to the group, or may join it.
 */
import { must } from '../../../../shared/assert.ts';
import type { GoneOn } from '../../../../shared/model.ts';
import type { Entry } from '../../../../shared/protocol/types.ts';
import {
  branchesOf,
  createGroup,
  decodeRoots,
  encodeRoots,
  type Group,
  groupOf,
} from '../../keys/group-id.ts';
import type { InviteStore } from '../../keys/invite-store.ts';
import { createInvite, ticketOf } from '../../keys/invite.ts';
import {
  type Credentials,
  decodeCredentials,
  encodeCredentials,
} from '../../network/connection/credentials.ts';
import type { Arrival, Refusal } from '../../network/connections.ts';
import { Signatures } from '../../record/verification.ts';
import { AdmissionControl } from './admission.ts';
import type { Parts } from '../parts.ts';
import { refusalFor } from '../runtime/refusals.ts';

type Needs = Pick<
  Parts,
  'core' | 'identity' | 'isSigned' | 'options' | 'own' | 'store' | 'tickets'
>;

export class GroupState {
  readonly #peer: Needs;
  readonly #inviteStore: InviteStore;
  #group: Group | null = null;
  #door: AdmissionControl | null = null;
  #signatures: Signatures | null = null;
  #secret: Uint8Array | null = null;
  /** The credentials with which this peer joined; null for a founder. */
  #cameWith: Credentials | null = null;

  constructor(peer: Needs, inviteStore: InviteStore) {
    this.#peer = peer;
    this.#inviteStore = inviteStore;
    const stored = peer.store.stored.group;
    if (stored === null) return;
    const cameWith = decodeCredentials(stored.credentials);
    if (cameWith.ok) this.#cameWith = cameWith.value;
    this.enter(groupOf(must(decodeRoots(stored.roots), 'the store has checked the group')));
  }

  get group(): Group | null {
    return this.#group;
  }

  get door(): AdmissionControl | null {
    return this.#door;
  }

  get signatures(): Signatures | null {
    return this.#signatures;
  }

  /** The hash of the first entry: only those who were let into the group know it. Null while this peer has no history. */
  get secret(): Uint8Array | null {
    return this.#secret;
  }

  /** Where the group has gone on without some of its members, in the order of its log. */
  get branches(): readonly GoneOn[] {
    return this.#group === null ? [] : branchesOf(this.#group.roots);
  }

  /** Makes a new group, which this peer founds. */
  async create(): Promise<void> {
    const group = createGroup(this.#peer.identity.publicKey);
    this.enter(group);
    // Before anybody can hear of the group: a joiner that was waiting looks for an invite at once. If
    // this start fails, it is an invite that nobody will ever use.
    await this.keepInvite(group);
  }

  /** From now on this peer belongs to the group. */
  enter(group: Group): void {
    const { core, isSigned, own } = this.#peer;
    this.#group = group;
    this.#signatures = new Signatures(group.origin);
    this.#door = new AdmissionControl(group, {
      isProven: isSigned,
      mark: () => core.replica?.inspect().commitIndex ?? 0,
      hasQuorum: () => core.replica?.status().established === true,
      isCatchingUp: () => core.replica?.status().progress !== null,
      isRefused: (peer) => refusalFor(peer, core.known) !== null,
      say: (type, content) => own.sayUnasked(type, content),
    });
  }

  /** Stores the group, and its first entry if this peer founds it. */
  save({ origin, roots }: Group, first: Entry | null): Promise<void> {
    const cameWith =
      this.#cameWith === null ? new Uint8Array(0) : encodeCredentials(this.#cameWith);
    const group = { id: origin, roots: encodeRoots(roots), credentials: cameWith };
    return this.#peer.store.saveGroup(group, first);
  }

  /** Keeps an invite for other peers of this user on this machine, which then need to be given none. */
  async keepInvite({ id }: Group): Promise<void> {
    const { identity, options } = this.#peer;
    const ticket = ticketOf(identity, createInvite(identity, { until: 0, uses: 0 }));
    const kept = await this.#inviteStore.put({ group: id, ticket });
    if (!kept.ok) options.log.warn('invite-not-kept', { why: kept.error });
  }

  /** Takes a final entry. */
  noteFinal({ hash, seq }: Pick<Entry, 'hash' | 'seq'>): void {
    if (seq === 1) this.#secret = hash.slice();
  }

  /** The keys with which this peer knocks, or lets others in. */
  keys(): Promise<readonly Uint8Array[]> {
    return this.#door === null ? this.#peer.tickets.keys() : Promise.resolve(this.#door.keys());
  }

  /** The credentials of this peer. A member that has not read yet how it came shows those with which it joined. */
  credentials(knock: Uint8Array): Credentials {
    if (this.#door === null) {
      this.#cameWith = this.#peer.tickets.credentials(knock);
      return this.#cameWith;
    }
    const shown = this.#door.credentialsOf(this.#peer.identity.publicKey) ?? this.#cameWith;
    return must(shown, 'a member has founded the group, or has come with something');
  }

  /** Whether somebody may have a link; null lets them in. */
  judge(arrival: Arrival): Promise<Refusal | null> {
    return this.#door?.judge(arrival) ?? Promise.resolve(this.#peer.tickets.judge(arrival));
  }

  belongs(arrival: Arrival): boolean {
    return (this.#door ?? this.#peer.tickets).belongs(arrival);
  }
}
