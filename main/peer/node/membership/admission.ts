/**
 * The door of a member: who belongs to the group, and who may come in. With a quorum the order of the log decides, so an
 * invite for one person lets in one. Without a quorum any member lets a newcomer in for now, and the log decides later.
 */
import type { Timer } from '#platform/runtime';
import type { JoinCode, PeerKey, Seq } from '../../../../shared/model.ts';
import type { ConnectedPeer } from '../../../../shared/protocol/ready.ts';
import { bytesEqual, type Message } from '../../../../shared/protocol/types.ts';
import { ByteReader } from '../../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../../shared/protocol/wire/entry-codec.ts';
import {
  type Admission,
  encodeAdmission,
  inviteBytes,
} from '../../../../shared/record/membership.ts';
import { payloadOf } from '../../../../shared/record/payload.ts';
import { ADMISSION } from '../../../../shared/record/record.ts';
import { type EntryProblem, Roster } from '../../../../shared/record/roster.ts';
import { compareBytes, concatBytes } from '../../bytes.ts';
import { wallNow } from '../../clock.ts';
import { branchesOf, encodeRoots, type Group, readRoots } from '../../keys/group-id.ts';
import { type Identity, identityWith, verifySignature } from '../../keys/identity.ts';
import { encodeClosing } from '../../keys/invite-closure.ts';
import type { Ticket } from '../../keys/invite.ts';
import { createCode, keysOfCode, parseCode } from '../../keys/join-code.ts';
import {
  type Credentials,
  decodeCredentials,
  encodeCredentials,
  leadsFrom,
} from '../../network/connection/credentials.ts';
import type { Arrival, Refusal, RefusalCode } from '../../network/connections.ts';

/** How long a code counts, milliseconds. */
export const CODE_MS = 10 * 60_000;

/**
 * How long a newcomer waits for the log to decide, milliseconds; then it is asked to knock again. It is shorter than the
 * time for a handshake.
 */
const DECISION_MS = 2_000;

/**
 * After this long with a quorum, members have delivered the admissions that they held, milliseconds. Whoever is unknown
 * then was never let in.
 */
const SETTLED_MS = 5_000;

/**
 * So many people come in through one member within a minute. An invite for everybody would otherwise let somebody fill
 * the history with names. The rest is asked to knock again.
 */
const ADMISSIONS_A_MINUTE = 100;

/**
 * People who have invited one another while this peer was away, at most. Each costs two signatures to check, 0.2 ms. With a
 * longer chain a peer waits until a member comes who knows more.
 */
const UNHEARD_OF_MAX = 16;

/** Largest reason that is sent to somebody else, bytes. It shows up to 600 people who have used an invite. */
const EVIDENCE_BYTES_MAX = 60 * 1024;

/** What a door asks and tells its peer. */
export interface AdmissionOwner {
  /** Whether a message is signed by its author. */
  readonly isProven: (message: Message) => boolean;
  /** Up to here this peer has read the log. */
  readonly mark: () => Seq;
  /** A leader with a quorum is there, so that the log decides within moments. */
  readonly hasQuorum: () => boolean;
  /** This peer is reading a part of the log that the others have read before. */
  readonly isCatchingUp: () => boolean;
  /** Somebody else has the id with which they come, or another reason keeps this very peer out. */
  readonly isRefused: (peer: ConnectedPeer) => boolean;
  /** This peer says something; resolves once that is on its disk, false if it can't be. */
  readonly say: (type: number, content: Uint8Array) => Promise<boolean>;
}

/** A code that was made here, and the invite behind it. */
interface Code {
  readonly knock: Uint8Array;
  readonly ticket: Ticket;
}

/** An honest peer knocks again, and gets in once a member has brought its admission. */
export const WAIT: Refusal = { code: 'WAIT', message: 'the group has not decided yet' };

const WORDS: Readonly<Record<EntryProblem, { code: RefusalCode; message: string }>> = {
  false: { code: 'NOT_INVITED', message: 'the invite is damaged, or not from a member' },
  maker: {
    code: 'NOT_INVITED',
    message: 'an admin has removed the member who made the invite',
  },
  unknown: {
    code: 'NOT_INVITED',
    message: 'the member who made the invite does not belong to the group',
  },
  expired: { code: 'INVITE_EXPIRED', message: 'the time of this invite is over' },
  revoked: { code: 'INVITE_REVOKED', message: 'the invite was taken back' },
  used: { code: 'INVITE_USED', message: 'as many have joined with this invite as it is for' },
  removed: { code: 'REMOVED', message: 'an admin has removed this peer' },
};

const NOT_INVITED: Refusal = {
  code: 'NOT_INVITED',
  message: 'nothing shows that this peer was let into the group',
};

/** Knows the members of the group of one peer, and decides who comes in. */
export class AdmissionControl {
  readonly #owner: AdmissionOwner;
  readonly #group: Group;
  readonly #roster: Roster;
  /** By the time at which they end. */
  #codes: readonly Code[] = [];
  /** Those who came in this minute. */
  #admitted = 0;
  #minute = 0;
  /** Newcomers at the door. */
  readonly #deciding = new Map<PeerKey, Promise<Refusal | null>>();
  /** Called when the log has decided about somebody. */
  readonly #decided = new Map<PeerKey, () => void>();
  /** They got a link without a quorum, because they said that a member had let them in. */
  readonly #unheardOf = new Set<PeerKey>();
  /** Since then the log could have told of them; null while it can't. */
  #settlingSince: number | null = null;

  constructor(group: Group, owner: AdmissionOwner) {
    this.#group = group;
    this.#owner = owner;
    const { isProven } = owner;
    const { roots } = group;
    const checks = { isProven, verify: verifySignature };
    this.#roster = new Roster(roots.founder, checks, branchesOf(roots));
  }

  /** The members of the group, its admins, and its invites. */
  get roster(): Pick<
    Roster,
    | 'admins'
    | 'decisionsFrom'
    | 'entrants'
    | 'hiderOf'
    | 'invites'
    | 'isFinalAdmin'
    | 'isFinalMember'
    | 'isMember'
    | 'mayDismiss'
    | 'removed'
    | 'wouldRemove'
  > {
    return this.#roster;
  }

  /** What opens the door. */
  keys(): readonly Uint8Array[] {
    this.#codes = this.#codes.filter(({ ticket }) => ticket.invite.until > wallNow());
    const former = this.#group.roots.branch?.former ?? [];
    const codes = this.#codes.map(({ knock }) => knock);
    return [this.#group.id, ...codes, ...former.map(({ id }) => id)];
  }

  /**
   * What is told to a peer of another group with the same history: that this one has gone on without it. Null if it is for
   * the other side to say that.
   */
  goneOnFrom(theirs: Uint8Array): Refusal | null {
    const { id, roots } = this.#group;
    const isFormer = roots.branch?.former.some((one) => bytesEqual(one.id, theirs)) === true;
    // Of two groups that have both gone on, one makes the offer.
    const isFirst = roots.branch !== null && compareBytes(id, theirs) < 0;
    if (!isFormer && !isFirst) return null;
    const message = 'the group has gone on without this peer, which may come along';
    return { code: 'GONE_ON', message, evidence: this.#evidenceOfBranch() };
  }

  /**
   * What the group is made of now, and how the member who went on with it had come: those who were away may never have met
   * them.
   */
  #evidenceOfBranch(): Uint8Array {
    const { roots } = this.#group;
    const shown = roots.branch === null ? null : this.credentialsOf(roots.branch.by);
    const parts = [encodeRoots(roots), ...(shown === null ? [] : [encodeCredentials(shown)])];
    const evidence = concatBytes(...parts);
    return evidence.length <= EVIDENCE_BYTES_MAX ? evidence : encodeRoots(roots);
  }

  /** True if this evidence of a branch comes from a member, or shows that members have let its maker in. */
  isBranchOfMember(by: PeerKey, evidence: Uint8Array): boolean {
    if (this.#roster.removed.has(by)) return false;
    if (this.#roster.isMember(by)) return true;
    const r = new ByteReader(evidence);
    readRoots(r);
    // Older programs show no more than the roots.
    const shown = r.error === null ? decodeCredentials(r.bytes(r.remaining)) : null;
    if (shown?.ok !== true || shown.value.kind !== 'member') return false;
    const { voucher, way } = shown.value;
    return this.#objectionToWay(by, this.#unheardOfIn(way), voucher) === null;
  }

  /** Takes a final list of voters. At a start lists come before acts: see {@link Roster.noteVoters}. */
  noteVoters(seq: Seq, voters: readonly PeerKey[]): void {
    this.#roster.noteVoters(seq, voters);
  }

  /** What shows that a peer belongs to the group; null as long as this door has not heard how it came. */
  credentialsOf(who: PeerKey): Credentials | null {
    const way = this.#roster.wayOf(who);
    if (way === null) return null;
    const { seq = null, voucher = null } = this.#roster.entrants.get(who) ?? {};
    const isFinal = this.#roster.isFinalMember(who);
    const { roots } = this.#group;
    return { kind: 'member', roots, seq: (isFinal && seq) || 0, way, ...(voucher && { voucher }) };
  }

  /** Makes a code with which one person can join through this peer, for {@link CODE_MS}. */
  async makeCode(maker: Identity): Promise<Omit<JoinCode, 'address'>> {
    const code = createCode();
    const { knock, privateKey } = await keysOfCode(parseCode(code) as string);
    const terms = { key: identityWith(privateKey).publicKey, until: wallNow() + CODE_MS, uses: 1 };
    const signature = maker.sign(inviteBytes(terms));
    const invite = { maker: maker.publicKey, ...terms, signature };
    this.#codes = [...this.#codes, { knock, ticket: { invite, privateKey } }];
    return { key: terms.key, code, until: terms.until };
  }

  /** Takes a final message, in the order of the log; true if somebody's standing may have changed. */
  noteFinal(message: Message & { readonly seq: Seq }): boolean {
    const isNews = this.#roster.noteFinal(message);
    if (isNews && message.body[0] === ADMISSION) {
      const said = payloadOf(message.body);
      if (said.kind === 'admission') this.#decided.get(said.who)?.();
    }
    return isNews;
  }

  /** Takes a removal that is final for others: see {@link Roster.noteDecided}. */
  noteDecided(message: Message): boolean {
    return this.#roster.noteDecided(message);
  }

  /** Takes a message that will become final; true if somebody's standing may have changed. */
  noteWaiting(message: Message): boolean {
    return this.#roster.noteWaiting(message);
  }

  /** Whether somebody who has proven its identity may have a link. What is certain is asked first: it costs nothing. */
  async judge(arrival: Arrival): Promise<Refusal | null> {
    const { credentials, peer, theirs } = arrival;
    const { key } = peer;
    const objection = this.objectionTo(key);
    if (objection !== null || this.#roster.isFinalMember(key)) return objection;
    if (credentials.kind !== 'member') {
      const admission = this.#admissionOf(arrival);
      // They have to come back with another id. So the invite is not used yet.
      const isInVain = admission !== null && this.#owner.isRefused(peer);
      if (isInVain && this.#roster.problemWith(admission, wallNow()) === null) return null;
      return this.#admitOnce(key, admission);
    }
    if (this.#roster.isMember(key)) return null;
    const isOther = theirs !== null && !bytesEqual(theirs, this.#group.id);
    // This peer was away when the other one came. What it has read of the log would tell of it otherwise.
    const isRead = credentials.seq !== 0 && credentials.seq <= this.#owner.mark();
    if (isRead && !isOther) return NOT_INVITED;
    const way = this.#unheardOfIn(credentials.way);
    const refusal = this.#objectionToWay(key, way, credentials.voucher);
    // Somebody of the group as it was before comes to hear that it has gone on, and gets no link.
    return refusal !== null || isOther ? refusal : this.#judgeUnheardOf(key, credentials.seq, way);
  }

  /** Why a chain of invites from a member on leads nobody in. */
  #objectionToWay(
    who: PeerKey,
    way: readonly Admission[],
    voucher: Message | undefined,
  ): Refusal | null {
    const [first] = way;
    if (first === undefined) return NOT_INVITED;
    if (way.length > UNHEARD_OF_MAX) return WAIT;
    const isVouchedFor = voucher !== undefined && this.#roster.isVoucherFor(who, voucher);
    const at = isVouchedFor ? voucher.sentAt : wallNow();
    const problem = this.#roster.termsProblemWith(first, at);
    // Perhaps they came before the time was over. The log tells that soon.
    if (problem === 'expired' && this.#owner.hasQuorum()) return WAIT;
    if (problem !== null) return this.#wordsFor(problem);
    return this.#leadsTo(who, way) ? null : NOT_INVITED;
  }

  /** True for a member, and for somebody who shows that members have let them in. */
  belongs({ credentials, peer: { key } }: Arrival): boolean {
    if (this.#roster.removed.has(key)) return false;
    if (this.#roster.isMember(key)) return true;
    if (credentials.kind !== 'member') return false;
    const unheardOf = this.#unheardOfIn(credentials.way);
    return unheardOf.length <= UNHEARD_OF_MAX && this.#leadsTo(key, unheardOf);
  }

  /** The end of a chain of invites, from the last maker on whom this peer knows. */
  #unheardOfIn(way: readonly Admission[]): readonly Admission[] {
    const from = way.findLastIndex(({ invite }) => this.#roster.isMember(invite.maker));
    return from < 0 ? [] : way.slice(from);
  }

  #leadsTo(who: PeerKey, way: readonly Admission[]): boolean {
    return leadsFrom((each) => this.#roster.isMember(each), way, who, verifySignature);
  }

  /**
   * Somebody whom a member has let in, as it says. That alone proves nothing: with any invite there ever was, anybody can
   * make up such an admission. If there is a quorum, the log decides. Otherwise this peer goes by what it knows of the
   * invite. {@link pretenders} names those who did not come as they say.
   */
  #judgeUnheardOf(
    who: PeerKey,
    seq: Seq,
    [first]: readonly Admission[],
  ): Refusal | null | Promise<Refusal | null> {
    if (!this.#owner.hasQuorum()) {
      // One invite makes up any number of people, and each peer that had a link is remembered on disk.
      if (!this.#unheardOf.has(who) && !this.#hasRoom()) return WAIT;
      this.#unheardOf.add(who);
      return null;
    }
    // This peer is about to read of it, or a member that holds the admission brings it.
    return seq !== 0 || first?.who !== who ? WAIT : this.#admitOnce(who, first);
  }

  /**
   * Those who got a link without a quorum, though no member had let them in. The log shows that once there has been a
   * quorum for a while, so this is asked again and again. Each of them is named once. `now`: a monotonic clock.
   */
  pretenders(now: number): readonly PeerKey[] {
    if (this.#unheardOf.size === 0) return [];
    if (!this.#owner.hasQuorum() || this.#owner.isCatchingUp()) {
      this.#settlingSince = null;
      return [];
    }
    this.#settlingSince ??= now;
    if (now - this.#settlingSince < SETTLED_MS) return [];
    const pretenders = [...this.#unheardOf].filter((who) => !this.#roster.isMember(who));
    this.#unheardOf.clear();
    this.#settlingSince = null;
    return pretenders;
  }

  #admissionOf({ credentials, knock, peer: { key } }: Arrival): Admission | null {
    switch (credentials.kind) {
      case 'member':
        return null;
      case 'invited':
        return credentials.admission.who === key ? credentials.admission : null;
      case 'caller': {
        const code = this.#codes.find((one) => bytesEqual(one.knock, knock));
        if (code === undefined) return null;
        return { invite: code.ticket.invite, who: key, signature: credentials.signature };
      }
    }
  }

  /** Why somebody must not have a link, as far as the log says; null for members and for those of whom it says nothing. */
  objectionTo(key: PeerKey): Refusal | null {
    const removal = this.#roster.removed.get(key);
    if (removal === undefined) return null;
    const isFinal = this.#roster.isFinallyRemoved(key);
    return { ...WORDS.removed, evidence: encodeEvidence({ message: removal, isFinal }) };
  }

  /**
   * Why a message has let nobody in, if it is an admission that came to nothing, of somebody who is here. What waits is
   * looked through for that, so it is asked last.
   */
  failureOf(
    { body, sentAt }: Message,
    isHere: (who: PeerKey) => boolean,
  ): { readonly who: PeerKey; readonly refusal: Refusal } | null {
    const said = body[0] === ADMISSION ? payloadOf(body) : null;
    if (said?.kind !== 'admission' || !isHere(said.who)) return null;
    if (this.#roster.isFinalMember(said.who) || this.#roster.isMember(said.who)) return null;
    const problem = this.#roster.finalProblemWith(said, sentAt);
    return { who: said.who, refusal: this.#refusalFor(problem, said) };
  }

  /** A second connection of the same newcomer waits for the same decision. */
  #admitOnce(who: PeerKey, admission: Admission | null): Promise<Refusal | null> {
    const deciding = this.#deciding.get(who) ?? this.#admit(who, admission);
    this.#deciding.set(who, deciding);
    return deciding.finally(() => this.#deciding.delete(who));
  }

  async #admit(who: PeerKey, admission: Admission | null): Promise<Refusal | null> {
    // Somebody else may have let it in a moment ago.
    if (!this.#roster.isMember(who)) {
      if (admission === null) return NOT_INVITED;
      const problem = this.#roster.problemWith(admission, wallNow());
      if (problem !== null) return this.#refusalFor(problem, admission);
      if (!this.#hasRoom()) return WAIT;
      if (!(await this.#owner.say(ADMISSION, encodeAdmission(admission)))) return WAIT;
    }
    if (!this.#owner.hasQuorum()) return null;
    await this.#decision(who);
    if (this.#roster.isFinalMember(who)) return null;
    const problem = admission && this.#roster.finalProblemWith(admission, wallNow());
    return problem === null || admission === null ? WAIT : this.#refusalFor(problem, admission);
  }

  /** With a reason that the newcomer can check: it is not told who refuses it. */
  #refusalFor(problem: EntryProblem | null, { invite }: Admission): Refusal {
    if (problem === null) return NOT_INVITED;
    const refusal = this.#wordsFor(problem);
    const acts = this.#roster.actsAgainst(invite);
    const entries = problem === 'used' ? this.#roster.entriesWith(invite.key) : [];
    if (acts.length + entries.length === 0) return refusal;
    const evidence = encodeClosing({ roots: this.#group.roots, acts, entries });
    return { ...refusal, ...(evidence.length <= EVIDENCE_BYTES_MAX && { evidence }) };
  }

  /** Whoever was away may not have heard yet of the member who has made an invite. */
  #wordsFor(problem: EntryProblem): Refusal {
    const isUpToDate = this.#owner.hasQuorum() && !this.#owner.isCatchingUp();
    return problem === 'unknown' && !isUpToDate ? WAIT : WORDS[problem];
  }

  #hasRoom(): boolean {
    const minute = Math.floor(wallNow() / 60_000);
    if (minute !== this.#minute) this.#admitted = 0;
    this.#minute = minute;
    return ++this.#admitted <= ADMISSIONS_A_MINUTE;
  }

  /** Resolves once the log has let somebody in, or not, or after {@link DECISION_MS}. */
  async #decision(who: PeerKey): Promise<void> {
    if (this.#roster.isFinalMember(who)) return;
    let timer: Timer | undefined;
    await new Promise<void>((resolve) => {
      this.#decided.set(who, resolve);
      timer = setTimeout(resolve, DECISION_MS);
    });
    clearTimeout(timer);
    this.#decided.delete(who);
  }
}

/** Why somebody is refused who was a member. */
interface Evidence {
  /** The removal. Whoever reads it can check it. */
  readonly message: Message;
  /** It is final for the peer that shows it. */
  readonly isFinal: boolean;
}

export function encodeEvidence({ isFinal, message }: Evidence): Uint8Array {
  const w = new ByteWriter();
  writeMessages(w, [message]);
  // Older programs read the message alone.
  if (isFinal) w.u8(1);
  return w.take();
}

/** Null for what is none. */
export function decodeEvidence(bytes: Uint8Array): Evidence | null {
  const r = new ByteReader(bytes);
  const [message] = readMessages(r);
  return r.error === null && message !== undefined ? { message, isFinal: r.remaining > 0 } : null;
}
