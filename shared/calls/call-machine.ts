/**
 * One device's view of the one call of a group: who is in it, who offers to whom, what rings, and who is dropped. Every input takes the
 * wall-clock time. The host calls {@link CallMachine.tick} while the machine is not idle, and executes {@link CallMachine.takeEffects}.
 */
import type { PeerKey, PersonKey } from '../model.ts';
import type { CallSummary } from './call-summary.ts';
import { HOUR_MS } from '../util/durations.ts';
import type { CallNote, NoteOfKind } from './call-note.ts';
import { CALL_DEVICES_MAX, PRESENCE_MS, RENEWAL_MS, RING_MS } from './limits.ts';
import { type Link, type LinkFault, Partner, type PartnerState } from './partner.ts';

/** A call ends for a device that has been alone in it for this long. */
const ALONE_MS = 600_000;
/** The caller is told that the user is answering only if that takes longer than this, which it does only with a question. */
const SLOW_ANSWER_MS = 1_000;
/** If the last devices leave within this time, each may have seen another one stay. They all write the call's summary then. */
const CROSSING_MS = 10_000;

/** Why a call has ended, or has not begun, without the user's wish. */
export type CallEnding =
  | 'alone'
  | 'declined'
  | 'full'
  | 'lost'
  | 'not-member'
  | 'over'
  | 'slow'
  | 'unanswered'
  | LinkFault;

export type CallEffect =
  /** A note for all permitted devices. */
  | { readonly kind: 'announce'; readonly note: CallNote }
  /** A note with this device's addresses. An `erase` with the same `link` follows. */
  | { readonly kind: 'send'; readonly note: CallNote; readonly to: PeerKey; readonly link: string }
  | { readonly kind: 'erase'; readonly link: string }
  /** The conversation's line. Several devices may write it, and the first one counts. */
  | { readonly kind: 'summarise'; readonly summary: CallSummary }
  | { readonly kind: 'ended'; readonly ending: CallEnding | null };

export interface PartnerView {
  readonly device: PeerKey;
  readonly state: PartnerState;
  readonly links: readonly Link[];
}

/** The newest stay of another device. */
interface Presence {
  readonly session: number;
  call: number;
  state: 'here' | 'lost' | 'left';
  /** -1 if the device is known only by an offer. */
  renewal: number;
  /** The last sign of life. */
  at: number;
  lastOffer: number;
}

/** This device's stay in the call. */
interface Stay {
  readonly session: number;
  readonly partners: Map<PeerKey, Partner>;
  call: number;
  renewal: number;
  renewedAt: number;
  offers: number;
  describings: number;
  /** The newest `answering` note of each device that is rung, and when it was sent. */
  readonly answerers: Map<PeerKey, NoteOfKind<'answering'> & { readonly at: number }>;
  /** When another person was last in the call, or else when the stay began. */
  accompaniedAt: number;
  wasAccompanied: boolean;
  connectedAt: number | null;
  /** What has last gone wrong with a partner. */
  trouble: 'lost' | LinkFault | null;
}

export class CallMachine {
  readonly #self: PeerKey;
  readonly isDirect: boolean;
  readonly #presences = new Map<PeerKey, Presence>();
  /** The calls that the user has joined or declined on any device, and when. */
  readonly #settled = new Map<number, number>();
  /** The calls that have their line in the conversation. */
  readonly #ended = new Set<number>();
  /** The links whose notes are not erased yet. */
  readonly #described = new Set<string>();
  readonly #effects: CallEffect[] = [];
  #permitted: ReadonlyMap<PeerKey, PersonKey> = new Map();
  #stay: Stay | null = null;
  #lastSession = 0;
  /** The ring that the user is answering, and when its caller is told so next. */
  #answering: { readonly call: number; tellAt: number; isTold: boolean } | null = null;
  /** The summary of a call that this device has just left while others seemed to stay. */
  #unwritten: { readonly summary: CallSummary; readonly until: number } | null = null;

  constructor(self: PeerKey, isDirect: boolean) {
    this.#self = self;
    this.isDirect = isDirect;
  }

  get isJoined(): boolean {
    return this.#stay !== null;
  }

  /** No tick would change anything. */
  get isIdle(): boolean {
    return this.#stay === null && this.#unwritten === null && this.present.length === 0;
  }

  /** The other devices in the call, in the order in which they have joined. A call that has its line has only this device's partners. */
  get present(): readonly PeerKey[] {
    const here = [...this.#presences].filter(
      ([device, { call, state }]) =>
        state === 'here' && (!this.#ended.has(call) || this.#stay?.partners.has(device) === true),
    );
    return here
      .sort(([a, first], [b, second]) => first.session - second.session || (a < b ? -1 : 1))
      .map(([device]) => device);
  }

  /** The call that is under way; null if there is none. */
  get call(): number | null {
    const calls = this.present.flatMap((device) => this.#presences.get(device)?.call ?? []);
    const open = calls.filter((one) => !this.#ended.has(one));
    const call = Math.min(this.#stay?.call ?? Infinity, ...open);
    return call === Infinity ? null : call;
  }

  /** The user calls in a chat of two, and the other person has not answered. */
  get isCalling(): boolean {
    return this.isDirect && this.#stay?.wasAccompanied === false;
  }

  /** The device that has begun a call which the user has neither joined nor declined, for as long as that is news or the user is answering. */
  callerAt(now: number): PeerKey | null {
    if (this.#stay !== null || this.present.some((device) => this.#isOwn(device))) return null;
    const [first] = this.present;
    const presence = first === undefined ? undefined : this.#presences.get(first);
    if (first === undefined || presence === undefined || this.#settled.has(presence.call))
      return null;
    const isNews = presence.renewal === 0 && now - presence.at < RING_MS;
    return isNews || presence.call === this.#answering?.call ? first : null;
  }

  /** Whether the user has joined or declined this call, on any device. */
  isSettled(call: number | null): boolean {
    return call !== null && this.#settled.has(call);
  }

  partnersAt(now: number): readonly PartnerView[] {
    return [...(this.#stay?.partners.values() ?? [])].map((partner) => ({
      device: partner.device,
      state: partner.stateAt(now),
      links: partner.links,
    }));
  }

  /** The call's line, while this device is the only one in it, so that no other would write the line. */
  summaryIfLast(now: number): CallSummary | null {
    return this.#stay === null || this.present.length > 0
      ? null
      : this.#summaryOf(this.#stay, null, now);
  }

  takeEffects(): readonly CallEffect[] {
    return this.#effects.splice(0);
  }

  /** The members' devices, without those of blocked persons. All others are hung up on, and their notes are ignored. */
  setPermitted(permitted: ReadonlyMap<PeerKey, PersonKey>, now: number): void {
    this.#permitted = permitted;
    for (const device of this.#presences.keys())
      if (!permitted.has(device) || !permitted.has(this.#self)) this.#presences.delete(device);
    if (!permitted.has(this.#self)) this.#end('not-member', now);
    this.tick(now);
  }

  /** Why {@link join} would fail. `mustExist`: the user wants to answer or join, and not to begin a call. */
  obstacleAt(now: number, mustExist: boolean): CallEnding | null {
    if (!this.#permitted.has(this.#self)) return 'not-member';
    if (this.present.length >= CALL_DEVICES_MAX) return 'full';
    return mustExist && !this.#isJoinable(now) ? 'over' : null;
  }

  join(now: number, mustExist: boolean): void {
    this.tick(now);
    if (this.#stay !== null) return;
    const ending = this.obstacleAt(now, mustExist);
    if (ending !== null) return void this.#effects.push({ kind: 'ended', ending });
    if (!this.#isJoinable(now))
      for (const presence of this.#presences.values()) presence.state = 'left';
    const sessions = [...this.#presences.values()].map(({ session }) => session + 1);
    const session = Math.max(
      this.#lastSession + 1,
      Math.min(Math.max(now, ...sessions), now + HOUR_MS),
    );
    this.#lastSession = session;
    this.#unwritten = null;
    this.#answering = null;
    this.#stay = {
      session,
      call: this.call ?? session,
      partners: new Map(),
      renewal: -1,
      renewedAt: now,
      offers: 0,
      describings: 0,
      answerers: new Map(),
      accompaniedAt: now,
      wasAccompanied: false,
      connectedAt: null,
      trouble: null,
    };
    this.#renew(this.#stay, now);
    this.tick(now);
  }

  leave(now: number): void {
    this.#end(null, now);
    this.tick(now);
  }

  /** From the tap on *Answer* until {@link join}, the ring of a chat of two does not run out: questions come in between. */
  setAnswering(isOn: boolean, now: number): void {
    const { call } = this;
    if (!isOn) {
      if (this.#answering?.isTold === true) this.#tellAnswering(this.#answering.call, false, now);
      this.#answering = null;
    } else if (this.isDirect && call !== null && this.callerAt(now) !== null)
      this.#answering ??= { call, tellAt: now + SLOW_ANSWER_MS, isTold: false };
  }

  /** The conversation has the line of this call, so it is over. If this device is still in it, a group's call goes on as a new one. */
  handleLine(call: number, now: number): void {
    if (this.#ended.has(call) || (this.isDirect && this.#stay?.call === call)) return;
    this.#ended.add(call);
    this.tick(now);
  }

  decline(now: number): void {
    const { call } = this;
    if (call === null || this.callerAt(now) === null) return;
    this.#settled.set(call, now);
    this.#effects.push({ kind: 'announce', note: { kind: 'decline', call } });
  }

  /** Notes may come late, twice, and in any order. `sentAt` is by this device's clock, as far as the author's is known. */
  handleNote(from: PeerKey, note: CallNote, sentAt: number, now: number): void {
    const isPermitted = this.#permitted.has(from) && this.#permitted.has(this.#self);
    if (!isPermitted || now - sentAt >= PRESENCE_MS) return;
    const at = Math.min(sentAt, now);
    if (from === this.#self && note.kind === 'answering') return;
    if ('call' in note && this.#isOwn(from)) this.#settled.set(note.call, now);
    if (from === this.#self) return;
    if (note.kind === 'lost') this.#handleLost(note, now);
    else if (note.kind === 'fault')
      this.#partnerBehind(from, note)?.handleFault(note.fault, 'there');
    else if (note.kind === 'describing')
      this.#partnerBehind(from, note)?.handleDescribing(note.count, now);
    else if (note.kind === 'answering') this.#handleAnswering(from, note, at);
    else if (note.kind !== 'decline') this.#handleStay(from, note, at, now);
    else if (this.isCalling && !this.#isOwn(from) && note.call === this.#stay?.call)
      this.#end('declined', now);
    this.tick(now);
  }

  /** The media layer has this side's description of a link. */
  handleDescription(link: string, sdp: string, now: number): void {
    const partner = this.#partnerWith(link);
    const attempt = partner?.attempt;
    if (!this.#stay || !partner || attempt?.id !== link || this.#described.has(link)) return;
    const { call, session } = this.#stay;
    const terms = { call, session, to: partner.session, attempt: attempt.number, sdp };
    this.#described.add(link);
    partner.handleDescribed(true, now);
    const note = { kind: attempt.role, ...terms };
    this.#effects.push({ kind: 'send', note, to: partner.device, link });
  }

  /** `goodbye`: the other side has said over the link that it leaves. `error`: its negotiation has failed. */
  handleLinkState(link: string, state: 'up' | 'down' | 'goodbye' | 'error', now: number): void {
    const partner = this.#partnerWith(link);
    const presence = partner && this.#presences.get(partner.device);
    if (partner === undefined || presence === undefined) return;
    if (state !== 'error') presence.at = now;
    else if (partner.attempt?.id === link && !this.#described.has(link))
      partner.handleDescribed(false, now);
    if (state === 'goodbye') presence.state = 'left';
    else if (state === 'error') partner.handleFault(state, 'here');
    else partner.handleLinkState(link, state === 'up', now);
    this.tick(now);
  }

  tick(now: number): void {
    for (const [device, presence] of this.#presences) {
      // A link that is up needs no notes, so a call outlasts its group's servers.
      if (this.#stay?.partners.get(device)?.isUp === true) presence.at = now;
      if (now - presence.at >= PRESENCE_MS) this.#presences.delete(device);
    }
    for (const [call, at] of this.#settled) if (now - at >= PRESENCE_MS) this.#settled.delete(call);
    if (this.#stay !== null) this.#advance(this.#stay, now);
    this.#advanceAnswering(now);
    if (this.#unwritten !== null && now >= this.#unwritten.until) this.#unwritten = null;
    if (this.#unwritten !== null && this.#isOver) {
      this.#effects.push({ kind: 'summarise', summary: this.#unwritten.summary });
      this.#unwritten = null;
    }
    for (const link of this.#described) {
      if (this.#partnerWith(link)?.attempt?.id === link) continue;
      this.#described.delete(link);
      this.#effects.push({ kind: 'erase', link });
    }
  }

  #handleStay(
    from: PeerKey,
    note: NoteOfKind<'here' | 'leave' | 'offer' | 'answer'>,
    at: number,
    now: number,
  ): void {
    const { call, session } = note;
    let presence = this.#presences.get(from);
    if (presence === undefined || presence.session < session) {
      presence = { session, call, state: 'here', renewal: -1, at, lastOffer: 0 };
      this.#presences.set(from, presence);
    }
    if (presence.session > session || presence.state === 'left') return;
    presence.at = Math.max(presence.at, at);
    if (note.kind === 'leave') presence.state = 'left';
    else if (note.kind === 'here') {
      if (note.renewal > presence.renewal) [presence.state, presence.call] = ['here', call];
      presence.renewal = Math.max(presence.renewal, note.renewal);
    } else if (note.to === this.#stay?.session) {
      if (note.kind === 'offer' && note.attempt <= presence.lastOffer) return;
      presence.state = 'here';
      if (note.kind === 'offer') presence.lastOffer = note.attempt;
      this.#updatePartners(this.#stay, now);
      const partner = this.#stay.partners.get(from);
      if (note.kind === 'offer') partner?.handleOffer(note.attempt, note.sdp, this.#self, now);
      else partner?.handleAnswer(note.attempt, note.sdp, now);
    }
  }

  /** A device in the call judges its partners by itself. */
  #handleLost({ device, renewal, session }: NoteOfKind<'lost'>, now: number): void {
    const stay = this.#stay;
    if (device === this.#self && session === stay?.session && renewal === stay.renewal)
      this.#renew(stay, now);
    const presence = stay === null ? this.#presences.get(device) : undefined;
    if (presence?.session === session && presence.renewal <= renewal && presence.state === 'here')
      presence.state = 'lost';
  }

  /** The author of a note about a link, if that link is to this stay. */
  #partnerBehind(
    from: PeerKey,
    { device, session }: NoteOfKind<'describing' | 'fault'>,
  ): Partner | undefined {
    const isForStay = device === this.#self && session === this.#stay?.session;
    return isForStay ? this.#stay?.partners.get(from) : undefined;
  }

  #handleAnswering(from: PeerKey, note: NoteOfKind<'answering'>, at: number): void {
    const stay = this.#stay;
    if (note.call === stay?.call && note.time > (stay.answerers.get(from)?.time ?? -1))
      stay.answerers.set(from, { ...note, at });
  }

  #advanceAnswering(now: number): void {
    const answering = this.#answering;
    if (answering === null) return;
    if (this.callerAt(now) === null || this.call !== answering.call) this.#answering = null;
    else if (now >= answering.tellAt) {
      [answering.tellAt, answering.isTold] = [now + RENEWAL_MS, true];
      this.#tellAnswering(answering.call, true, now);
    }
  }

  #tellAnswering(call: number, isOn: boolean, time: number): void {
    this.#effects.push({ kind: 'announce', note: { kind: 'answering', call, isOn, time } });
  }

  #advance(stay: Stay, now: number): void {
    for (const partner of stay.partners.values()) {
      const { device, session } = partner;
      const presence = this.#presences.get(device);
      if (presence?.state !== 'here' || presence.session !== session || !partner.isLostAt(now))
        continue;
      presence.state = 'lost';
      stay.trouble = 'lost';
      const note = {
        kind: 'lost',
        device,
        session,
        renewal: Math.max(0, presence.renewal),
      } as const;
      this.#effects.push({ kind: 'announce', note });
    }
    if (this.#joinedBefore(stay).length >= CALL_DEVICES_MAX) return this.#end('full', now);
    this.#updatePartners(stay, now);
    this.#followCall(stay, now);
    this.#settled.set(stay.call, now);
    const partners = [...stay.partners.values()];
    for (const partner of partners) {
      partner.advance(now, () => ++stay.offers);
      const [{ device, session }, fault] = [partner, partner.takeFault()];
      if (fault !== null)
        this.#effects.push({ kind: 'announce', note: { kind: 'fault', device, session, fault } });
      if (!partner.takeIsSlow(now)) continue;
      const note = { kind: 'describing', device, session, count: ++stay.describings } as const;
      this.#effects.push({ kind: 'announce', note });
    }
    const others = partners.filter(({ device }) => !this.#isOwn(device));
    if (others.length > 0) [stay.accompaniedAt, stay.wasAccompanied] = [now, true];
    if (others.some(({ isUp }) => isUp)) {
      stay.connectedAt ??= now;
      stay.trouble = null;
    } else {
      const states = others.map((partner) => partner.stateAt(now));
      stay.trouble =
        states.find((state) => state === 'no-path' || state === 'error') ?? stay.trouble;
    }
    const aloneMs = now - stay.accompaniedAt;
    if (!this.isDirect) {
      if (aloneMs >= ALONE_MS) return this.#end('alone', now);
    } else if (!stay.wasAccompanied) {
      const answerers = [...stay.answerers.values()];
      const isHeld = answerers.some(({ at, isOn }) => isOn && now - at < PRESENCE_MS);
      if (aloneMs >= (isHeld ? ALONE_MS : RING_MS)) return this.#end('unanswered', now);
    } else if (others.every(({ isPausing }) => isPausing)) {
      const ifLeft = stay.connectedAt === null ? 'over' : null;
      return this.#end(stay.trouble ?? (others.length > 0 ? 'slow' : ifLeft), now);
    }
    if (now - stay.renewedAt >= RENEWAL_MS) this.#renew(stay, now);
  }

  /** Two calls that meet become the earlier one. Every change is announced, so that all devices know which line ends this stay. */
  #followCall(stay: Stay, now: number): void {
    const before = stay.call;
    if (this.#ended.has(before)) {
      stay.call = Math.max(now, before + 1);
      [stay.connectedAt, stay.wasAccompanied] = [null, false];
    }
    stay.call = this.call ?? stay.call;
    if (stay.call !== before) this.#renew(stay, now);
  }

  /** The partners are the first devices to have joined. A later one leaves once it learns of them. */
  #updatePartners(stay: Stay, now: number): void {
    const wanted = this.present.slice(0, CALL_DEVICES_MAX - 1);
    for (const [device, { session }] of stay.partners)
      if (!wanted.includes(device) || this.#presences.get(device)?.session !== session)
        stay.partners.delete(device);
    const earlier = this.#joinedBefore(stay);
    for (const device of wanted) {
      const session = this.#presences.get(device)?.session ?? 0;
      if (!stay.partners.has(device))
        stay.partners.set(device, new Partner(device, session, earlier.includes(device), now));
    }
  }

  #joinedBefore(stay: Stay): readonly PeerKey[] {
    return this.present.filter((device) => {
      const session = this.#presences.get(device)?.session ?? 0;
      return session < stay.session || (session === stay.session && device < this.#self);
    });
  }

  #renew(stay: Stay, now: number): void {
    const { call, session } = stay;
    stay.renewedAt = now;
    const note = { kind: 'here', call, session, renewal: ++stay.renewal } as const;
    this.#effects.push({ kind: 'announce', note });
  }

  #end(ending: CallEnding | null, now: number): void {
    const stay = this.#stay;
    if (stay === null) return;
    this.#stay = null;
    const { call, session } = stay;
    if (ending !== 'not-member') {
      this.#effects.push({ kind: 'announce', note: { kind: 'leave', call, session } });
      this.#unwritten = { summary: this.#summaryOf(stay, ending, now), until: now + CROSSING_MS };
    }
    this.#effects.push({ kind: 'ended', ending });
  }

  #summaryOf(stay: Stay, ending: CallEnding | null, now: number): CallSummary {
    const { accompaniedAt, call, connectedAt, wasAccompanied } = stay;
    if (this.isDirect && !wasAccompanied && ending !== 'unanswered') {
      const reason = ending === 'declined' ? ending : 'cancelled';
      return { call, outcome: 'missed', seconds: 0, reason };
    }
    if (connectedAt === null)
      return { call, outcome: wasAccompanied ? 'failed' : 'missed', seconds: 0 };
    // A member of a group may have joined late.
    const since = this.isDirect ? connectedAt : Math.min(call, now);
    return { call, outcome: 'held', seconds: Math.round((accompaniedAt - since) / 1_000) };
  }

  /** A call in a chat of two needs both persons. */
  get #isOver(): boolean {
    const persons = new Set(this.present.map((device) => this.#permitted.get(device)));
    return persons.size < (this.isDirect ? 2 : 1);
  }

  #isJoinable(now: number): boolean {
    return !this.#isOver || this.callerAt(now) !== null;
  }

  #isOwn(device: PeerKey): boolean {
    return this.#permitted.get(device) === this.#permitted.get(this.#self);
  }

  #partnerWith(link: string): Partner | undefined {
    const partners = [...(this.#stay?.partners.values() ?? [])];
    return partners.find(({ links }) => links.some(({ id }) => id === link));
  }
}
