/**
 * Group membership, derived from the membership records in log order. Peers with the same final messages agree on it,
 * so a single-use invite admits one peer even if two use it concurrently.
 *
 * Pending records apply provisionally, so that admissions and removals take effect without a quorum. They are
 * re-evaluated in log order when they become final.
 */
import {
  type DeviceOrPersonKey,
  firstDeviceOf,
  type ForkPoint,
  type InviteKey,
  type PeerKey,
  type PersonKey,
  personKeyFrom,
  type Seq,
} from '../../model.ts';
import { type Message, type MessageId, retainableCopy } from '../../protocol/types.ts';
import { Admins, ForkHistory } from './admins.ts';
import type { ApprovalState } from './approvals.ts';
import { Departures } from './departures.ts';
import { Inheritances, isInheritanceRecord } from './inheritances.ts';
import type { DirectTerms } from '../direct.ts';
import { adminDeletionIn, erasureTargetsOf } from '../erasure.ts';
import {
  type Admission,
  type Invite,
  rememberingLast,
  type Verify,
  verifyAdmission,
} from '../membership.ts';
import { type SignatureCheck, payloadOf } from '../payload.ts';
import { APPOINTMENT, hasTrait, LIST_PICK, RETIREMENT, STANDING_PICK } from '../record-types.ts';
import { isAdmission, isExclusion, isServerChoice, needsAdmin, recordTypeOf } from '../record.ts';
import {
  type AdmissionProblem,
  type AdmittedDevice,
  type AdmissionSignatureCheck,
  RosterState,
  type InviteState,
  PENDING_SEQ,
} from './roster-state.ts';
import type { Rulings, DeviceSpan, TopicRulings } from './rulings.ts';
import { isSignedByApplicant, withdrawalIn } from './withdrawal.ts';

export type { AdmissionProblem } from './roster-state.ts';
export type { Rulings } from './rulings.ts';

/** Signature checks that the caller provides. */
export interface RosterChecks {
  /** Whether a message has its author's valid signature. */
  readonly hasValidSignature: SignatureCheck;
  readonly verify: Verify;
}

/** Tracks the members, admins and invites twice: by the final records alone, and with the pending ones applied on top. */
export class Roster {
  readonly #checks: RosterChecks;
  readonly #final: RosterState;
  /** Pending membership records, in arrival order. */
  readonly #pending = new Map<MessageId, Message>();
  /**
   * Cache of signature checks. Pending records are reapplied whenever one becomes final, and a member can create any
   * number of pending admissions.
   */
  readonly #signatureCache = new WeakMap<Message, boolean>();
  /** The state with the pending records applied in arrival order; computed lazily. */
  #withPending: RosterState | null = null;
  readonly #forks: ForkHistory;
  /** See {@link Rulings.adminRecordSeqs}; ascending. */
  readonly #adminRecordSeqs: Seq[] = [];
  /** The admins before each final appointment; ascending. */
  readonly #beforeAppointments: { readonly seq: Seq; readonly admins: Admins }[] = [];
  /** The seqs of each person's admission and removal. */
  readonly #membershipSpans = new Map<PersonKey, readonly [from: Seq, until: Seq]>();
  /** The devices that were linked or retired. */
  readonly #devices = new Map<PeerKey, DeviceSpan>();
  /** The seqs of departures whose person is still a member on another device. */
  readonly #deviceOnlyDepartures = new Set<Seq>();
  /** The devices that have left: `final` by the final records alone, `current` by all records in arrival order. */
  readonly #departures: { readonly final: Departures; readonly current: Departures };
  /** The record with which each person's last device has left, in arrival order. */
  readonly #lastDepartures = new Map<PersonKey, Message>();
  #lastFinalExit: Message | null = null;
  readonly #inheritances = new Inheritances();
  /** Hidden messages, each with the admin who hid it. */
  readonly #hidden = new Map<MessageId, PersonKey>();
  readonly #adminDeletions = new Map<MessageId, Message>();

  /**
   * The choices of servers that were permitted when they reached a peer without the history. Such a peer has old records as pending ones,
   * and needs those servers to get the history, even if their author has been retired or dismissed since.
   */
  readonly #choicesBeforeHistory = new Set<MessageId>();
  #hasHistory = false;

  /** Without a `founder` the roster stays empty. `forks`: the group's forks, in log order. `isDirect`: see {@link RosterState.isDirect}. */
  constructor(
    founder: PeerKey | null,
    checks: RosterChecks,
    forks: readonly ForkPoint[] = [],
    isDirect = false,
  ) {
    this.#checks = { ...checks, verify: rememberingLast(checks.verify) };
    this.#forks = new ForkHistory(forks);
    const { hasValidSignature } = checks;
    this.#departures = {
      final: new Departures(hasValidSignature),
      current: new Departures(hasValidSignature),
    };
    const founders = founder === null ? [] : [founder];
    for (const key of founders) this.#membershipSpans.set(personKeyFrom(key), [1, Infinity]);
    this.#final = new RosterState({
      admittedDevices: new Map(
        founders.map((key) => [
          key,
          { person: personKeyFrom(key), admission: null, seq: 1, record: null },
        ]),
      ),
      linkedDevices: new Map(),
      refusedJoiners: new Set(),
      adminRights: Admins.of(founders.map(personKeyFrom), this.#forks),
      excluded: new Map(),
      retirements: new Map(),
      invites: new Map(),
      approvals: new Map(),
      areInvitesRestricted: false,
      evidence: new Map(),
      direct: null,
      isDirect,
    });
  }

  /** Applies a final message; call in log order. Returns true if the state may have changed. */
  applyFinal(message: Message & { readonly seq: Seq }): boolean {
    this.#hasHistory = true;
    if (needsAdmin(message.body)) this.#applyAdminRecord(message);
    if (this.#departures.final.apply(message) === 'left') {
      this.#trackDeviceOnlyDeparture(message);
      if (this.#final.isAuthorised(message.author)) this.#lastFinalExit = message;
    }
    if (this.#applyDeparture(message)) return true;
    if (isInheritanceRecord(message.body) && this.#checks.hasValidSignature(message)) {
      this.#inheritances.apply(message, this.#final);
      return true;
    }
    if (!this.#isMembershipRecord(message)) return false;
    const adminCount = (): number => this.#final.adminRights.all(message.seq).size;
    const adminsBefore = recordTypeOf(message.body) === APPOINTMENT ? adminCount() : null;
    if (adminsBefore !== null)
      this.#beforeAppointments.push({ seq: message.seq, admins: this.#final.adminRights.copy() });
    this.#applyTo(this.#final, message, message.seq);
    if (adminsBefore !== null && adminCount() > adminsBefore)
      this.#adminRecordSeqs.push(message.seq);
    this.#applyMembershipSpan(message);
    this.#pending.delete(message.id);
    this.#withPending = null;
    return true;
  }

  #applyMembershipSpan(message: Message & { readonly seq: Seq }): void {
    const { body, id, seq } = message;
    const payload = payloadOf(body);
    if (payload.kind !== 'admission' && payload.kind !== 'removal' && payload.kind !== 'retirement')
      return;
    const device = payload.kind === 'admission' ? payload.joiner : (payload.who as PeerKey);
    const admitted = this.#final.admittedDevices.get(device);
    const effectiveRecord =
      payload.kind === 'admission' ? admitted?.record : this.#final.excluded.get(device);
    if (admitted === undefined || effectiveRecord?.id !== id) return;
    const { person } = admitted;
    const from = admitted.seq ?? seq;
    if (payload.kind !== 'admission') this.#lastFinalExit = message;
    if (payload.kind === 'retirement') this.#devices.set(device, { person, from, until: seq });
    else if (payload.kind === 'removal') {
      this.#membershipSpans.set(person, [this.#membershipSpans.get(person)?.[0] ?? from, seq]);
      const isMember = (who: PersonKey): boolean => this.#hasFinalDevice(who);
      this.#inheritances.applyRemoval(message, person, isMember, this.#final);
    } else if (firstDeviceOf(person) === device)
      this.#membershipSpans.set(person, [from, Infinity]);
    else this.#devices.set(device, { person, from, until: Infinity });
  }

  /** False unless the message's author leaves or returns with it. */
  #applyDeparture(message: Message): boolean {
    if (this.#departures.current.apply(message) === null) return false;
    const person = this.personOf(message.author);
    if (this.#hasCurrentDevice(person)) this.#lastDepartures.delete(person);
    else this.#lastDepartures.set(person, message);
    return true;
  }

  #hasCurrentDevice(person: PersonKey): boolean {
    return this.unretiredDevicesOf(person).some((device) => !this.departed.has(device));
  }

  /**
   * The departure that has ended a device invite: the one with which its maker's person has left. Only the admitting member checks this. An
   * admission that is in the log counts regardless, since old logs hold such admissions.
   */
  #departureEnding({ device, maker }: Pick<Invite, 'device' | 'maker'>): Message | undefined {
    if (device === undefined) return undefined;
    const person = this.personOf(maker);
    return this.#hasCurrentDevice(person) ? undefined : this.#lastDepartures.get(person);
  }

  #trackDeviceOnlyDeparture({ author, seq }: Message & { readonly seq: Seq }): void {
    if (this.#hasFinalDevice(this.#final.personOf(author))) this.#deviceOnlyDepartures.add(seq);
  }

  /** Whether the final log gives the person a device that is neither excluded nor has left. */
  #hasFinalDevice(person: PersonKey): boolean {
    const { keys } = this.#departures.final;
    return this.#final.unretiredDevicesOf(person).some((device) => !keys.has(device));
  }

  /** Who has inherited each removed person's name and seats. */
  get heirs(): ReadonlyMap<PersonKey, PersonKey> {
    return this.#inheritances.heirs;
  }

  /** Whether a person has no device left, and no final removal has yet decided if they have an heir. Pending exclusions count. */
  mayGetHeir(person: PersonKey): boolean {
    const [, removedAt = Infinity] = this.#membershipSpans.get(person) ?? [];
    return removedAt === Infinity && this.unretiredDevicesOf(person).length === 0;
  }

  /** The earlier person who this one says that they are, by a final record. */
  heirClaimOf(person: PersonKey): PersonKey | undefined {
    return this.#inheritances.claims.get(person);
  }

  /** The person who has last made this one an admin. */
  appointerOf(person: PersonKey): PersonKey | undefined {
    const author = this.#current.evidence.get(person)?.author;
    return author === undefined ? undefined : this.personOf(author);
  }

  /** Whether the person has admin rights, even if all their devices are retired. Pending records count. */
  isAdminPerson(person: PersonKey): boolean {
    return this.#current.adminRights.isAdmin(person, PENDING_SEQ);
  }

  /** Whether a member is an admin at `seq`, which must be the latest final seq. */
  isFinalAdmin(who: PeerKey, seq: Seq): boolean {
    return (
      this.#final.isAuthorised(who) &&
      this.#final.adminRights.isAdmin(this.#final.personOf(who), seq)
    );
  }

  /** Like {@link isFinalAdmin}, for a person, whose first device may be retired. */
  isFinalAdminPerson(who: PersonKey, seq: Seq): boolean {
    return this.#final.adminRights.isAdmin(this.#final.personOf(who), seq);
  }

  #applyAdminRecord(message: Message & { readonly seq: Seq }): void {
    const { author, body, seq } = message;
    const isAllowed = isServerChoice(body)
      ? this.mayChooseServersAt(author, seq)
      : this.isFinalAdmin(author, seq);
    const deleter = adminDeletionIn(body)?.by;
    if (!isAllowed || (deleter ?? author) !== author) return;
    if (!this.#checks.hasValidSignature(message)) return;
    this.#adminRecordSeqs.push(seq);
    if (deleter !== undefined) {
      const deletion = retainableCopy(message);
      for (const target of erasureTargetsOf(body)) this.#adminDeletions.set(target, deletion);
    }
    const payload = payloadOf(body);
    if (payload.kind !== 'hiding') return;
    if (!payload.isHidden) this.#hidden.delete(payload.message);
    else if (!this.#hidden.has(payload.message))
      this.#hidden.set(payload.message, this.#final.personOf(author));
  }

  /** The admin who has hidden a message; null if it is visible. */
  hiderOf(messageId: MessageId): PersonKey | null {
    return this.#hidden.get(messageId) ?? null;
  }

  /** For each record that an admin has deleted, the latest final and valid deletion that names it. */
  get adminDeletions(): ReadonlyMap<MessageId, Message> {
    return this.#adminDeletions;
  }

  /** Whether this device's person is or was an admin. Pending appointments count. */
  wasEverAdmin(device: PeerKey): boolean {
    const { admittedDevices, direct, evidence, isDirect } = this.#current;
    const person = this.personOf(device);
    if (isDirect || direct !== null) return false;
    return (
      this.isAdminPerson(person) ||
      admittedDevices.get(firstDeviceOf(person))?.admission === null ||
      recordTypeOf(evidence.get(person)?.body) === APPOINTMENT ||
      this.#forks.creators.some((creator) => this.personOf(creator) === person)
    );
  }

  /** Applies a pending message. Returns true if the state may have changed. */
  applyPending(message: Message): boolean {
    if (!this.#hasHistory && isServerChoice(message.body) && this.mayChooseServers(message.author))
      this.#choicesBeforeHistory.add(message.id);
    if (this.#applyDeparture(message)) return true;
    if (!this.#isMembershipRecord(message) || this.#pending.has(message.id)) return false;
    this.#pending.set(message.id, message);
    if (this.#withPending !== null) this.#applyTo(this.#withPending, message, PENDING_SEQ);
    return true;
  }

  /**
   * Applies a final voter set, which shows who has joined a fork. Call it before applying records that follow it in the
   * log. Idempotent.
   */
  applyVoters(seq: Seq, voters: readonly PeerKey[]): void {
    if (!this.#forks.trackVoters(seq, voters)) return;
    this.#final.invalidateAdmins();
    this.#withPending = null;
  }

  readonly #isSigned: AdmissionSignatureCheck = (admission) =>
    verifyAdmission(admission, this.#checks.verify);

  #applyTo(state: RosterState, message: Message, seq: Seq): void {
    state.apply(message, seq, (admission) => {
      const isSigned = this.#signatureCache.get(message) ?? this.#isSigned(admission);
      this.#signatureCache.set(message, isSigned);
      return isSigned;
    });
  }

  #isMembershipRecord(message: Message): boolean {
    const isMembership = hasTrait(recordTypeOf(message.body), 'membership');
    if (!isMembership || !this.#checks.hasValidSignature(message)) return false;
    const withdrawal = withdrawalIn(message.body);
    return withdrawal === null || isSignedByApplicant(withdrawal, this.#checks.verify);
  }

  get #current(): RosterState {
    if (this.#pending.size === 0) return this.#final;
    if (this.#withPending !== null) return this.#withPending;
    const state = new RosterState(this.#final);
    for (const message of this.#pending.values()) this.#applyTo(state, message, PENDING_SEQ);
    this.#withPending = state;
    return state;
  }

  /** The roster's rulings that the fold needs for the entries from `seq` on. */
  rulingsFrom(seq: Seq): Rulings {
    const removals = [...this.#final.excluded.values()]
      .filter(({ body }) => recordTypeOf(body) !== RETIREMENT)
      .map(({ id }) => id);
    const before = this.#adminRecordSeqs.findLastIndex((adminSeq) => adminSeq < seq) + 1;
    return {
      forks: this.#forks.all,
      removals,
      heirs: this.heirs,
      adminRecordSeqs: new Set(this.#adminRecordSeqs.slice(before)),
      members: this.#membershipSpans,
      devices: this.#devices,
      deviceOnlyDepartures: this.#deviceOnlyDepartures,
    };
  }

  /** Whether the device `by` may remove the person of `who`, or dismiss them as an admin. */
  mayRemoveOrDemote(by: PeerKey, who: PersonKey): boolean {
    return this.#current.mayRemove(by, who, PENDING_SEQ);
  }

  /**
   * Whether the last word of the final log's admins on this device's person is a dismissal. The order of pending records doesn't decide
   * between two admins who dismiss each other, since either can backdate.
   */
  isDismissed(device: PeerKey): boolean {
    const who = this.personOf(device);
    let isDismissed = this.#final.adminRights.isDismissed(who, PENDING_SEQ);
    for (const { author, body } of this.#pending.values()) {
      const payload = payloadOf(body);
      if (payload.kind !== 'appointment' || this.personOf(payload.who) !== who) continue;
      if (this.personOf(author) !== who && this.isFinalAdmin(author, PENDING_SEQ))
        isDismissed = !payload.isAdmin;
    }
    return isDismissed;
  }

  /** See `Admins.isLasting`. */
  isLastingAdmin(who: PersonKey): boolean {
    return this.#current.adminRights.isLasting(who, PENDING_SEQ);
  }

  /** See `Admins.sharesForkRank`. */
  sharesForkRank(who: PersonKey): boolean {
    return this.#current.adminRights.sharesForkRank(who, PENDING_SEQ);
  }

  /** When the device's person was last appointed admin, by the appointer's clock; 0 if never. */
  appointedAt(device: PeerKey): number {
    return this.#current.evidence.get(this.personOf(device))?.sentAt ?? 0;
  }

  /** Whether the final log up to `seq` makes the device's person an admin. */
  wasAdminAt(device: PeerKey, seq: Seq): boolean {
    return this.#adminRightsAt(seq).isAdmin(this.personOf(device), seq);
  }

  /** The admins of the final log, also those who have been removed. */
  get adminTimeline(): TopicRulings['admins'] {
    const appointments = this.#beforeAppointments.map(({ seq }) => seq);
    return [...new Set([1, ...appointments, ...this.#forks.turningPoints])]
      .toSorted((a, b) => a - b)
      .map((seq) => [seq, this.#adminRightsAt(seq).all(seq)]);
  }

  #adminRightsAt(seq: Seq): Admins {
    const next = this.#beforeAppointments.find((appointment) => appointment.seq > seq);
    return next?.admins ?? this.#final.adminRights;
  }

  mayRetire(by: PeerKey, device: PeerKey): boolean {
    return this.#current.mayRetire(by, device, PENDING_SEQ);
  }

  /** True if applying this message would remove a member or retire a device. Does not check its signature. */
  wouldExclude(message: Message): boolean {
    return isExclusion(message.body) && excludes(this.#current, message);
  }

  /**
   * Applies a removal or retirement that other peers have committed but this log lacks. It is ordered before all pending records, except
   * the admissions that its author depends on. So if two admins remove each other, the committed removal wins. Returns false if it has no
   * effect.
   */
  applyFinalElsewhere(message: Message): boolean {
    if (!isExclusion(message.body)) return false;
    const pendingVouchers = this.vouchersFor(message.author, Infinity).filter(({ id }) =>
      this.#pending.has(id),
    );
    const state = pendingVouchers.length === 0 ? this.#final : new RosterState(this.#final);
    for (const voucher of pendingVouchers) this.#applyTo(state, voucher, PENDING_SEQ);
    if (!excludes(state, message)) return false;
    if (!this.#checks.hasValidSignature(message)) return false;
    const pending = [...this.#pending.values()].filter(({ id }) => id !== message.id);
    this.#pending.clear();
    for (const record of [...pendingVouchers, message, ...pending])
      this.#pending.set(record.id, record);
    this.#withPending = null;
    return true;
  }

  /** Whether a device may connect and write: it is admitted and not excluded. One that has left may return. Pending records count. */
  isAuthorised(who: PeerKey): boolean {
    return this.#current.isAuthorised(who);
  }

  /** Like {@link isAuthorised}, but false for a device that has left. */
  isCurrentMember(who: PeerKey): boolean {
    return this.isAuthorised(who) && !this.departed.has(who);
  }

  /** The devices that have left. Pending records count. */
  get departed(): ReadonlySet<PeerKey> {
    return this.#departures.current.keys;
  }

  /** The record by which a device has left; null unless it is {@link departed}. */
  departureOf(key: PeerKey): MessageId | null {
    return this.#departures.current.records.get(key) ?? null;
  }

  /** The person who owns a device; the key itself if it is unknown. Pending admissions count. */
  readonly personOf = (key: DeviceOrPersonKey): PersonKey =>
    // No pending record changes a final admission, and `#current` is rebuilt after each final record.
    this.#final.admittedDevices.get(key as PeerKey)?.person ?? this.#current.personOf(key);

  /** Like {@link personOf}, by final messages alone. */
  finalPersonOf(device: PeerKey): PersonKey {
    return this.#final.personOf(device);
  }

  /** The person's devices that are not retired or removed, the oldest first. */
  unretiredDevicesOf(person: PersonKey): readonly PeerKey[] {
    return this.#current.unretiredDevicesOf(person);
  }

  /** Whether this device's person is a member, even if all their devices are retired. */
  isPersonAuthorised(key: DeviceOrPersonKey): boolean {
    return this.#current.isPersonAuthorised(key);
  }

  /** Whether the log has an admission of a linked device. */
  get hasLinkedDevices(): boolean {
    return this.#current.linkedDevices.size > 0;
  }

  /** Whether the device is retired, by a pending or final record. A final retirement still applies after the person is removed. */
  isRetired(device: PeerKey): boolean {
    return (
      this.isRetirementFinal(device) || recordTypeOf(this.excluded.get(device)?.body) === RETIREMENT
    );
  }

  isRetirementFinal(device: PeerKey): boolean {
    return (this.#devices.get(device)?.until ?? Infinity) !== Infinity;
  }

  /** Whether the invite's maker is still entitled to admit peers with it. */
  isMakerEntitled(invite: Invite): boolean {
    return this.#current.isMakerEntitled(invite);
  }

  /** True if a final message has removed or retired this device. */
  isExclusionFinal(who: PeerKey): boolean {
    return this.#final.excluded.has(who);
  }

  /** True if a final message has admitted this member, and none has removed it. */
  isAuthorisedByFinalLog(who: PeerKey): boolean {
    return this.#final.isAuthorised(who);
  }

  /** Like {@link isAuthorisedByFinalLog}, but false for a device that has left. */
  isFinalMember(who: PeerKey): boolean {
    return this.#final.isAuthorised(who) && !this.#departures.final.keys.has(who);
  }

  /** The last final record by which a device was removed or retired, or has left. */
  get lastFinalExit(): Message | null {
    return this.#lastFinalExit;
  }

  /** True if a final admission of this key was void, and no other has admitted it. */
  wasRefused(who: PeerKey): boolean {
    return this.#final.refusedJoiners.has(who) && !this.admittedDevices.has(who);
  }

  /** Every device ever admitted, including by a pending record. */
  get admittedDevices(): ReadonlyMap<PeerKey, AdmittedDevice> {
    return this.#current.admittedDevices;
  }

  /** Null unless the group is a direct chat. */
  get direct(): DirectTerms | null {
    return this.#current.direct;
  }

  get mayBecomeDirect(): boolean {
    return this.#current.mayBecomeDirect;
  }

  /** Whether a pending record may take effect. Some records need an admin, a pick needs a member, and none may come from a retired device. */
  permits({ author, body }: Message): boolean {
    if (this.isRetired(author)) return false;
    const type = recordTypeOf(body);
    if (type === LIST_PICK || type === STANDING_PICK) return this.isAuthorised(author);
    if (isServerChoice(body)) return this.mayChooseServers(author);
    return !needsAdmin(body) || this.admins.has(author);
  }

  /** Admins may choose the mailbox's relays. A direct chat has no admin, so there both members may. `choice` is the pending record in question. */
  mayChooseServers(who: PeerKey, choice?: MessageId): boolean {
    if (choice !== undefined && this.#choicesBeforeHistory.has(choice)) return true;
    return this.admins.has(who) || (this.direct !== null && this.isAuthorised(who));
  }

  /** Like {@link mayChooseServers}, at `seq`, which must be the latest final seq. */
  mayChooseServersAt(who: PeerKey, seq: Seq): boolean {
    return (
      this.isFinalAdmin(who, seq) ||
      (this.#final.direct !== null && this.isAuthorisedByFinalLog(who))
    );
  }

  /** The current devices of the admins. */
  get admins(): ReadonlySet<PeerKey> {
    return this.#current.admins;
  }

  /** Removed and retired devices, each with the record that excluded it. */
  get excluded(): ReadonlyMap<PeerKey, Message> {
    return this.#current.excluded;
  }

  get invites(): ReadonlyMap<InviteKey, InviteState> {
    return this.#current.invites;
  }

  /** See {@link RosterState.approvals}. */
  get approvals(): ReadonlyMap<string, ApprovalState> {
    return this.#current.approvals;
  }

  /** Whether only admins let people in. Pending records count. */
  get areInvitesRestricted(): boolean {
    return this.#current.areInvitesRestricted;
  }

  /** See {@link RosterState.mayLetIn}. */
  mayLetIn(maker: PeerKey): boolean {
    return this.#current.mayLetIn(maker, PENDING_SEQ);
  }

  /** See {@link RosterState.onlyAsks}. */
  onlyAsks(invite: Invite): boolean {
    return this.#current.onlyAsks(invite, PENDING_SEQ);
  }

  /** See {@link RosterState.answerersOf}. */
  answerersOf(invite: InviteKey): readonly PersonKey[] {
    return this.#current.answerersOf(invite, PENDING_SEQ);
  }

  /**
   * The records that revoked an invite or removed its maker, preceded by the appointments that made their authors
   * admins and by the admissions that linked their devices, so that any peer can verify them starting from the founder.
   * For a device invite of a person who has left, the departure stands in their place. Empty if none of that has happened.
   */
  revocationEvidenceFor(invite: Pick<Invite, 'device' | 'key' | 'maker'>): readonly Message[] {
    const { key, maker } = invite;
    const departure = this.#departureEnding(invite);
    if (departure !== undefined)
      return [
        ...new Set([maker, departure.author].flatMap((one) => this.#linksTo(one))),
        departure,
      ];
    const { excluded, evidence } = this.#current;
    const record =
      this.invites.get(key)?.isRevoked === true ? evidence.get(key) : excluded.get(maker);
    const records: Message[] = [];
    for (let next = record; next !== undefined && !records.includes(next);) {
      records.unshift(next);
      next = evidence.get(this.personOf(next.author));
    }
    const devices = records.length === 0 ? [] : [maker, ...records.map(({ author }) => author)];
    return [...new Set(devices.flatMap((device) => this.#linksTo(device))), ...records];
  }

  /**
   * The record that first excluded `device`, preceded by the admissions and appointments on which its author's right rests, and by the device's
   * own admission, which a newcomer may lack (R6). Only the last `limit` records are returned.
   */
  exclusionProofFor(device: PeerKey, limit: number): readonly Message[] {
    const { admittedDevices, evidence, excluded, retirements } = this.#current;
    const visited = new Set<PeerKey>();
    const proof = new Set<Message>();
    const add = (record: Message | null | undefined): void => {
      if (!record) return;
      addRightsOf(record.author);
      proof.add(record);
    };
    const addRightsOf = (author: PeerKey): void => {
      if (visited.has(author) || visited.size > limit) return;
      visited.add(author);
      const { admission, record } = admittedDevices.get(author) ?? {};
      if (admission) addRightsOf(admission.invite.maker);
      add(record);
      add(evidence.get(this.personOf(author)));
    };
    const exclusion = retirements.get(device) ?? excluded.get(device);
    if (exclusion === undefined) return [];
    addRightsOf(device);
    add(exclusion);
    return [...proof].slice(-limit);
  }

  /**
   * Whether a record of such a proof adds to this roster. An appointment that is no newer than the last known one doesn't: a dismissed
   * admin could present his old one.
   */
  lacksProofRecord({ body, sentAt }: Message): boolean {
    const payload = payloadOf(body);
    if (payload.kind === 'admission') return !this.admittedDevices.has(payload.joiner);
    if (payload.kind !== 'appointment' || !payload.isAdmin) return false;
    const known = this.#current.evidence.get(this.personOf(payload.who));
    return sentAt > (known?.sentAt ?? 0);
  }

  /** The admissions that lead from the person's first device to this device, in that order. */
  #linksTo(device: PeerKey): readonly Message[] {
    const chain = this.admissionChainOf(device) ?? [];
    const links = chain.slice(chain.findLastIndex(({ invite }) => invite.device === undefined) + 1);
    return links.flatMap(({ joiner }) => this.admittedDevices.get(joiner)?.record ?? []);
  }

  /** The admissions behind a linked device, which let a peer that was offline recognise it. Empty for a person's first device. */
  vouchersFor(device: PeerKey, limit: number): readonly Message[] {
    const isLinked = firstDeviceOf(this.personOf(device)) !== device;
    return isLinked ? this.admissionsBehind([device], limit) : [];
  }

  /**
   * The admissions that these devices depend on, in the order in which they apply: their own, and recursively those of each invite's maker
   * and each admitter. Only the newest `limit` are returned.
   */
  admissionsBehind(devices: readonly PeerKey[], limit: number): readonly Message[] {
    const needed = new Set(devices);
    const found: Message[] = [];
    for (const [key, { admission, record }] of [...this.admittedDevices].toReversed()) {
      if (!needed.has(key) || admission === null || record === null || found.length === limit)
        continue;
      found.unshift(record);
      needed.add(admission.invite.maker).add(record.author);
    }
    return found;
  }

  /** The peers admitted with this invite, with their signatures. */
  admissionsWith(invite: InviteKey): readonly Pick<Admission, 'joiner' | 'signature'>[] {
    return [...this.#current.admittedDevices.values()].flatMap(({ admission }) =>
      admission?.invite.key === invite ? [admission] : [],
    );
  }

  /** Why a member refuses this admission at time `at` (milliseconds since 1970); null if it is valid. */
  admissionProblem(admission: Admission, at: number): AdmissionProblem | null {
    return this.#refusalOf(admission, at, this.#isSigned);
  }

  /** Like {@link admissionProblem}, but cheap: it skips the signature checks. */
  unverifiedAdmissionProblem(admission: Admission, at: number): AdmissionProblem | null {
    return this.#refusalOf(admission, at, () => true);
  }

  #refusalOf(
    admission: Admission,
    at: number,
    isSigned: AdmissionSignatureCheck,
  ): AdmissionProblem | null {
    const problem = this.#current.admissionProblem(admission, at, isSigned);
    return problem ?? (this.#departureEnding(admission.invite) === undefined ? null : 'revoked');
  }

  /** True if this message is a member's admission of `who`. */
  isVoucherFor(who: PeerKey, message: Message): boolean {
    const payload = isAdmission(message.body) ? payloadOf(message.body) : null;
    if (payload?.kind !== 'admission' || payload.joiner !== who) return false;
    return this.isAuthorised(message.author) && this.#checks.hasValidSignature(message);
  }

  /** Like {@link admissionProblem}, by final messages alone. */
  finalAdmissionProblem(admission: Admission, at: number): AdmissionProblem | null {
    return this.#final.admissionProblem(admission, at, this.#isSigned);
  }

  /**
   * The chain of admissions from the founder to this member, starting with the founder's invitee. Empty for the
   * founder; null for a peer that was never admitted.
   */
  admissionChainOf(who: PeerKey): readonly Admission[] | null {
    const chain: Admission[] = [];
    for (let at = who; ;) {
      const admitted = this.#current.admittedDevices.get(at);
      if (admitted === undefined) return null;
      if (admitted.admission === null) return chain.toReversed();
      chain.push(admitted.admission);
      at = admitted.admission.invite.maker;
    }
  }
}

/** Whether the message is a removal or retirement that takes effect in this state. */
function excludes(state: RosterState, { author, body }: Message): boolean {
  const payload = state.isAuthorised(author) ? payloadOf(body) : null;
  if (payload?.kind === 'retirement') return state.mayRetire(author, payload.who, PENDING_SEQ);
  return payload?.kind === 'removal' && state.mayRemove(author, payload.who, PENDING_SEQ);
}
