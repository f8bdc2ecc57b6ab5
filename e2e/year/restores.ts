/** Which devices may end up with another final log after the restore of a sole voter: those that don't answer while it waits. */
import { must } from '../../shared/util/assert.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import type { Device } from './club.ts';

/** A restored voter waits for the devices that were active this long before its backup. */
const LATELY_MS = 7 * DAY_MS;
/** It waits at most this long after the first answer. */
export const RESTORE_WAIT_MS = DAY_MS;

type Voter = Device | 'server';

interface Wait {
  readonly voter: Voter;
  readonly awaited: Set<Device>;
  /** Whether the voter has run since its restore. */
  hasAsked: boolean;
  endsAt: number;
}

export class Restores {
  /** The devices whose users may be asked once to use the group's order. */
  readonly #mayDiverge = new Set<Device>();
  readonly #activeAtBackup = new Map<Voter, readonly Device[]>();
  #wait: Wait | null = null;

  get isUnsettled(): boolean {
    return this.#wait !== null;
  }

  trackBackup(voter: Voter, active: readonly Device[]): void {
    const lately = active.filter(({ visitedAt }) => Date.now() - visitedAt < LATELY_MS);
    this.#activeAtBackup.set(voter, lately);
  }

  trackRestore(voter: Voter, devices: Iterable<Device>): void {
    const awaited = new Set(must(this.#activeAtBackup.get(voter), 'there is a backup'));
    this.#wait = { voter, awaited, hasAsked: voter === 'server', endsAt: Infinity };
    for (const device of devices) if (device !== voter) this.#mayDiverge.add(device);
  }

  /** Call after a visit during which a relay was up. */
  trackVisit(device: Device): void {
    const wait = this.#wait;
    if (wait === null) return;
    wait.hasAsked ||= device === wait.voter;
    if (!wait.hasAsked || Date.now() >= wait.endsAt) return;
    wait.awaited.delete(device);
    if (device === wait.voter) return;
    this.#mayDiverge.delete(device);
    wait.endsAt = Math.min(wait.endsAt, Date.now() + (wait.awaited.size > 0 ? RESTORE_WAIT_MS : 0));
  }

  /** Uses up a device's one tap. It has none while the voter still waits. */
  takeTap(device: Device): boolean {
    return this.#mayDiverge.delete(device) && Date.now() >= (this.#wait?.endsAt ?? 0);
  }

  trackSettled(active: readonly Device[]): void {
    this.#wait = null;
    for (const device of active) this.#mayDiverge.delete(device);
  }
}
