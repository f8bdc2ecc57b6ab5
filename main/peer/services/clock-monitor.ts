/** Exchanges wall-clock times with connected peers, and warns the user of clock skew. */
import { isInviteUsable, type PeerId, type PeerKey } from '../../../shared/model.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import { ClockSkew, inviteExpiredBySkew, clockSkewError } from './clock-skew.ts';

/** The interval between checks of whether joining peers have become voters. Throttled, because there may be many such peers. */
const VOTER_CHECK_INTERVAL_MS = 5_000;

export type ClockMonitorDeps = Pick<GroupParts, 'group' | 'lifecycle' | 'network' | 'status'>;

export class ClockMonitor {
  readonly #deps: ClockMonitorDeps;
  readonly #skew = new ClockSkew();
  #checkedAt = 0;
  /** The user's invites that were reported as expired by another member's clock. */
  readonly #reportedInvites = new Set<PeerKey>();

  constructor(deps: ClockMonitorDeps) {
    this.#deps = deps;
  }

  get clocks(): Clocks {
    return this.#skew.all(this.#deps.group.self, wallNow());
  }

  /** How far the fastest connected voter's clock is ahead of this computer's, milliseconds; 0 if none is. */
  get fastestAheadMs(): number {
    return Math.max(0, Math.round(this.#skew.fastest()?.aheadMs ?? 0));
  }

  /** Sends this computer's time to one peer, or to all. */
  sendTime(to?: PeerId): void {
    this.#deps.network.sendEphemeral({ kind: 'clock', at: wallNow() }, to);
  }

  receiveTime(from: PeerKey, at: number): void {
    this.#warn(
      this.#skew.addSample(from, at, wallNow(), !this.#deps.group.isKnownNeverToHaveVoted(from)),
    );
  }

  onDisconnected(key: PeerKey): void {
    this.#skew.forget(key);
  }

  /** Called after each turn of the replica. Sends the time again if the system clock has jumped. */
  tick(): void {
    if (this.#skew.hasJumped(wallNow(), monotonicNow())) this.sendTime();
    if (monotonicNow() - this.#checkedAt >= VOTER_CHECK_INTERVAL_MS) this.check();
  }

  /** Warns if this computer's clock looks wrong, or if skew makes one of the user's invites expire early. */
  check(): void {
    this.#checkedAt = monotonicNow();
    this.#warn(this.#skew.includeNewVoters(this.#deps.group.isKnownNeverToHaveVoted));
  }

  #warn(behindMs: number | null): void {
    if (behindMs !== null)
      this.#deps.lifecycle.emit({ kind: 'error', error: clockSkewError(behindMs) });
    this.#warnOfExpiredInvites();
  }

  /** Warns, once per invite, if one of the user's invites has expired by the fastest member's clock: each member uses its own clock. */
  #warnOfExpiredInvites(): void {
    const fastest = this.#skew.fastest();
    if (fastest === null) return;
    const { group, lifecycle, status } = this.#deps;
    const now = wallNow();
    const { aheadMs, who } = fastest;
    const expired = [...group.roster.invites.values()].filter(
      (invite) =>
        group.isSelfPerson(invite.maker) &&
        isInviteUsable(invite, now) &&
        !isInviteUsable(invite, now + aheadMs),
    );
    if (expired.every(({ key }) => this.#reportedInvites.has(key))) return;
    const member = status.current().members.find(({ key }) => key === who);
    if (member === undefined || member.excluded === true) return;
    for (const { key } of expired) this.#reportedInvites.add(key);
    lifecycle.emit({ kind: 'error', error: inviteExpiredBySkew(member.name, aheadMs) });
  }
}
