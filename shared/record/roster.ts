/**
 * Who belongs to a group, and how they came: by the acts among its messages, in their order. Peers with the same final
 * messages agree on it, so an invite for one person lets in one, also when two use it at the same moment.
 *
 * Messages without a final number count, too. Without a quorum members let people in all the same, and nobody talks with
 * somebody whom an admin has removed. When such a message gets its final place, the order decides anew.
 */
import {
  type GoneOn,
  type InviteKey,
  type PeerKey,
  type PersonKey,
  personOf,
  type Seq,
} from '../model.ts';
import type { Message, MessageId } from '../protocol/types.ts';
import { Admins, Branches } from './admins.ts';
import {
  type Admission,
  type Appointment,
  entryBytes,
  type Invite,
  inviteBytes,
  type MadeInvite,
} from './membership.ts';
import { ADMISSION, APPOINTMENT, INVITE, needsAdmin, REMOVAL } from './record.ts';
import { type Payload, payloadOf } from './payload.ts';

/** A member, as the log has it. */
export interface Entrant {
  /** How they came; null for the founder. */
  readonly admission: Admission | null;
  /** The number of the message that let them in; null as long as it has none. */
  readonly seq: Seq | null;
  /** That message; null for the founder. A member that has not read it yet can be shown it. */
  readonly voucher: Message | null;
}

/** An invite, and how often it was used or whether it was taken back. */
export interface InviteState extends Invite {
  /** See {@link MadeInvite}; null if the group knows the invite only from those who came with it. */
  readonly mark: Uint8Array | null;
  readonly used: number;
  readonly isRevoked: boolean;
}

/** Decisions that follow from the rules of the group, not from an entry alone. */
export interface Decisions {
  /** Where the group has gone on without some of its members. */
  readonly branches: readonly GoneOn[];
  /** The messages that have removed somebody. Other removals came too late, or their authors were no admins. */
  readonly removals: readonly MessageId[];
  /** The numbers of acts that only admins may do, where the author was one. */
  readonly byAdmins: ReadonlySet<Seq>;
  /** Everybody whom the log has let in: from which number on, and with which number they were removed, or Infinity. */
  readonly members: ReadonlyMap<PersonKey, readonly [from: Seq, until: Seq]>;
}

/** Why an invite does not let somebody in. */
export type EntryProblem =
  /** No member has signed it, or it was not used with its link. */
  | 'false'
  /** An admin has removed its maker. */
  | 'maker'
  /** Nobody here has heard of its maker yet. */
  | 'unknown'
  | 'expired'
  | 'revoked'
  | 'used'
  /** An admin has removed them. */
  | 'removed';

/** Whether a signature over the bytes was made with the private half of the key. */
export type Verify = (key: PeerKey, bytes: Uint8Array, signature: Uint8Array) => boolean;

/** Whether the signatures of an admission are right. */
type AreSigned = (admission: Admission) => boolean;

/** Questions that the roster asks its owner. */
export interface RosterChecks {
  /** Whether its author has signed a message. */
  readonly isProven: (message: Message) => boolean;
  readonly verify: Verify;
}

/** Stands for the number of a message that has none yet: it comes behind everything that is final. */
const LAST: Seq = Infinity;

/** Members, admins and invites at one point of a group's history. */
class Belonging {
  /** Everybody who was ever let in. */
  readonly entrants: Map<PeerKey, Entrant>;
  readonly ranks: Admins;
  /** With the message by which an admin has removed them. They can't come back under that key. */
  readonly removed: Map<PersonKey, Message>;
  readonly invites: Map<InviteKey, InviteState>;
  /** The messages that have taken back invites and made admins, by whom or what they are about: others can check them. */
  readonly shown: Map<PeerKey, Message>;
  /** Null until somebody asks. */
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

  /** Somebody has come along with a group that had gone on. */
  noteArrival(): void {
    this.#admins = null;
  }

  isMember(who: PeerKey): boolean {
    return this.entrants.has(who) && !this.removed.has(personOf(who));
  }

  /** Takes one act of a member; others have no say. */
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

  /** Whether one member may remove another with the message that has this number. */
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

  /** Why this admission lets nobody in at a time, milliseconds since 1970; null if it does. */
  problemWith(admission: Admission, at: number, areSigned: AreSigned): EntryProblem | null {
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

/** True if the invite is signed by its maker, and the newcomer had its link. */
export function isTrue({ invite, signature, who }: Admission, verify: Verify): boolean {
  return (
    verify(invite.maker, inviteBytes(invite), invite.signature) &&
    verify(invite.key, entryBytes(who), signature)
  );
}

/** The members of one group. */
export class Roster {
  readonly #checks: RosterChecks;
  readonly #final: Belonging;
  /** Acts that are not final, in the order in which they came. */
  readonly #waiting = new Map<MessageId, Message>();
  /**
   * Whether the signatures in these messages are right. The roster applies waiting messages anew whenever one becomes
   * final, and a member can let any number of people wait.
   */
  readonly #checked = new WeakMap<Message, boolean>();
  /** The state if they become final in this order; null until somebody asks. */
  #expected: Belonging | null = null;
  readonly #branches: Branches;
  /** See {@link Decisions.byAdmins}; in their order. */
  readonly #byAdmins: Seq[] = [];
  /** See {@link Decisions.members}. */
  readonly #members = new Map<PersonKey, readonly [from: Seq, until: Seq]>();
  /** The messages that are hidden, and by whom. */
  readonly #hidden = new Map<MessageId, PersonKey>();

  /** `branches`: where the group has gone on without some of its members, in the order of its log. */
  constructor(founder: PeerKey, checks: RosterChecks, branches: readonly GoneOn[] = []) {
    this.#checks = checks;
    this.#branches = new Branches(branches);
    this.#members.set(personOf(founder), [1, Infinity]);
    this.#final = new Belonging({
      entrants: new Map([[founder, { admission: null, seq: 1, voucher: null }]]),
      ranks: Admins.of(founder, this.#branches),
      removed: new Map(),
      invites: new Map(),
      shown: new Map(),
    });
  }

  /** Takes a message that has become final, in the order of the log; true if that may have changed something. */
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

  /** Whether a member is an admin at this number, which is the last final one. */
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

  /** The admin who has hidden a message; null if it can be read. */
  hiderOf(message: MessageId): PersonKey | null {
    return this.#hidden.get(message) ?? null;
  }

  /** Takes a message that will become final; true if that may have changed something. */
  noteWaiting(message: Message): boolean {
    if (!this.#isAbout(message) || this.#waiting.has(message.id)) return false;
    this.#waiting.set(message.id, message);
    if (this.#expected !== null) this.#applyTo(this.#expected, message, null);
    return true;
  }

  /**
   * Takes a final list of voters: it shows who has come along where the group has gone on. Lists have to come before the
   * acts that stand behind them in the log. One that comes again changes nothing.
   */
  noteVoters(seq: Seq, voters: readonly PeerKey[]): void {
    if (!this.#branches.noteVoters(seq, voters)) return;
    this.#final.noteArrival();
    this.#expected = null;
  }

  readonly #areSigned: AreSigned = (admission) => isTrue(admission, this.#checks.verify);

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

  /** About the final messages from this number on. */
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

  /** True if this message, once it counts, removes a member. Its signature is not checked here. */
  wouldRemove({ author, body }: Message): boolean {
    const by = personOf(author);
    if (body[0] !== REMOVAL || !this.#now.admins.has(by)) return false;
    const said = payloadOf(body);
    if (said.kind !== 'removal' || !this.isMember(said.who)) return false;
    return this.mayDismiss(by, said.who);
  }

  /**
   * Takes a removal that is final for others before this peer has read of it. It comes before all that waits here: two admins
   * may have removed each other, and then the first removal counts. False if it removes nobody.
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

  /** True if the log itself has removed them. */
  isFinallyRemoved(who: PersonKey): boolean {
    return this.#final.removed.has(who);
  }

  /** True if the log itself has let them in. */
  isFinalMember(who: PeerKey): boolean {
    return this.#final.isMember(who);
  }

  /** Everybody who was ever let in, also for the moment only. */
  get entrants(): ReadonlyMap<PeerKey, Entrant> {
    return this.#now.entrants;
  }

  get admins(): ReadonlySet<PersonKey> {
    return this.#now.admins;
  }

  /** Those whom admins have removed, each with the message that says so. */
  get removed(): ReadonlyMap<PersonKey, Message> {
    return this.#now.removed;
  }

  /** Invites by their keys. */
  get invites(): ReadonlyMap<InviteKey, InviteState> {
    return this.#now.invites;
  }

  /**
   * The messages by which an invite was taken back, or its maker removed, behind those that have made their authors
   * admins: from the founder on everybody can check them. Empty if nothing of this has happened.
   */
  actsAgainst({ key, maker }: Pick<Invite, 'key' | 'maker'>): readonly Message[] {
    const { removed, shown } = this.#now;
    const act = this.invites.get(key)?.isRevoked === true ? shown.get(key) : removed.get(maker);
    const acts: Message[] = [];
    for (let next = act; next !== undefined && !acts.includes(next);) {
      acts.unshift(next);
      next = shown.get(next.author);
    }
    return acts;
  }

  /** Those who have come with this invite, as they have signed it. */
  entriesWith(invite: InviteKey): readonly Pick<Admission, 'who' | 'signature'>[] {
    return [...this.#now.entrants.values()].flatMap(({ admission }) =>
      admission?.invite.key === invite ? [admission] : [],
    );
  }

  /** Why this admission would let nobody in now; null if it would. `at`: milliseconds since 1970. */
  problemWith(admission: Admission, at: number): EntryProblem | null {
    return this.#now.problemWith(admission, at, this.#areSigned);
  }

  /** Like {@link problemWith}, without a look at signatures: it costs next to nothing. */
  termsProblemWith(admission: Admission, at: number): EntryProblem | null {
    return this.#now.problemWith(admission, at, () => true);
  }

  /** True if a member says in this message that it has let this peer in. */
  isVoucherFor(who: PeerKey, message: Message): boolean {
    const said = message.body[0] === ADMISSION ? payloadOf(message.body) : null;
    if (said?.kind !== 'admission' || said.who !== who) return false;
    return this.isMember(message.author) && this.#checks.isProven(message);
  }

  /** Like {@link problemWith}, by final messages alone. */
  finalProblemWith(admission: Admission, at: number): EntryProblem | null {
    return this.#final.problemWith(admission, at, this.#areSigned);
  }

  /**
   * How somebody came: behind the admission of each stands that of the one whom they invited. It begins with somebody
   * whom the founder has invited; it is empty for the founder, and null for somebody who was never let in.
   */
  wayOf(who: PeerKey): readonly Admission[] | null {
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
