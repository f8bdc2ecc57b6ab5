/** The app's connection to one relay: open while it is retained, and reconnected with jittered exponential backoff. */
import { areClubRelays, withoutPass } from '../../../../shared/mailbox/club-server.ts';
import { crypto } from '#platform/crypto';
import { runtime } from '#platform/runtime';
import {
  isRelayUnavailable,
  type RelayState,
  type RelayStatus,
  type ServerObstacle,
} from '../../../../shared/status/mailbox.ts';
import { backoffMs } from '../../../../shared/util/backoff.ts';
import { Alarm, monotonicNow } from '../../../util/clock.ts';
import type { Logger } from '../../../util/logger.ts';
import { RelaySession, type RelaySessionEnd, UNKNOWN_EVENT_ID } from './relay-session.ts';
import type { RelayEndpoint } from './relay-socket.ts';
import { findObstacle } from './server-obstacle.ts';
import type { WriteFault, WriteLimiter } from './write-limiter.ts';

const RECONNECT_MS = 1_000;
const RECONNECT_MS_MAX = 300_000;
/** The longest backoff after this device has written something. */
const RETRY_SOON_MS = 5_000;
/** A relay session that lasted this long resets the backoff. */
const STABLE_MS = 60_000;
/** After a relay has flooded or forged events, back off as if this many connections had failed. */
const ABUSE_FAILURES = 6;

export interface RelayConnectionDeps {
  /** Null if the URL is forbidden by its syntax alone, such as its scheme. */
  readonly endpoint: RelayEndpoint | null;
  readonly limiter: WriteLimiter;
  readonly logger: Logger;
  /** The session or the status may have changed. */
  readonly onChange: () => void;
}

export class RelayConnection {
  readonly url: string;
  readonly endpoint: RelayEndpoint | null;
  readonly limiter: WriteLimiter;
  /** The last event that was read back from the relay. */
  lastStored: string | null = null;
  readonly #logger: Logger;
  readonly #onChange: () => void;
  readonly #reconnect = new Alarm(() => this.#connect());
  #state: Exclude<RelayState, WriteFault['state']>;
  #session: RelaySession | null = null;
  #obstacle: ServerObstacle | null = null;
  /** Aborts the search for the obstacle; null unless one is running. */
  #diagnosis: AbortController | null = null;
  #retainCount = 0;
  #failures = 0;
  #dialledAt = 0;
  #retryAt = 0;
  #wasAbusive = false;
  /** A session has timed out without any answer, and none has answered since. Later ones wait longer, so no post may depend on them. */
  #isMute = false;
  /** {@link retrySoon} was called since the last dial. */
  #isUrgent = false;
  #isClosed = false;

  constructor(url: string, { onChange, endpoint, limiter, logger }: RelayConnectionDeps) {
    this.url = url;
    this.endpoint = endpoint;
    this.limiter = limiter;
    this.#logger = logger;
    this.#onChange = onChange;
    this.#state = endpoint === null ? 'forbidden' : 'connecting';
    if (endpoint === null && areClubRelays([url])) this.#obstacle = 'private-address';
  }

  get status(): RelayStatus {
    const fault = this.#state === 'ok' || this.#state === 'connecting' ? this.limiter.fault : null;
    const obstacle = this.#obstacle;
    const state = this.#isMute && this.#state !== 'forbidden' ? 'unreachable' : this.#state;
    return { url: this.url, state, ...fault, ...(obstacle && { obstacle }) };
  }

  /** Null unless the connection is open. */
  get session(): RelaySession | null {
    return this.#state === 'ok' ? this.#session : null;
  }

  /** Whether this relay can be expected to take a post, which may still have to wait for the rate limiter. */
  get isUsable(): boolean {
    const isUp = this.#state === 'ok' || this.#state === 'connecting';
    return isUp && !this.#isMute && !this.limiter.isBackingOff;
  }

  /** Keeps the connection open until the returned function is called, once. */
  retain(): () => void {
    this.#retainCount++;
    this.#connect();
    return () => {
      this.#retainCount--;
      // The disconnect is deferred, so that consecutive posts share a socket.
      runtime.setImmediate(() => {
        if (this.#retainCount === 0) this.#disconnect();
      });
    };
  }

  async lacks(ids: readonly string[]): Promise<readonly string[] | null> {
    const release = this.retain();
    const session = this.#session;
    const missing = session !== null && (await session.opening) ? await session.lacks(ids) : null;
    release();
    return missing;
  }

  /** Call it when the network may have changed. Tests an open socket, and resets the backoff unless the relay was flooding or forging. */
  recheck(): void {
    this.session?.checkLiveness();
    if (this.#wasAbusive) return;
    this.#failures = 0;
    this.#retryAt = 0;
    this.#reconnect.clear();
    this.#connect();
  }

  /** Shortens the current backoff, or the one after a dial that is under way. Later ones go on growing. */
  retrySoon(): void {
    if (this.#state === 'ok') return;
    this.#isUrgent = true;
    this.#connect();
  }

  /** The session has brought a new event, so the next one is worth dialling soon, however short this one is. */
  trackProgress(): void {
    this.#failures = 0;
  }

  reportWrite(fault: WriteFault | null): void {
    if (fault !== null)
      this.#logger.info('relay-write-failed', { relay: withoutPass(this.url), ...fault });
    this.limiter.report(fault);
    this.#onChange();
  }

  close(): void {
    this.#isClosed = true;
    this.#diagnosis?.abort();
    this.#disconnect();
  }

  #disconnect(): void {
    this.#reconnect.clear();
    this.#session?.close();
  }

  #connect(): void {
    if (
      this.endpoint === null ||
      this.#session !== null ||
      this.#retainCount === 0 ||
      this.#isClosed
    )
      return;
    if (this.#isUrgent && !this.#wasAbusive)
      this.#retryAt = Math.min(this.#retryAt, this.#dialledAt + RETRY_SOON_MS);
    if (monotonicNow() < this.#retryAt) {
      this.#reconnect.set(this.#retryAt);
      return;
    }
    this.#dialledAt = monotonicNow();
    this.#isUrgent = false;
    this.#session = new RelaySession(this.endpoint, {
      onOpen: () => {
        this.#state = 'ok';
        this.#obstacle = null;
        if (this.#isMute) void this.#session?.holds(UNKNOWN_EVENT_ID, 'read-back');
        this.#onChange();
      },
      onFirstAnswer: () => {
        if (!this.#isMute) return;
        this.#isMute = false;
        this.#onChange();
      },
      onEnd: (cause) => this.#onSessionEnd(cause),
    });
  }

  #onSessionEnd(cause: RelaySessionEnd): void {
    this.#isMute ||= cause === 'stalled' && this.#session?.hasAnswered === false;
    this.#session = null;
    if (cause === 'closed') {
      if (this.#state === 'ok') this.#state = 'connecting';
    } else {
      this.#logger.debug('relay-lost', { relay: withoutPass(this.url), cause });
      if (this.#state !== 'ok') void this.#diagnose();
      this.#state = cause === 'forbidden' ? 'forbidden' : 'unreachable';
      this.#backOff(cause);
      this.#connect();
    }
    this.#onChange();
  }

  /** Only for a club server: a group depends on it alone, and knows its operator. */
  async #diagnose(): Promise<void> {
    if (this.endpoint === null || this.#diagnosis !== null || !areClubRelays([this.url])) return;
    this.#diagnosis = new AbortController();
    const obstacle = await findObstacle(this.endpoint, this.#diagnosis);
    this.#diagnosis = null;
    if (this.#isClosed || !isRelayUnavailable(this.status)) return;
    this.#obstacle = obstacle;
    this.#onChange();
  }

  #backOff(cause: RelaySessionEnd): void {
    const now = monotonicNow();
    if (now - this.#dialledAt >= STABLE_MS) this.#failures = 0;
    this.#wasAbusive = cause === 'flood' || cause === 'forgeries';
    if (this.#wasAbusive) this.#failures = Math.max(this.#failures, ABUSE_FAILURES);
    const ms = backoffMs(this.#failures++, RECONNECT_MS, RECONNECT_MS_MAX);
    this.#retryAt = now + crypto.randomInt(ms / 2, ms);
  }
}
