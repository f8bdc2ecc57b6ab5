/**
 * Admission control: decides which authenticated peers may connect, and writes the admission records of joining peers. With a
 * quorum a peer is accepted once its admission commits, so a single-use invite admits exactly one peer. Without a quorum it is
 * accepted provisionally, and the admission is validated again when it commits.
 */
import { hasLearnerFlag } from '../../../shared/features.ts';
import { INVITE_GRACE_MS } from '../../../shared/invites/grace.ts';
import type { InviteKey, PeerKey, Seq } from '../../../shared/model.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import { bytesEqual, type Message } from '../../../shared/protocol/types.ts';
import { INVITE_NONCE_BYTES } from '../../../shared/record/layouts/members.ts';
import {
  type Admission,
  admissionTypeOf,
  verifyHolder,
} from '../../../shared/record/membership.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { INVITE, LEARNER } from '../../../shared/record/record-types.ts';
import { isAdmission } from '../../../shared/record/record.ts';
import type { Application } from '../../../shared/application.ts';
import type { RecordType } from '../../../shared/record/declaration.ts';
import { approvalKeyOf } from '../../../shared/record/roster/approvals.ts';
import type { AdmissionProblem, Roster } from '../../../shared/record/roster/roster.ts';
import { isSignedByApplicant, type Withdrawal } from '../../../shared/record/roster/withdrawal.ts';
import { TokenBucket } from '../../../shared/util/token-bucket.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import type { GroupIdentity } from '../keys/group-id.ts';
import { verifySignature } from '../keys/identity.ts';
import { encodeInvalidInviteProof } from '../keys/invalid-invite-proof.ts';
import { type Credentials, verifyInviteChain } from '../network/connection/credentials.ts';
import type { AuthenticatedPeer, Refusal } from '../network/connections.ts';
import {
  APPROVAL_REFUSALS,
  type ApprovalVerdict,
  ASKING_ENDED,
  GROUP_FULL_REFUSAL,
  NOT_INVITED,
  REFUSALS,
  WAIT,
} from './admission-refusals.ts';
import { JoinCodeIssuer } from './join-code-issuer.ts';
import { encodeExclusionEvidence, VOUCHERS_MAX } from './exclusion-evidence.ts';

/**
 * How long a joining peer waits for its admission to commit before it is told to retry, milliseconds. Shorter than the
 * time for a flight of the handshake.
 */
const COMMIT_TIMEOUT_MS = 2_000;

/**
 * Once there has been a quorum for this many milliseconds, all members are assumed to have submitted their pending admissions. A connected
 * peer that is still missing from the roster by then was never admitted.
 */
const CONFIRMATION_MS = 5_000;

/**
 * Rate limit on admissions by one member; further peers are told to retry. Without it an unlimited invite could flood
 * the log with names.
 */
const ADMISSION_LIMITS = { rate: 100 / 60, capacity: 100 };

/**
 * The longest chain of unknown admissions that is verified. Each costs two signature checks, 0.2 ms. A peer with a
 * longer chain must wait for a member whose log has more of it.
 */
const UNKNOWN_CHAIN_MAX = 16;

/** The largest evidence in a refusal, bytes: enough for 600 uses of an invite. */
export const EVIDENCE_BYTES_MAX = 60 * 1024;

export type ReadonlyRoster = Omit<Roster, `apply${string}`>;

export interface ReceivedApplication {
  readonly invite: InviteKey;
  readonly application: Application;
  /** The applicant has sent the join pushes. */
  readonly hasRung: boolean;
}

export type ReceivedWithdrawal = Omit<Withdrawal, 'kind'>;

export interface AdmissionDeps {
  /** Takes the signed withdrawal of a request with an invite that only asks, and that the applicant holds. */
  readonly onWithdrawal: (received: ReceivedWithdrawal) => Promise<ApprovalVerdict>;
  /** Takes a request with an open invite that only asks, and that the applicant holds. */
  readonly onApplication: (received: ReceivedApplication) => Promise<ApprovalVerdict>;
  readonly self: PeerKey;
  readonly roster: ReadonlyRoster;
  readonly protocol: number;
  /** See `MissingRecords`. */
  readonly areRightsUnknown: () => boolean;
  readonly mayHideRevokedInvite: () => boolean;
  readonly commitIndex: () => Seq;
  readonly hasQuorum: () => boolean;
  readonly leads: () => boolean;
  readonly isCatchingUp: () => boolean;
  readonly isMailboxFull: () => boolean;
  /** Whether the peer would be refused anyway, for an id conflict or a rollback. */
  readonly wouldBeRefused: (peer: ConnectedPeer) => boolean;
  /** Writes a record; resolves once it is durable, with false if it was rejected. */
  readonly writeRecord: <Value>(
    type: RecordType<Value>,
    value: NoInfer<Value>,
    sentAt?: number,
  ) => Promise<boolean>;
  /** A joining peer was refused on its connection; `name` and `protocol` are from its HELLO. */
  readonly onTurnedAway: (admission: Admission, name: string, protocol: number) => void;
}

export class AdmissionControl {
  readonly joinCodes = new JoinCodeIssuer();
  /** The invites without a record that this peer has made since its start, in answer to requests. */
  readonly requestedInvites = new Set<InviteKey>();
  readonly #deps: AdmissionDeps;
  readonly #group: GroupIdentity;
  readonly #roster: ReadonlyRoster;
  readonly #rateLimit = new TokenBucket(ADMISSION_LIMITS, monotonicNow());
  readonly #inProgress = new Map<PeerKey, Promise<Refusal | null>>();
  /** Called when a peer's admission record is committed. */
  readonly #commitWaiters = new Map<PeerKey, () => void>();
  /** Peers accepted without a quorum on an admission that this peer has not seen. */
  readonly #unconfirmed = new Set<PeerKey>();
  /** Since when this peer has had a quorum and been caught up; otherwise null. */
  #upToDateSince: number | null = null;

  constructor(group: GroupIdentity, deps: AdmissionDeps) {
    this.#group = group;
    this.#deps = deps;
    this.#roster = deps.roster;
  }

  /** The keys accepted in a KNOCK: the group id, open join codes, and the ids before forks. */
  knockKeys(): readonly Uint8Array[] {
    const former = this.#group.roots.fork?.former ?? [];
    const codes = this.joinCodes.knockKeys(
      (key) => this.#roster.invites.get(key)?.madeAt !== undefined,
    );
    return [this.#group.id, ...codes, ...former.map(({ id }) => id)];
  }

  /** A member's proof of membership; null while its admission is unknown here. */
  credentialsOf(device: PeerKey): Credentials | null {
    const inviteChain = this.#roster.admissionChainOf(device);
    if (inviteChain === null) return null;
    const { seq = null, record = null } = this.#roster.admittedDevices.get(device) ?? {};
    const finalSeq = this.#roster.isAuthorisedByFinalLog(device) ? (seq ?? 0) : 0;
    const { roots } = this.#group;
    return {
      kind: 'member',
      roots,
      seq: finalSeq,
      inviteChain,
      ...(record && { voucher: record }),
    };
  }

  /** Call after the roster has applied a committed record. If it is an admission, the handshake that waits for it continues. */
  onFinal({ body }: Message): void {
    const payload = isAdmission(body) ? payloadOf(body) : null;
    if (payload?.kind === 'admission') this.#commitWaiters.get(payload.joiner)?.();
  }

  /** Authorises an authenticated peer; null accepts it. Checks that need no signature come first. */
  async authorise(remote: AuthenticatedPeer): Promise<Refusal | null> {
    const { credentials, peer, remoteGroupId } = remote;
    const { key } = peer;
    const removed = this.refusalIfExcluded(key);
    if (removed !== null || this.#roster.isAuthorisedByFinalLog(key)) return removed;
    if (this.#deps.areRightsUnknown()) return this.#roster.isAuthorised(key) ? null : WAIT;
    // A peer that was admitted before it withdrew is let in, so that it can delete its greetings and depart.
    if (credentials.kind === 'withdrawn')
      return this.#roster.isAuthorised(key) ? null : this.#refusalForWithdrawal(key, credentials);
    if (credentials.kind !== 'member') {
      const admission = this.#admissionOf(remote);
      if (admission !== null && this.#isApplication(admission))
        return this.#refusalForApplicant(remote, admission);
      const isOtherProtocol = remote.protocol !== this.#deps.protocol;
      // Don't write the admission of a peer that is about to be refused: it needs its invite to return with another id, or after an update.
      const mustReturn =
        admission !== null &&
        (isOtherProtocol || this.#deps.wouldBeRefused(peer)) &&
        this.#roster.admissionProblem(admission, wallNow()) === null;
      if (!mustReturn) return this.#admitOnce(remote, admission);
      if (isOtherProtocol) this.#deps.onTurnedAway(admission, peer.name, remote.protocol);
      return null;
    }
    if (this.#roster.isAuthorised(key)) return null;
    const isOtherFork = remoteGroupId !== null && !bytesEqual(remoteGroupId, this.#group.id);
    // The roster has every admission up to the commit index, and lacks this peer. So such a claim is false, or a restore has lost the record.
    const claimsCommittedSeq = credentials.seq !== 0 && credentials.seq <= this.#deps.commitIndex();
    const inviteChain = this.#unknownSuffixOf(credentials.inviteChain);
    // A leader knows that of a higher seq too.
    if (!isOtherFork && (claimsCommittedSeq || (credentials.seq !== 0 && this.#deps.leads()))) {
      const readmitted = this.#readmit(remote, inviteChain, credentials.voucher);
      if (readmitted !== null || claimsCommittedSeq) return readmitted ?? NOT_INVITED;
    }
    const refusal = this.#refusalForChain(key, inviteChain, credentials.voucher);
    // Check only the chain of a peer from another fork: the handshake will notify it of the fork instead of connecting it.
    return refusal !== null || isOtherFork
      ? refusal
      : this.#authoriseUnconfirmed(remote, credentials.seq, inviteChain);
  }

  /** Whether the joining peer can only ask, or is to be told that asking with its direct invite has ended. */
  #isApplication(admission: Admission): boolean {
    const { invite, joiner: applicant } = admission;
    if (this.#roster.isAuthorised(applicant)) return false;
    if (invite.approvalBox !== undefined) return true;
    const problem = this.#roster.unverifiedAdmissionProblem(admission, wallNow());
    const hasAsked = this.#roster.approvals.has(approvalKeyOf({ invite: invite.key, applicant }));
    // No evidence can show a use that an answer has made, and without evidence the joining peer believes no INVITE_USED.
    const isUsedByAnswers =
      problem === 'used' &&
      (this.#roster.invites.get(invite.key)?.used ?? 0) >
        this.#roster.admissionsWith(invite.key).length;
    return problem === 'needs-admin' || isUsedByAnswers || (problem !== null && hasAsked);
  }

  /** Has the request recorded. The connection is refused in any case, before this peer has identified itself. */
  async #refusalForApplicant(
    { credentials, features = 0, peer: { id, key, name } }: AuthenticatedPeer,
    admission: Admission,
  ): Promise<Refusal> {
    const invite = admission.invite.key;
    if (!verifyHolder(admission, verifySignature)) return NOT_INVITED;
    const isRecorded = this.#roster.approvals.has(approvalKeyOf({ invite, applicant: key }));
    const at = wallNow() - (isRecorded ? INVITE_GRACE_MS : 0);
    const problem = this.#roster.unverifiedAdmissionProblem(admission, at);
    if (problem !== null && problem !== 'needs-admin') {
      this.#deps.onTurnedAway(admission, name, this.#deps.protocol);
      // No evidence: it would end the applicant's attempt for good, although a yes may have crossed the revocation.
      return problem === 'unknown' ? this.#refusalWithoutEvidence(problem) : ASKING_ENDED;
    }
    // A request needs its invite's record. A code, a requested link and a local invite have none, so their maker writes it now.
    if (!this.#roster.invites.has(invite)) {
      const isCode = credentials.kind === 'join-code';
      if (admission.invite.maker !== this.#deps.self || admission.invite.approvalBox) return WAIT;
      if (!isCode && this.#mayBeRevoked(admission.invite)) return NOT_INVITED;
      const recorded = { ...admission.invite, nonce: new Uint8Array(INVITE_NONCE_BYTES) };
      if (!(await this.#deps.writeRecord(INVITE, recorded))) return WAIT;
    }
    const member = { id, key, name, address: '' };
    const application = {
      member,
      isLearner: hasLearnerFlag(features),
      firstMessage: (credentials.kind === 'invited' ? credentials.firstMessage : '') ?? '',
      greetings: [],
    };
    return APPROVAL_REFUSALS[
      await this.#deps.onApplication({ invite, application, hasRung: false })
    ];
  }

  /** A request with an invite that admits waits only in the mailbox, and is withdrawn there. */
  async #refusalForWithdrawal(
    applicant: PeerKey,
    { admission, signature }: Extract<Credentials, { kind: 'withdrawn' }>,
  ): Promise<Refusal> {
    const withdrawal = { invite: admission.invite.key, applicant, signature };
    const invite = this.#roster.invites.get(withdrawal.invite);
    const hasAsked = this.#roster.approvals.has(approvalKeyOf(withdrawal));
    if (invite === undefined || !(hasAsked || this.#roster.onlyAsks(invite))) return WAIT;
    const isGenuine =
      admission.joiner === applicant &&
      verifyHolder(admission, verifySignature) &&
      isSignedByApplicant(withdrawal, verifySignature);
    if (!isGenuine) return NOT_INVITED;
    // The requests of an ended invite have ended with it, and its holders may add nothing to the log.
    const problem = this.#roster.unverifiedAdmissionProblem(admission, wallNow() - INVITE_GRACE_MS);
    return problem === null || problem === 'needs-admin'
      ? APPROVAL_REFUSALS[await this.#deps.onWithdrawal(withdrawal)]
      : ASKING_ENDED;
  }

  /** Admits a peer again, as of the date of the member's record that it shows. Null if its invite doesn't allow that. */
  #readmit(
    remote: AuthenticatedPeer,
    [first]: readonly Admission[],
    voucher: Message | undefined,
  ): Promise<Refusal | null> | null {
    const { key } = remote.peer;
    const isAllowed =
      first?.joiner === key &&
      voucher !== undefined &&
      this.#roster.isVoucherFor(key, voucher) &&
      this.#roster.admissionProblem(first, voucher.sentAt) === null;
    return isAllowed ? this.#admitOnce(remote, first, voucher.sentAt) : null;
  }

  /** Whether `device` is a member, or has an invite chain that starts at a member and whose first invite's terms allow the admission. */
  wouldAdmit(device: PeerKey, credentials: Credentials | null): boolean {
    if (this.#roster.excluded.has(device)) return false;
    if (this.#roster.isAuthorised(device)) return true;
    if (credentials?.kind !== 'member') return false;
    const { voucher, inviteChain } = credentials;
    return this.#refusalForChain(device, this.#unknownSuffixOf(inviteChain), voucher) === null;
  }

  /** Validates an invite chain that starts at a member. */
  #refusalForChain(
    device: PeerKey,
    inviteChain: readonly Admission[],
    voucher: Message | undefined,
  ): Refusal | null {
    const [first] = inviteChain;
    if (first === undefined) return NOT_INVITED;
    if (inviteChain.length > UNKNOWN_CHAIN_MAX) return WAIT;
    const isVouchedFor = voucher !== undefined && this.#roster.isVoucherFor(device, voucher);
    const at = isVouchedFor ? voucher.sentAt : wallNow();
    const problem = this.#roster.unverifiedAdmissionProblem(first, at);
    // The peer may have joined before the expiry; if so, its admission will commit soon.
    if (problem === 'expired' && this.#deps.hasQuorum()) return WAIT;
    if (problem !== null) return this.#refusalWithoutEvidence(problem);
    if (!isVouchedFor && this.#mayBeRevoked(first.invite)) return WAIT;
    // The chain may pass through an admin's further devices, but this peer knows of no other person in it as an admin.
    const people = inviteChain.filter(({ invite }) => invite.device === undefined).length;
    const peopleMax = this.#roster.mayLetIn(first.invite.maker) ? 1 : 0;
    if (this.#roster.areInvitesRestricted && people > peopleMax) return WAIT;
    return this.#isValidChainTo(device, inviteChain) ? null : NOT_INVITED;
  }

  /** True for a member, and for a peer with an invite chain from one. Unlike {@link wouldAdmit}, it checks no invite's terms. */
  isMemberBySignatures({ credentials, peer: { key } }: AuthenticatedPeer): boolean {
    if (this.#roster.excluded.has(key)) return false;
    if (this.#roster.isAuthorised(key)) return true;
    if (credentials.kind !== 'member') return false;
    const chain = this.#unknownSuffixOf(credentials.inviteChain);
    return chain.length <= UNKNOWN_CHAIN_MAX && this.#isValidChainTo(key, chain);
  }

  /**
   * The unverified end of an invite chain: it starts at the last invite whose maker may admit peers according to the roster.
   * Empty if there is no such invite.
   */
  #unknownSuffixOf(inviteChain: readonly Admission[]): readonly Admission[] {
    const from = inviteChain.findLastIndex(({ invite }) => this.#roster.isMakerEntitled(invite));
    return from < 0 ? [] : inviteChain.slice(from);
  }

  /** Verifies that the chain ends at `device`. `inviteChain` is a result of {@link #unknownSuffixOf}. */
  #isValidChainTo(device: PeerKey, inviteChain: readonly Admission[]): boolean {
    const start = inviteChain[0]?.invite.maker;
    return start !== undefined && verifyInviteChain(start, inviteChain, device);
  }

  /**
   * Authorises a peer whose claimed admission is not in the roster; even an expired invite lets a peer make that claim. With a quorum the peer
   * must wait for the commit. Without one it is accepted provisionally, and {@link takeUnconfirmedPeers} later reports false claims.
   */
  #authoriseUnconfirmed(
    remote: AuthenticatedPeer,
    seq: Seq,
    [first]: readonly Admission[],
  ): Refusal | null | Promise<Refusal | null> {
    const device = remote.peer.key;
    if (!this.#deps.hasQuorum()) {
      // Rate-limited: one invite can fabricate any number of peers, and each connected peer is persisted.
      if (!this.#unconfirmed.has(device) && !this.#rateLimit.tryTake(1, monotonicNow()))
        return WAIT;
      this.#unconfirmed.add(device);
      return null;
    }
    // Have the peer retry if its admission is committed at other peers, or depends on admissions that this log lacks: catch-up or the
    // admitting member will deliver them. Otherwise admit the peer now.
    return seq !== 0 || first?.joiner !== device ? WAIT : this.#admitOnce(remote, first);
  }

  /**
   * Returns the provisionally accepted peers that the roster still lacks after {@link CONFIRMATION_MS} with a quorum. Poll it; each peer is
   * returned once. `now` is monotonic.
   */
  takeUnconfirmedPeers(now: number): readonly PeerKey[] {
    if (this.#unconfirmed.size === 0) return [];
    if (!this.#deps.hasQuorum() || this.#deps.isCatchingUp()) {
      this.#upToDateSince = null;
      return [];
    }
    this.#upToDateSince ??= now;
    if (now - this.#upToDateSince < CONFIRMATION_MS) return [];
    const unconfirmed = [...this.#unconfirmed].filter(
      (device) => !this.#roster.isAuthorised(device),
    );
    this.#unconfirmed.clear();
    this.#upToDateSince = null;
    return unconfirmed;
  }

  #admissionOf({ credentials, knock, peer: { key } }: AuthenticatedPeer): Admission | null {
    switch (credentials.kind) {
      case 'member':
      case 'withdrawn':
        return null;
      case 'invited':
        return credentials.admission.joiner === key ? credentials.admission : null;
      case 'join-code': {
        const invite = this.joinCodes.inviteFor(knock);
        if (invite === null) return null;
        return { invite, joiner: key, signature: credentials.signature };
      }
    }
  }

  /**
   * Decides a join request from the mailbox, whose signatures the caller has verified. Returns the timestamp for the admission
   * record. The roster voids an admission that is dated after the invite's expiry, so a request within the grace period is
   * backdated to the expiry.
   */
  authoriseByMail(
    admission: Admission,
  ): { readonly sentAt: number } | 'refused' | 'full' | 'later' {
    const { until } = admission.invite;
    const now = wallNow();
    const sentAt = until !== 0 && now > until && now <= until + INVITE_GRACE_MS ? until : now;
    const isKnown = this.#roster.admittedDevices.has(admission.joiner);
    const admits = admission.invite.approvalBox === undefined;
    if (isKnown || !admits || this.#roster.unverifiedAdmissionProblem(admission, sentAt) !== null)
      return 'refused';
    if (this.#lacksRoomFor(admission)) return 'full';
    return this.#rateLimit.tryTake(1, monotonicNow()) ? { sentAt } : 'later';
  }

  /** A recovery file always admits: its owner may be the only one who can make room. */
  #lacksRoomFor({ invite }: Admission): boolean {
    return invite.device !== 'recovery' && this.#deps.isMailboxFull();
  }

  /** The refusal for a removed member; null for every other key. */
  refusalIfExcluded(key: PeerKey): Refusal | null {
    const proof = this.#roster.exclusionProofFor(key, VOUCHERS_MAX + 1);
    const [removal, vouchers] = [proof.at(-1), proof.slice(0, -1)];
    if (removal === undefined) return null;
    const isFinal = this.#roster.isExclusionFinal(key);
    return {
      ...REFUSALS.removed,
      evidence: encodeExclusionEvidence({ message: removal, isFinal, vouchers }),
    };
  }

  /**
   * If the committed record is a void admission of a peer for which `isPresent` holds, returns that peer and its refusal. `isAuthorised` is
   * checked last, since it searches the pending records and is the most expensive check.
   */
  refusalForVoidAdmission(
    { body, sentAt }: Message,
    isPresent: (who: PeerKey) => boolean,
  ): { readonly who: PeerKey; readonly refusal: Refusal } | null {
    const payload = isAdmission(body) ? payloadOf(body) : null;
    if (payload?.kind !== 'admission' || !isPresent(payload.joiner)) return null;
    if (
      this.#roster.isAuthorisedByFinalLog(payload.joiner) ||
      this.#roster.isAuthorised(payload.joiner)
    )
      return null;
    const problem = this.#roster.finalAdmissionProblem(payload, sentAt);
    const refusal =
      problem === 'needs-admin' ? REFUSALS[problem] : this.#refusalWithEvidence(problem, payload);
    return { who: payload.joiner, refusal };
  }

  /** Concurrent connections of one joining peer share one decision. */
  #admitOnce(
    remote: AuthenticatedPeer,
    admission: Admission | null,
    at = wallNow(),
  ): Promise<Refusal | null> {
    const joinerKey = remote.peer.key;
    const inProgress = this.#inProgress.get(joinerKey) ?? this.#admit(remote, admission, at);
    this.#inProgress.set(joinerKey, inProgress);
    return inProgress.finally(() => this.#inProgress.delete(joinerKey));
  }

  async #admit(
    remote: AuthenticatedPeer,
    admission: Admission | null,
    at: number,
  ): Promise<Refusal | null> {
    const joinerKey = remote.peer.key;
    const refuse = (problem: AdmissionProblem, refused: Admission): Refusal => {
      this.#deps.onTurnedAway(refused, remote.peer.name, remote.protocol);
      return this.#refusalWithEvidence(problem, refused);
    };
    // Another member may just have admitted it.
    if (!this.#roster.isAuthorised(joinerKey)) {
      if (admission === null) return NOT_INVITED;
      if (remote.credentials.kind !== 'join-code' && this.#mayBeRevoked(admission.invite))
        return NOT_INVITED;
      const problem = this.#roster.admissionProblem(admission, at);
      if (problem !== null) return refuse(problem, admission);
      if (this.#lacksRoomFor(admission)) {
        this.#deps.onTurnedAway(admission, remote.peer.name, remote.protocol);
        return GROUP_FULL_REFUSAL;
      }
      if (!this.#rateLimit.tryTake(1, monotonicNow())) return WAIT;
      if (!(await this.#writeAdmission(remote, admission, at))) return WAIT;
    }
    if (!this.#deps.hasQuorum()) return null;
    await this.#waitForCommit(joinerKey);
    if (this.#roster.isAuthorisedByFinalLog(joinerKey)) return null;
    const problem = admission && this.#roster.finalAdmissionProblem(admission, at);
    return problem === null || admission === null ? WAIT : refuse(problem, admission);
  }

  /** An invite works without its record, unless holes may hide that record and a revocation. A copy of a folder links itself with an invite that never has one. */
  #mayBeRevoked({ device, key, until }: Admission['invite']): boolean {
    const isKnown = this.#roster.invites.has(key) || this.requestedInvites.has(key);
    const isOfCopy = device === 'link' && until === 0;
    return !isKnown && !isOfCopy && this.#deps.mayHideRevokedInvite();
  }

  /** Writes the admission and, for a learner, its LEARNER record. `LearnerDirectory` requires that the two are consecutive. */
  #writeAdmission(
    { features = 0, peer }: AuthenticatedPeer,
    admission: Admission,
    at: number,
  ): Promise<boolean> {
    const written = this.#deps.writeRecord(admissionTypeOf(admission), admission, at);
    if (hasLearnerFlag(features)) {
      void this.#deps.writeRecord(LEARNER, { member: peer, isLearner: true });
    }
    return written;
  }

  /**
   * The refusal with signed proof that the invite is invalid, if there is any: the refused peer never learns who this member is, so it
   * can't authenticate a bare refusal.
   */
  #refusalWithEvidence(problem: AdmissionProblem | null, { invite }: Admission): Refusal {
    if (problem === null) return NOT_INVITED;
    const refusal = this.#refusalWithoutEvidence(problem);
    const records = this.#roster.revocationEvidenceFor(invite);
    const uses = problem === 'used' ? this.#roster.admissionsWith(invite.key) : [];
    if (records.length + uses.length === 0) return refusal;
    const evidence = encodeInvalidInviteProof({ roots: this.#group.roots, records, uses });
    return { ...refusal, ...(evidence.length <= EVIDENCE_BYTES_MAX && { evidence }) };
  }

  /** The refusal without evidence. If the invite's maker is unknown or no admin, and this peer may be behind, the joining peer is told to retry. */
  #refusalWithoutEvidence(problem: AdmissionProblem): Refusal {
    const isUpToDate = this.#deps.hasQuorum() && !this.#deps.isCatchingUp();
    const mayBeOutdated = problem === 'unknown' || problem === 'needs-admin';
    return mayBeOutdated && !isUpToDate ? WAIT : REFUSALS[problem];
  }

  /** Resolves once the peer's admission record is committed, or after {@link COMMIT_TIMEOUT_MS}. */
  async #waitForCommit(joinerKey: PeerKey): Promise<void> {
    if (this.#roster.isAuthorisedByFinalLog(joinerKey)) return;
    await waitAtMost(
      new Promise<void>((resolve) => this.#commitWaiters.set(joinerKey, resolve)),
      COMMIT_TIMEOUT_MS,
    );
    this.#commitWaiters.delete(joinerKey);
  }
}
