/**
 * Group membership, derived from the membership records in log order. Peers with the same final messages agree on it,
 * so a single-use invite admits one peer even if two use it concurrently.
 *
 * Pending records apply provisionally, so that admissions and removals take effect without a quorum. They are
 * re-evaluated in log order when they become final.
 */
import {
  type ForkPoint,
  type InviteKey,
  type PeerKey,
  type PersonKey,
  personOf,
  type Seq,
} from '../model.ts';
import type { Message, MessageId } from '../protocol/types.ts';
import { Admins, ForkHistory } from './admins.ts';
import {
  type Admission,
  type Appointment,
  admissionSignedBytes,
  type Invite,
  inviteSignedBytes,
  type MadeInvite,
} from './membership.ts';
import { ADMISSION, APPOINTMENT, INVITE, needsAdmin, REMOVAL } from './record.ts';
import { type Payload, payloadOf } from './payload.ts';

/** A member's admission, as recorded in the log. */
export interface AdmittedMember {
  /** Null for the founder. */
  readonly admission: Admission | null;
  /** The seq of the admitting message; null while that is pending. */
  readonly seq: Seq | null;
  /** The admitting message; null for the founder. It serves as proof to a member that has not received it yet. */
  readonly voucher: Message | null;
}

/** An invite with its use count and revocation state. */
export interface InviteState extends Invite {
  /** See {@link MadeInvite}; null if the invite is known only from admissions that used it. */
  readonly mark: Uint8Array | null;
  readonly used: number;
  readonly isRevoked: boolean;
}

/** Outcomes that depend on the group's state, and cannot be read from a single entry. */
export interface Decisions {
  /** The group's forks. */
  readonly branches: readonly ForkPoint[];
  /** The removals that took effect. Others came too late, or their authors were not admins. */
  readonly removals: readonly MessageId[];
  /** The seqs of admin-only records whose author was an admin. */
  readonly byAdmins: ReadonlySet<Seq>;
  /** Every member ever admitted: the seq of the admission, and that of the removal or Infinity. */
  readonly members: ReadonlyMap<PersonKey, readonly [from: Seq, until: Seq]>;
}

/** Why an admission is rejected. */
export type AdmissionProblem =
  /** The maker's signature, or the one made with the invite's private key, is invalid. */
  | 'false'
  /** An admin has removed its maker. */
  | 'maker'
  /** The invite's maker is not known to this peer yet. */
  | 'unknown'
  | 'expired'
  | 'revoked'
  | 'used'
  /** An admin has removed the joining peer. */
  | 'removed';

/** Verifies a signature against a public key. */
export type Verify = (key: PeerKey, bytes: Uint8Array, signature: Uint8Array) => boolean;

/** Whether both signatures of an admission are valid. */
type AreSigned = (admission: Admission) => boolean;

/** Signature checks that the caller provides. */
export interface RosterChecks {
  /** Whether a message has its author's valid signature. */
  readonly isProven: (message: Message) => boolean;
  readonly verify: Verify;
}

/** The seq used for a pending message: it sorts after all final ones. */
const LAST: Seq = Infinity;

/** Members, admins and invites at one point of a group's history. */
class Belonging {
  /** Every member ever admitted. */
  readonly entrants: Map<PeerKey, AdmittedMember>;
  readonly ranks: Admins;
  /** Removed members, each with the removal. They cannot rejoin under the same key. */
  readonly removed: Map<PersonKey, Message>;
  readonly invites: Map<InviteKey, InviteState>;
  /** Revocations and appointments by the key that they concern, retained as proof for other peers. */
  readonly shown: Map<PeerKey, Message>;
  /** Computed lazily. */
  #admins: ReadonlySet<PersonKey> | null = null;

  constructor(from: Pick<Belonging, 'entrants' | 'ranks' | 'removed' | 'invites' | 'shown'>) {
    this.entrants = new Map(from.entrants);
    this.ranks = from.ranks.copy();
    this.removed = new Map(from.removed);
    this.invites = new Map(from.invites);
    this.shown = new Map(from.shown);
  }

  get admins(): ReadonlySet<PersonKey> {
    this.#admins ??= this.ranks.all(LAST);
    return this.#admins;
  }

  /** Called when a member has joined a fork, which may change who is an admin. */
  noteArrival(): void {
    this.#admins = null;
  }

  isMember(who: PeerKey): boolean {
    return this.entrants.has(who) && !this.removed.has(personOf(who));
  }

  /** Applies a membership record. Records by non-members are ignored. */
  apply(message: Message, seq: Seq | null, areSigned: AreSigned): void {
    if (!this.isMember(message.author)) return;
    const said = payloadOf(message.body);
    switch (said.kind) {
      case 'invite':
        return this.#offer(personOf(message.author), said);
      case 'admission':
        return this.#admit(said, { message, seq, areSigned });
      case 'revocation':
        return this.#revoke(message, said, seq ?? LAST);
      case 'removal':
        return this.#remove(message, said, seq ?? LAST);
      case 'appointment':
        return this.#appoint(message, said, seq ?? LAST);
      default:
    }
  }

  #offer(maker: PersonKey, { key, mark, signature, until, uses }: MadeInvite): void {
    const used = this.invites.get(key)?.used ?? 0;
    const invite = { maker, key, until, uses, signature };
    this.invites.set(key, { ...invite, mark, used, isRevoked: false });
  }

  #admit(
    admission: Admission,
    { areSigned, message, seq }: { message: Message; seq: Seq | null; areSigned: AreSigned },
  ): void {
    const { invite, who } = admission;
    if (this.entrants.has(who)) return;
    if (this.problemWith(admission, message.sentAt, areSigned) !== null) return;
    const unheardOf = { ...invite, mark: null, used: 0, isRevoked: false };
    const known = this.invites.get(invite.key) ?? unheardOf;
    this.invites.set(invite.key, { ...known, used: known.used + 1 });
    this.entrants.set(who, { admission, seq, voucher: message });
  }

  #revoke(by: Message, { invite: key }: Extract<Payload, { kind: 'revocation' }>, seq: Seq): void {
    const invite = this.invites.get(key);
    if (invite === undefined || invite.isRevoked) return;
    const author = personOf(by.author);
    if (invite.maker !== author && !this.ranks.isAdmin(author, seq)) return;
    this.invites.set(key, { ...invite, isRevoked: true });
    this.shown.set(key, by);
  }

  #remove(by: Message, { who }: Extract<Payload, { kind: 'removal' }>, seq: Seq): void {
    if (!this.mayRemove(personOf(by.author), who, seq)) return;
    this.#dismiss(who, seq);
    this.removed.set(who, by);
  }

  /** Whether `by` may remove `who` with a message at this seq. */
  mayRemove(by: PersonKey, who: PersonKey, seq: Seq): boolean {
    return this.isMember(by) && this.isMember(who) && this.ranks.mayDismiss(by, who, seq);
  }

  #appoint(by: Message, { isAdmin, who }: Appointment, seq: Seq): void {
    const author = personOf(by.author);
    if (!this.ranks.isAdmin(author, seq) || !this.isMember(who)) return;
    if (isAdmin) {
      this.ranks.appoint(author, who, seq);
      this.shown.set(who, by);
      this.#admins = null;
    } else if (this.ranks.mayDismiss(author, who, seq)) {
      this.#dismiss(who, seq);
    }
  }

  #dismiss(who: PersonKey, seq: Seq): void {
    this.ranks.dismiss(who, seq);
    this.#admins = null;
  }

  /** Why this admission is invalid at time `at` (milliseconds since 1970); null if it is valid. */
  problemWith(admission: Admission, at: number, areSigned: AreSigned): AdmissionProblem | null {
    const { invite, who } = admission;
    if (this.removed.has(who)) return 'removed';
    if (this.removed.has(invite.maker)) return 'maker';
    if (!this.entrants.has(invite.maker)) return 'unknown';
    const known = this.invites.get(invite.key);
    if (known?.isRevoked === true) return 'revoked';
    if (invite.until !== 0 && at > invite.until) return 'expired';
    if (invite.uses !== 0 && (known?.used ?? 0) >= invite.uses) return 'used';
    return areSigned(admission) ? null : 'false';
  }
}

/** Verifies both signatures: the maker's on the invite, and the one made with the invite's private key. */
export function verifyAdmission({ invite, signature, who }: Admission, verify: Verify): boolean {
  return (
    verify(invite.maker, inviteSignedBytes(invite), invite.signature) &&
    verify(invite.key, admissionSignedBytes(who), signature)
  );
}

/** The members of one group. */
export class Roster {
  readonly #checks: RosterChecks;
  readonly #final: Belonging;
  /** Pending membership records, in arrival order. */
  readonly #waiting = new Map<MessageId, Message>();
  /**
   * Cache of signature checks. Pending records are reapplied whenever one becomes final, and a member can create any
   * number of pending admissions.
   */
  readonly #checked = new WeakMap<Message, boolean>();
  /** The state with the pending records applied in arrival order; computed lazily. */
  #expected: Belonging | null = null;
  readonly #branches: ForkHistory;
  /** See {@link Decisions.byAdmins}; ascending. */
  readonly #byAdmins: Seq[] = [];
  /** See {@link Decisions.members}. */
  readonly #members = new Map<PersonKey, readonly [from: Seq, until: Seq]>();
  /** Hidden messages, each with the admin who hid it. */
  readonly #hidden = new Map<MessageId, PersonKey>();

  /** `branches`: the group's forks, in log order. */
  constructor(founder: PeerKey, checks: RosterChecks, branches: readonly ForkPoint[] = []) {
    this.#checks = checks;
    this.#branches = new ForkHistory(branches);
    this.#members.set(personOf(founder), [1, Infinity]);
    this.#final = new Belonging({
      entrants: new Map([[founder, { admission: null, seq: 1, voucher: null }]]),
      ranks: Admins.of(founder, this.#branches),
      removed: new Map(),
      invites: new Map(),
      shown: new Map(),
    });
  }

  /** Applies a final message; call in log order. Returns true if the state may have changed. */
  noteFinal(message: Message & { readonly seq: Seq }): boolean {
    if (needsAdmin(message.body)) this.#noteAdminAct(message);
    if (!this.#isAbout(message)) return false;
    this.#applyTo(this.#final, message, message.seq);
    this.#noteMember(message);
    this.#waiting.delete(message.id);
    this.#expected = null;
    return true;
  }

  #noteMember({ body, id, seq }: Message & { readonly seq: Seq }): void {
    const said = payloadOf(body);
    if (said.kind !== 'admission' && said.kind !== 'removal') return;
    const who = personOf(said.who);
    const [from] = this.#members.get(who) ?? [seq];
    if (this.#final.removed.get(who)?.id === id) this.#members.set(who, [from, seq]);
    else if (this.#final.isMember(said.who)) this.#members.set(who, [from, Infinity]);
  }

  /** Whether a member is an admin at `seq`, which must be the latest final seq. */
  isFinalAdmin(who: PeerKey, seq: Seq): boolean {
    return this.#final.isMember(who) && this.#final.ranks.isAdmin(personOf(who), seq);
  }

  #noteAdminAct(message: Message & { readonly seq: Seq }): void {
    const { author, body, seq } = message;
    if (!this.isFinalAdmin(author, seq) || !this.#checks.isProven(message)) return;
    this.#byAdmins.push(seq);
    const said = payloadOf(body);
    if (said.kind !== 'hiding') return;
    if (!said.isHidden) this.#hidden.delete(said.message);
    else if (!this.#hidden.has(said.message)) this.#hidden.set(said.message, personOf(author));
  }

  /** The admin who has hidden a message; null if it is visible. */
  hiderOf(message: MessageId): PersonKey | null {
    return this.#hidden.get(message) ?? null;
  }

  /** Applies a pending message. Returns true if the state may have changed. */
  notePending(message: Message): boolean {
    if (!this.#isAbout(message) || this.#waiting.has(message.id)) return false;
    this.#waiting.set(message.id, message);
    if (this.#expected !== null) this.#applyTo(this.#expected, message, null);
    return true;
  }

  /**
   * Applies a final voter set, which shows who has joined a fork. Call it before applying records that follow it in the
   * log. Idempotent.
   */
  noteVoters(seq: Seq, voters: readonly PeerKey[]): void {
    if (!this.#branches.noteVoters(seq, voters)) return;
    this.#final.noteArrival();
    this.#expected = null;
  }

  readonly #areSigned: AreSigned = (admission) => verifyAdmission(admission, this.#checks.verify);

  #applyTo(belonging: Belonging, message: Message, seq: Seq | null): void {
    belonging.apply(message, seq, (admission) => {
      const areSigned = this.#checked.get(message) ?? this.#areSigned(admission);
      this.#checked.set(message, areSigned);
      return areSigned;
    });
  }

  #isAbout(message: Message): boolean {
    const type = message.body[0] ?? 0;
    return type >= INVITE && type <= APPOINTMENT && this.#checks.isProven(message);
  }

  get #now(): Belonging {
    if (this.#waiting.size === 0) return this.#final;
    if (this.#expected !== null) return this.#expected;
    const expected = new Belonging(this.#final);
    for (const message of this.#waiting.values()) this.#applyTo(expected, message, null);
    this.#expected = expected;
    return expected;
  }

  /** The decisions for the final messages from this seq on. */
  decisionsFrom(seq: Seq): Decisions {
    const removals = Array.from(this.#final.removed.values(), ({ id }) => id);
    const before = this.#byAdmins.findLastIndex((number) => number < seq) + 1;
    return {
      branches: this.#branches.all,
      removals,
      byAdmins: new Set(this.#byAdmins.slice(before)),
      members: this.#members,
    };
  }

  /** Whether one member may remove another, or dismiss them as an admin. */
  mayDismiss(by: PersonKey, who: PersonKey): boolean {
    return this.#now.ranks.mayDismiss(by, who, LAST);
  }

  /** True if applying this message would remove a member. Does not check its signature. */
  wouldRemove({ author, body }: Message): boolean {
    const by = personOf(author);
    if (body[0] !== REMOVAL || !this.#now.admins.has(by)) return false;
    const said = payloadOf(body);
    if (said.kind !== 'removal' || !this.isMember(said.who)) return false;
    return this.mayDismiss(by, said.who);
  }

  /**
   * Applies a removal that is final at other peers but not yet in this peer's log. It takes precedence over all pending
   * records: if two admins removed each other, the first removal wins. Returns false if it has no effect.
   */
  noteDecided(message: Message): boolean {
    const said = message.body[0] === REMOVAL ? payloadOf(message.body) : null;
    if (
      said?.kind !== 'removal' ||
      !this.#final.mayRemove(personOf(message.author), said.who, LAST)
    )
      return false;
    if (!this.#checks.isProven(message)) return false;
    const waiting = [...this.#waiting.values()].filter(({ id }) => id !== message.id);
    this.#waiting.clear();
    for (const each of [message, ...waiting]) this.#waiting.set(each.id, each);
    this.#expected = null;
    return true;
  }

  isMember(who: PeerKey): boolean {
    return this.#now.isMember(who);
  }

  /** True if a final message has removed this member. */
  isFinallyRemoved(who: PersonKey): boolean {
    return this.#final.removed.has(who);
  }

  /** True if a final message has admitted this member. */
  isFinalMember(who: PeerKey): boolean {
    return this.#final.isMember(who);
  }

  /** Every member ever admitted, including provisionally. */
  get entrants(): ReadonlyMap<PeerKey, AdmittedMember> {
    return this.#now.entrants;
  }

  get admins(): ReadonlySet<PersonKey> {
    return this.#now.admins;
  }

  /** Removed members, each with the removal. */
  get removed(): ReadonlyMap<PersonKey, Message> {
    return this.#now.removed;
  }

  /** Invites by their keys. */
  get invites(): ReadonlyMap<InviteKey, InviteState> {
    return this.#now.invites;
  }

  /**
   * The records that revoked an invite or removed its maker, preceded by the appointments that made their authors
   * admins, so that any peer can verify them starting from the founder. Empty if neither has happened.
   */
  recordsAgainst({ key, maker }: Pick<Invite, 'key' | 'maker'>): readonly Message[] {
    const { removed, shown } = this.#now;
    const act = this.invites.get(key)?.isRevoked === true ? shown.get(key) : removed.get(maker);
    const acts: Message[] = [];
    for (let next = act; next !== undefined && !acts.includes(next);) {
      acts.unshift(next);
      next = shown.get(next.author);
    }
    return acts;
  }

  /** The peers admitted with this invite, with their signatures. */
  admissionsWith(invite: InviteKey): readonly Pick<Admission, 'who' | 'signature'>[] {
    return [...this.#now.entrants.values()].flatMap(({ admission }) =>
      admission?.invite.key === invite ? [admission] : [],
    );
  }

  /** Why this admission is invalid at time `at` (milliseconds since 1970); null if it is valid. */
  problemWith(admission: Admission, at: number): AdmissionProblem | null {
    return this.#now.problemWith(admission, at, this.#areSigned);
  }

  /** Like {@link problemWith}, but cheap: it skips the signature checks. */
  termsProblemWith(admission: Admission, at: number): AdmissionProblem | null {
    return this.#now.problemWith(admission, at, () => true);
  }

  /** True if this message is a member's admission of `who`. */
  isVoucherFor(who: PeerKey, message: Message): boolean {
    const said = message.body[0] === ADMISSION ? payloadOf(message.body) : null;
    if (said?.kind !== 'admission' || said.who !== who) return false;
    return this.isMember(message.author) && this.#checks.isProven(message);
  }

  /** Like {@link problemWith}, by final messages alone. */
  finalProblemWith(admission: Admission, at: number): AdmissionProblem | null {
    return this.#final.problemWith(admission, at, this.#areSigned);
  }

  /**
   * The chain of admissions from the founder to this member, starting with the founder's invitee. Empty for the
   * founder; null for a peer that was never admitted.
   */
  admissionChainOf(who: PeerKey): readonly Admission[] | null {
    const way: Admission[] = [];
    for (let at = who; ;) {
      const entrant = this.#now.entrants.get(at);
      if (entrant === undefined) return null;
      if (entrant.admission === null) return way.toReversed();
      way.push(entrant.admission);
      at = entrant.admission.invite.maker;
    }
  }
}
