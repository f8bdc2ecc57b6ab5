/** This device's connection to one other device of a call. A new link is set up beside the old one, which may yet recover. */
import type { PeerKey } from '../model.ts';

/** Once its description exists, the first attempt gets this long, and each further one twice as long as the one before. */
const ATTEMPT_MS = 10_000;
/** A browser gets this long to describe a link. On a busy device, its first one can take longer than a whole attempt. */
const DESCRIBE_MS = 60_000;
/** If it has not done so after this long, the other side is told to wait. */
const SLOW_DESCRIBE_MS = 3_000;
/** After this many failures in a row, each attempt waits for a pause: it leaves four records in the log. */
const FAILURES_MAX = 3;
const PAUSE_MS = 120_000;
/** A link that is not up this long after its answer has arrived has no path. Only the offerer knows when that was. */
const NO_PATH_MS = 6_000;
/** A device that has answered no offer for this long is dropped. */
const LOST_MS = 30_000;

/** One `RTCPeerConnection`. The media layer opens and closes connections until it has exactly the listed ones. */
export interface Link {
  readonly id: string;
  readonly role: 'offer' | 'answer';
  /** The other side's description; null until it has answered. */
  readonly remote: string | null;
}

/** `error`: a browser has refused a description. */
export type LinkFault = 'no-path' | 'error';

export type PartnerState = 'connecting' | 'connected' | 'reconnecting' | 'silent' | LinkFault;

interface Attempt extends Link {
  readonly number: number;
  deadline: number;
  /** When the other side is told to wait for this side's description; null once that exists, or the other side is told. */
  slowAt: number | null;
  remote: string | null;
  /** When the answer to this side's offer arrived. */
  answeredAt: number | null;
}

export class Partner {
  readonly device: PeerKey;
  readonly session: number;
  #current: Link | null = null;
  #isUp = false;
  #attempt: Attempt | null = null;
  #failures = 0;
  #offerAt: number;
  #unansweredSince: number | null = null;
  #fault: LinkFault | null = null;
  /** The other side knows of the fault. */
  #isFaultShared = false;
  /** The `count` of the other side's last `describing` note. */
  #describings = 0;

  /** The device that has joined later offers at once. The other does so only if no offer comes. */
  constructor(device: PeerKey, session: number, offersFirst: boolean, now: number) {
    this.device = device;
    this.session = session;
    this.#offerAt = offersFirst ? now : now + ATTEMPT_MS;
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  get isPausing(): boolean {
    return !this.#isUp && this.#attempt === null && this.#failures >= FAILURES_MAX;
  }

  get links(): readonly Link[] {
    const links = [this.#current ?? [], this.#attempt ?? []].flat();
    return links.map(({ id, remote, role }) => ({ id, role, remote }));
  }

  /** The link whose description is still needed by the other side. */
  get attempt(): Pick<Attempt, 'id' | 'number' | 'role'> | null {
    return this.#attempt;
  }

  stateAt(now: number): PartnerState {
    if (this.#isUp) return 'connected';
    if (this.#fault === 'error') return 'error';
    if (now - (this.#unansweredSince ?? now) >= ATTEMPT_MS) return 'silent';
    if (this.#fault !== null) return this.#fault;
    return this.#current === null ? 'connecting' : 'reconnecting';
  }

  isLostAt(now: number): boolean {
    return !this.#isUp && now - (this.#unansweredSince ?? now) >= LOST_MS;
  }

  /** Ends an overdue attempt, and offers if that is due. `nextNumber` numbers the offer. */
  advance(now: number, nextNumber: () => number): void {
    if (now - (this.#attempt?.answeredAt ?? now) >= NO_PATH_MS) this.handleFault('no-path', 'here');
    if (this.#attempt !== null && now >= this.#attempt.deadline) {
      // The offerer's turn comes first, so that the next offers don't cross.
      this.#offerAt = this.#attempt.role === 'offer' ? now : now + ATTEMPT_MS / 2;
      this.#attempt = null;
      if (!this.#isUp) this.#failures++;
      if (this.#failures >= FAILURES_MAX) this.#offerAt += PAUSE_MS;
    }
    if (this.#isUp || this.#attempt !== null || now < this.#offerAt) return;
    this.#begin('offer', nextNumber(), null, now);
  }

  /** This side's description of the attempt exists, or has failed. An offer can be left unanswered only if it `isSent`. */
  handleDescribed(isSent: boolean, now: number): void {
    if (this.#attempt === null) return;
    this.#attempt.deadline = now + this.#attemptMs;
    this.#attempt.slowAt = null;
    if (isSent && this.#attempt.role === 'offer') this.#unansweredSince ??= now;
  }

  /** True once for each attempt whose description is slow. */
  takeIsSlow(now: number): boolean {
    if (this.#attempt === null || now < (this.#attempt.slowAt ?? Infinity)) return false;
    this.#attempt.slowAt = null;
    return true;
  }

  /** The other side is alive, and its offer or answer is on its way. */
  handleDescribing(count: number, now: number): void {
    if (count <= this.#describings) return;
    this.#describings = count;
    this.#unansweredSince = null;
    this.#offerAt = Math.max(this.#offerAt, now + DESCRIBE_MS);
    if (this.#attempt?.remote === null) this.#attempt.deadline = now + DESCRIBE_MS;
  }

  /** If two offers cross, that of the lower key wins. */
  handleOffer(number: number, sdp: string, self: PeerKey, now: number): void {
    this.#unansweredSince = null;
    if (this.#attempt?.role === 'answer' && !this.#isUp) this.#failures++;
    if (this.#attempt?.role !== 'offer' || this.device < self)
      this.#begin('answer', number, sdp, now);
  }

  handleAnswer(number: number, sdp: string, now: number): void {
    this.#unansweredSince = null;
    const attempt = this.#attempt;
    if (attempt?.role !== 'offer' || attempt.number !== number || attempt.remote !== null) return;
    attempt.remote = sdp;
    attempt.answeredAt = now;
    attempt.deadline = now + this.#attemptMs;
  }

  /** An error explains a missing path too, so it stays until a link is up. */
  handleFault(fault: LinkFault, foundAt: 'here' | 'there'): void {
    if (this.#isUp || fault === this.#fault || this.#fault === 'error') return;
    this.#fault = fault;
    this.#isFaultShared = foundAt === 'there';
  }

  /** The fault that the other side has yet to be told. */
  takeFault(): LinkFault | null {
    if (this.#isFaultShared) return null;
    this.#isFaultShared = true;
    return this.#fault;
  }

  handleLinkState(id: string, isUp: boolean, now: number): void {
    if (isUp && id === this.#attempt?.id) [this.#current, this.#attempt] = [this.#attempt, null];
    if (id !== this.#current?.id) return;
    this.#isUp = isUp;
    this.#offerAt = now;
    this.#failures = 0;
    this.#unansweredSince = null;
    this.#fault = null;
  }

  #begin(role: Link['role'], number: number, remote: string | null, now: number): void {
    const id = `${this.device} ${this.session} ${role} ${number}`;
    const [deadline, slowAt] = [now + DESCRIBE_MS, now + SLOW_DESCRIBE_MS];
    this.#attempt = { id, role, number, remote, deadline, slowAt, answeredAt: null };
  }

  get #attemptMs(): number {
    return ATTEMPT_MS * 2 ** Math.min(this.#failures, FAILURES_MAX - 1);
  }
}
