/**
 * The rules of membership: what each membership record does to the members, their devices, the admins and the invites.
 *
 * Devices are grouped into persons by the invites that admitted them. A key admitted with a device invite belongs to the person
 * of that invite's maker; any other key is a new person. Only a key's first valid admission counts, so no device changes its person.
 */
import {
  type DeviceOrPersonKey,
  firstDeviceOf,
  type InviteKey,
  type PeerKey,
  type PersonKey,
  personKeyFrom,
  type Seq,
} from '../../model.ts';
import type { Message } from '../../protocol/types.ts';
import { Admins, ForkHistory } from './admins.ts';
import {
  approvalKeyOf,
  type ApprovalRecord,
  approvalRecordIn,
  type ApprovalState,
} from './approvals.ts';
import { type Withdrawal, withdrawalIn } from './withdrawal.ts';
import type { DirectTerms } from '../direct.ts';
import type { Admission, Appointment, Invite, RecordedInvite } from '../membership.ts';
import { payloadOf } from '../payload.ts';
import { DIRECT, REMOVAL } from '../record-types.ts';
import { recordTypeOf, valueIn } from '../record.ts';

/** A device's admission, as recorded in the log. */
export interface AdmittedDevice {
  readonly person: PersonKey;
  /** Null for the founder. */
  readonly admission: Admission | null;
  /** The seq of the admitting message; null while that is pending. */
  readonly seq: Seq | null;
  /** The admission record; null for the founder. It serves as a voucher: proof to a member that has not received it yet. */
  readonly record: Message | null;
}

/** An invite with its use count and revocation state. */
export interface InviteState extends Invite {
  /** See {@link RecordedInvite}; null if the invite is known only from admissions that used it, or was recorded only for a request. */
  readonly nonce: Uint8Array | null;
  readonly approvalSecret?: Uint8Array;
  /** The `sentAt` of the invite's record. */
  readonly madeAt?: number;
  readonly used: number;
  readonly isRevoked: boolean;
}

/** Why an admission is rejected. */
export type AdmissionProblem =
  /** A signature is invalid, or a direct chat allows only another invite. */
  | 'invalid'
  /** An admin has removed the invite's maker. */
  | 'inviter-removed'
  /** The invite's maker, or a direct chat's terms, are not known to this peer yet. */
  | 'unknown'
  | 'expired'
  /** The invite is revoked, the device that made it is retired, or it is a device invite of a person who has left. */
  | 'revoked'
  | 'used'
  /** The invite is valid otherwise, but only admins let people in, and its maker is none. Its holder can ask. */
  | 'needs-admin'
  /** The joining peer is removed or retired. */
  | 'removed';

/** Whether all signatures of an admission are valid. */
export type AdmissionSignatureCheck = (admission: Admission) => boolean;

/** The seq used for a pending message: it sorts after all final ones. */
export const PENDING_SEQ: Seq = Infinity;

type State = Pick<
  RosterState,
  | 'adminRights'
  | 'admittedDevices'
  | 'approvals'
  | 'areInvitesRestricted'
  | 'direct'
  | 'evidence'
  | 'excluded'
  | 'invites'
  | 'retirements'
  | 'isDirect'
  | 'linkedDevices'
  | 'refusedJoiners'
>;

/** Members, admins and invites at one point of a group's history. */
export class RosterState {
  /** Every device ever admitted. */
  readonly admittedDevices: Map<PeerKey, AdmittedDevice>;
  /** The devices that each person has linked to the first one, in order. */
  readonly linkedDevices: Map<PersonKey, readonly PeerKey[]>;
  /** The keys for which an admission was void. A later one may have been valid. */
  readonly refusedJoiners: Set<PeerKey>;
  adminRights: Admins;
  /** Only admins let people in. */
  areInvitesRestricted: boolean;
  /** Null unless the group is a direct chat. */
  direct: DirectTerms | null;
  /** The group was founded as a direct chat, so it admits no second person until its DIRECT record is applied. */
  readonly isDirect: boolean;
  /** Excluded devices, each with its removal or retirement record. A removal replaces a retirement. */
  readonly excluded: Map<PeerKey, Message>;
  /** The retirement of each device, also after a removal: the device is told that it was locked out. */
  readonly retirements: Map<PeerKey, Message>;
  readonly invites: Map<InviteKey, InviteState>;
  /** The requests with invites that only ask, by {@link approvalKeyOf}, the oldest first. */
  readonly approvals: Map<string, ApprovalState>;
  /** The record that revoked each invite or appointed each admin, retained as proof for other peers. */
  readonly evidence: Map<string, Message>;
  /** Computed lazily. */
  #admins: ReadonlySet<PeerKey> | null = null;

  constructor(from: State) {
    this.admittedDevices = new Map(from.admittedDevices);
    this.linkedDevices = new Map(from.linkedDevices);
    this.refusedJoiners = new Set(from.refusedJoiners);
    this.adminRights = from.adminRights.copy((device) => this.personOf(device));
    this.excluded = new Map(from.excluded);
    this.retirements = new Map(from.retirements);
    this.invites = new Map(from.invites);
    this.approvals = new Map(from.approvals);
    this.evidence = new Map(from.evidence);
    this.areInvitesRestricted = from.areInvitesRestricted;
    this.direct = from.direct;
    this.isDirect = from.isDirect;
  }

  /** The current devices of the admins. */
  get admins(): ReadonlySet<PeerKey> {
    this.#admins ??= new Set(
      [...this.adminRights.all(PENDING_SEQ)].flatMap((who) => this.unretiredDevicesOf(who)),
    );
    return this.#admins;
  }

  /** Called when a member has joined a fork, which may change who is an admin. */
  invalidateAdmins(): void {
    this.#admins = null;
  }

  personOf(key: DeviceOrPersonKey): PersonKey {
    const device = key as PeerKey;
    return this.admittedDevices.get(device)?.person ?? personKeyFrom(device);
  }

  /** The person's devices that are not retired or removed. */
  unretiredDevicesOf(person: PersonKey): readonly PeerKey[] {
    return this.#allDevicesOf(person).filter((key) => !this.excluded.has(key));
  }

  #allDevicesOf(person: PersonKey): readonly PeerKey[] {
    return [firstDeviceOf(person), ...(this.linkedDevices.get(person) ?? [])];
  }

  /** Whether the device is admitted and not excluded. */
  isAuthorised(device: PeerKey): boolean {
    return this.admittedDevices.has(device) && !this.excluded.has(device);
  }

  /** Whether this device's person is in the group, even if all their devices are retired. */
  isPersonAuthorised(key: DeviceOrPersonKey): boolean {
    const device = key as PeerKey;
    return (
      this.admittedDevices.has(device) && recordTypeOf(this.excluded.get(device)?.body) !== REMOVAL
    );
  }

  /** Applies a membership record at `seq`, or at {@link PENDING_SEQ}. Records by non-members are ignored. */
  apply(message: Message, seq: Seq, isSigned: AdmissionSignatureCheck): void {
    if (!this.isAuthorised(message.author)) return;
    if (recordTypeOf(message.body) === DIRECT) return this.#becomeDirect(message);
    const approval = approvalRecordIn(message.body) ?? withdrawalIn(message.body);
    if (approval !== null) return this.#applyApproval(message, approval, seq);
    const payload = payloadOf(message.body);
    switch (payload.kind) {
      case 'invite':
        return this.#applyInvite(message, payload);
      case 'admission':
        return this.#admit(message, payload, seq, isSigned);
      case 'revocation':
        return this.#revoke(message, payload.inviteKey, seq);
      case 'removal':
        return this.#remove(message, payload.who, seq);
      case 'retirement':
        return this.#retire(message, payload.who, seq);
      case 'appointment':
        return this.#appoint(message, payload, seq);
      case 'invite-restriction':
        return this.#restrictInvites(message, payload.isOn, seq);
      default:
    }
  }

  /** True only while the founder is alone: a direct chat has no admins, so converting a larger group would depose them. */
  get mayBecomeDirect(): boolean {
    return this.direct === null && this.#personCount === 1;
  }

  get #personCount(): number {
    return new Set(Array.from(this.admittedDevices.values(), ({ person }) => person)).size;
  }

  #becomeDirect({ body }: Message): void {
    const terms = this.mayBecomeDirect ? valueIn(DIRECT, body) : null;
    if (terms === null) return;
    this.direct = terms;
    this.areInvitesRestricted = false;
    // A direct chat has no admins. The fork history is left empty, because a fork would create an interim admin.
    this.adminRights = new Admins(new ForkHistory([]), [], (device) => this.personOf(device));
    this.#admins = null;
  }

  #restrictInvites({ author }: Message, isOn: boolean, seq: Seq): void {
    if (this.adminRights.isAdmin(this.personOf(author), seq)) this.areInvitesRestricted = isOn;
  }

  /** Whether the invites of this device may let a new person in at this seq. */
  mayLetIn(maker: PeerKey, seq: Seq): boolean {
    return !this.areInvitesRestricted || this.adminRights.isAdmin(this.personOf(maker), seq);
  }

  /** Whether the holder of this invite can only ask at this seq. */
  onlyAsks({ approvalBox, device, maker }: Invite, seq: Seq): boolean {
    return approvalBox !== undefined || (device === undefined && !this.mayLetIn(maker, seq));
  }

  #applyInvite({ author, sentAt }: Message, recorded: RecordedInvite): void {
    const { approvalBox, approvalSecret, device, key, nonce, signature, until, uses } = recorded;
    const known = this.invites.get(key);
    // Ignore a record that would overwrite a device or approval invite, so that no member can take the invite over or undo its revocation.
    const isOwnUnrecorded = known?.nonce === null && known.maker === author && !known.isRevoked;
    if (known?.device !== undefined && !isOwnUnrecorded) return;
    if (known?.approvalBox !== undefined) return;
    const purpose =
      approvalBox && approvalSecret ? { approvalBox, approvalSecret } : device && { device };
    const invite = { maker: author, key, until, uses, signature, ...purpose };
    const used = known?.used ?? 0;
    const isForRequest = purpose === undefined && nonce.every((byte) => byte === 0);
    const state = { madeAt: sentAt, nonce: isForRequest ? null : nonce, used, isRevoked: false };
    this.invites.set(key, { ...invite, ...state });
  }

  #admit(record: Message, admission: Admission, at: Seq, isSigned: AdmissionSignatureCheck): void {
    const { invite, joiner } = admission;
    if (this.admittedDevices.has(joiner)) return;
    if (this.admissionProblem(admission, record.sentAt, isSigned, at) !== null) {
      this.refusedJoiners.add(joiner);
      return;
    }
    const unrecorded = { ...invite, nonce: null, used: 0, isRevoked: false };
    const known = this.invites.get(invite.key) ?? unrecorded;
    this.invites.set(invite.key, { ...known, used: known.used + 1 });
    const person =
      invite.device === undefined ? personKeyFrom(joiner) : this.personOf(invite.maker);
    const seq = at === PENDING_SEQ ? null : at;
    this.admittedDevices.set(joiner, { person, admission, seq, record });
    if (firstDeviceOf(person) === joiner) return;
    this.linkedDevices.set(person, [...(this.linkedDevices.get(person) ?? []), joiner]);
    this.#admins = null;
  }

  /** Any member may record a request or its withdrawal. An answer that admits counts as a use of the invite. */
  #applyApproval(
    { after, author, sentAt }: Message,
    record: ApprovalRecord | Withdrawal,
    seq: Seq,
  ): void {
    const invite = this.invites.get(record.invite);
    const key = approvalKeyOf(record);
    if (invite === undefined || !(this.approvals.has(key) || this.onlyAsks(invite, seq))) return;
    const subject = { invite: invite.key, applicant: record.applicant };
    const known = this.approvals.get(key) ?? {
      ...subject,
      askedAt: sentAt,
      applications: [],
      answer: null,
    };
    if (record.kind === 'approval-request') {
      if (after !== null)
        this.approvals.set(key, { ...known, applications: [...known.applications, after] });
      return;
    }
    if (record.kind === 'approval-withdrawal') {
      this.approvals.set(key, { ...known, answer: known.answer ?? 'withdrawn' });
      return;
    }
    if (
      known.answer === 'admitted' ||
      !this.answerersOf(invite.key, seq).includes(this.personOf(author))
    )
      return;
    this.approvals.set(key, { ...known, answer: record.isAdmitted ? 'admitted' : 'declined' });
    if (record.isAdmitted) this.invites.set(invite.key, { ...invite, used: invite.used + 1 });
  }

  /** Who may answer the requests with an invite: its maker first, unless only admins let people in, and the admins. */
  answerersOf(key: InviteKey, seq: Seq): readonly PersonKey[] {
    const invite = this.invites.get(key);
    if (invite === undefined) return [];
    const makers = this.mayLetIn(invite.maker, seq) ? [this.personOf(invite.maker)] : [];
    return [...new Set([...makers, ...this.adminRights.all(seq)])];
  }

  #revoke(by: Message, key: InviteKey, seq: Seq): void {
    const invite = this.invites.get(key);
    if (invite === undefined) return;
    const author = this.personOf(by.author);
    if (this.personOf(invite.maker) === author || this.adminRights.isAdmin(author, seq))
      this.#markRevoked(invite, by);
  }

  #markRevoked(invite: InviteState, by: Message): void {
    if (invite.isRevoked) return;
    this.invites.set(invite.key, { ...invite, isRevoked: true });
    this.evidence.set(invite.key, by);
  }

  #remove(by: Message, who: PersonKey, seq: Seq): void {
    if (!this.mayRemove(by.author, who, seq)) return;
    const person = this.personOf(who);
    this.#dismiss(person, seq);
    for (const device of this.#allDevicesOf(person)) this.excluded.set(device, by);
    for (const invite of this.invites.values()) {
      if (invite.device !== undefined && this.personOf(invite.maker) === person)
        this.#markRevoked(invite, by);
    }
  }

  /** Whether the device `by` may remove the person of `who` with a message at this seq. */
  mayRemove(by: PeerKey, who: DeviceOrPersonKey, seq: Seq): boolean {
    if (!this.isAuthorised(by) || !this.isPersonAuthorised(who)) return false;
    return this.adminRights.mayRemoveOrDemote(this.personOf(by), this.personOf(who), seq);
  }

  /**
   * Retires a device. Also revokes the device link that admitted it, and the invites that it has made, except recovery
   * invites whose record is in the log.
   */
  #retire(by: Message, device: PeerKey, seq: Seq): void {
    if (!this.mayRetire(by.author, device, seq)) return;
    this.excluded.set(device, by);
    this.retirements.set(device, by);
    this.#admins = null;
    const ownInviteKey = this.admittedDevices.get(device)?.admission?.invite.key;
    for (const invite of this.invites.values()) {
      const isMadeBy = invite.maker === device && !isRecordedRecovery(invite);
      if (isMadeBy || (invite.key === ownInviteKey && invite.device === 'link'))
        this.#markRevoked(invite, by);
    }
  }

  /** Whether the device `by` may retire `device` with a message at this seq. */
  mayRetire(by: PeerKey, device: PeerKey, seq: Seq): boolean {
    if (!this.isAuthorised(by) || !this.isAuthorised(device)) return false;
    return this.personOf(by) === this.personOf(device) || this.mayRemove(by, device, seq);
  }

  #appoint(by: Message, { isAdmin, who }: Appointment, seq: Seq): void {
    const author = this.personOf(by.author);
    const person = this.personOf(who);
    if (!this.adminRights.isAdmin(author, seq) || !this.isPersonAuthorised(who)) return;
    if (isAdmin) {
      this.adminRights.appoint(author, person, seq);
      this.evidence.set(person, by);
      this.#admins = null;
    } else if (this.adminRights.mayRemoveOrDemote(author, person, seq)) {
      this.#dismiss(person, seq);
    }
  }

  #dismiss(who: PersonKey, seq: Seq): void {
    this.adminRights.dismiss(who, seq);
    this.#admins = null;
  }

  /** Whether the invite's maker is still entitled to admit: it is a member, or has recorded it as a recovery invite. */
  isMakerEntitled({ device, key, maker }: Invite): boolean {
    if (this.isAuthorised(maker)) return true;
    const known = this.invites.get(key);
    const isRecorded = known?.maker === maker && isRecordedRecovery(known);
    return device === 'recovery' && isRecorded && this.isPersonAuthorised(maker);
  }

  /** Why this admission is invalid at time `at` (milliseconds since 1970) and at this seq; null if it is valid. */
  admissionProblem(
    admission: Admission,
    at: number,
    isSigned: AdmissionSignatureCheck,
    seq = PENDING_SEQ,
  ): AdmissionProblem | null {
    const { invite, joiner } = admission;
    if (this.excluded.has(joiner)) return 'removed';
    if (!this.admittedDevices.has(invite.maker)) return 'unknown';
    if (!this.isPersonAuthorised(invite.maker)) return 'inviter-removed';
    const known = this.invites.get(invite.key);
    if (known?.isRevoked === true || !this.isMakerEntitled(invite)) return 'revoked';
    if (this.isDirect && this.direct === null && invite.device === undefined) return 'unknown';
    if (this.direct !== null && invite.device === undefined) {
      if (invite.key !== this.direct.inviteKey) return 'invalid';
      if (this.#personCount > 1) return 'used';
    }
    if (invite.until !== 0 && at > invite.until) return 'expired';
    if (invite.uses !== 0 && (known?.used ?? 0) >= invite.uses) return 'used';
    if (!isSigned(admission)) return 'invalid';
    return invite.approvalBox === undefined && this.onlyAsks(invite, seq) ? 'needs-admin' : null;
  }
}

/** Whether this is a recovery invite with a record in the log. The record is required: a thief can sign new invites with a retired key. */
function isRecordedRecovery({ device, nonce }: InviteState): boolean {
  return device === 'recovery' && nonce !== null;
}
