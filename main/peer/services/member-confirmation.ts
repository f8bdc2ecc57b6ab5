/**
 * Ends the state in which the members' rights are unknown (group/missing-records.ts). It ends by itself when the missing records come back.
 * If no member has them, an admin confirms who belongs, and which invites are open.
 *
 * The log can't show that this admin still is one, since the missing record may be her dismissal. So her word never counts by itself: on
 * another person's device, that person has to accept it.
 */
import type { HoleSection } from '../../../shared/holes/hole-section.ts';
import { rangesCovering, rangesWithout, type SeqRange } from '../../../shared/util/seq-ranges.ts';
import type { PeerKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { hasTrait } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import { rightsEndableBy } from '../../../shared/record/roster/listed-rights.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { wallNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import type { StatusExtension } from '../group/status-reporter.ts';

/** A device that still names its suspects after this time can't use this log's entries, as when no hash proves them. */
const FILLING_MS = 60_000;

export class MemberConfirmation implements StatusExtension {
  readonly #deps: GroupParts;
  /** The suspect entries that each device has named last, and whether it has done so for {@link FILLING_MS}. */
  readonly #askers = new Map<PeerKey, { suspects: readonly SeqRange[]; isOverdue: boolean }>();
  /** The admins' devices that have confirmed, each with its membership records since the first suspect entry. */
  readonly #confirmations = new Map<PeerKey, readonly Message[]>();
  #hasEnded = false;

  constructor(deps: GroupParts) {
    this.#deps = deps;
  }

  /** A lost record of this device is its user's own decision, and a direct chat has no admin. */
  get mayConfirm(): boolean {
    const { group, missingRecords } = this.#deps;
    if (missingRecords.areRightsUnknown && missingRecords.suspectEntries.length === 0) return true;
    return group.isAdmin || (missingRecords.areRightsUnknown && group.roster.direct !== null);
  }

  /** The devices that wait for a confirmation, as far as this user is concerned. */
  get waiting(): readonly PeerKey[] {
    const { group, missingRecords } = this.#deps;
    const others = [...(group.isAdmin ? this.#askers : [])].filter(
      ([device, { isOverdue, suspects }]) =>
        group.roster.isAuthorised(device) &&
        !this.#isConfirmedFor(device) &&
        (isOverdue || missingRecords.lackedAmong(suspects).length > 0),
    );
    return [
      ...(missingRecords.areRightsUnknown ? [group.self] : []),
      ...others.map(([device]) => device),
    ];
  }

  /** What this device has lost itself is confirmed for all that have lost the same. */
  #isConfirmedFor(device: PeerKey): boolean {
    const { group, recovery } = this.#deps;
    const { confirmed = {} } = recovery.current;
    const covered = rangesCovering([device, group.self].flatMap((key) => confirmed[key] ?? []));
    const suspects = this.#askers.get(device)?.suspects;
    return suspects !== undefined && rangesWithout(suspects, covered).length === 0;
  }

  extend(status: PeerStatus): PeerStatus {
    if (this.#askers.size === 0 && !this.#deps.missingRecords.areRightsUnknown) return status;
    const { mayConfirm, waiting: devices } = this;
    const confirmedBy = [...this.#confirmations.keys()];
    if (devices.length === 0) return status;
    const { roster, self } = this.#deps.group;
    const rights = mayConfirm ? rightsEndableBy(self, roster, wallNow()) : [];
    return { ...status, unconfirmed: { devices, mayConfirm, rights, confirmedBy } };
  }

  /** Call with each device's newest section. */
  receive(from: PeerKey, { confirmation, suspects }: HoleSection): void {
    const { group, missingRecords, status } = this.#deps;
    this.#trackAsker(from, suspects);
    const isWanted =
      confirmation !== null &&
      missingRecords.areRightsUnknown &&
      group.roster.admins.has(from) &&
      confirmation.devices.includes(group.self) &&
      rangesWithout(missingRecords.suspectEntries, confirmation.covers).length === 0 &&
      confirmation.records.every(
        (record) =>
          isMembership(record) && group.isIntact(record) && group.hasValidSignature(record),
      );
    if (!isWanted) return;
    this.#confirmations.set(from, confirmation.records);
    status.invalidate();
  }

  #trackAsker(device: PeerKey, suspects: readonly SeqRange[]): void {
    const { lifecycle, status } = this.#deps;
    if (suspects.join() === (this.#askers.get(device)?.suspects ?? []).join()) return;
    status.invalidate();
    if (suspects.length === 0) return void this.#askers.delete(device);
    const asker = { suspects, isOverdue: false };
    this.#askers.set(device, asker);
    lifecycle.timeouts.after(FILLING_MS, () => {
      asker.isOverdue = true;
      status.invalidate();
    });
  }

  /** A device that has been reopened names no suspects any more. */
  onConnected(device: PeerKey): void {
    this.#trackAsker(device, []);
  }

  /** Whether this user has confirmed for what a device lacks. */
  isOwedTo(device: PeerKey): boolean {
    return !this.#deps.missingRecords.areRightsUnknown && this.#isConfirmedFor(device);
  }

  /** This user's confirmation, if one of these devices waits for it. */
  async forDevices(asking: readonly PeerKey[]): Promise<HoleSection['confirmation']> {
    const { history, runner } = this.#deps;
    const devices = asking.filter((device) => this.isOwedTo(device));
    if (devices.length === 0) return null;
    const covers = rangesCovering(devices.flatMap((key) => this.#askers.get(key)?.suspects ?? []));
    const { commit = 0, uncommitted = [] } = history.snapshot() ?? {};
    const final = await history.read({
      only: 'control-records',
      from: covers[0]?.[0] ?? 1,
      to: commit,
    });
    await runner.whenDurable();
    return { devices, covers, records: [...final, ...uncommitted].filter(isMembership) };
  }

  /** Call once the admin's corrections are durable. */
  async confirm(): Promise<void> {
    const { group, missingRecords, recovery } = this.#deps;
    const lostBy = (device: PeerKey): readonly SeqRange[] =>
      device === group.self
        ? missingRecords.suspectEntries
        : (this.#askers.get(device)?.suspects ?? []);
    const lost = Object.fromEntries(this.waiting.map((device) => [device, lostBy(device)]));
    recovery.dispatch({ kind: 'confirmed', lost });
    await this.#end();
  }

  /** Takes an admin's word. False if that device has not confirmed. */
  async accept(admin: PeerKey): Promise<boolean> {
    const { detachedMessages } = this.#deps;
    const records = this.#confirmations.get(admin);
    if (records === undefined) return false;
    await detachedMessages.addUnlessLogged(records);
    await detachedMessages.flush();
    await this.#end();
    return true;
  }

  afterTurn({ committed }: Ready): void {
    const { guard, missingRecords } = this.#deps;
    if (committed.length === 0 || !missingRecords.areRightsUnknown) return;
    guard(async () => {
      if (await missingRecords.haveSuspectsReturned()) await this.#end();
    });
  }

  async #end(): Promise<void> {
    const { lifecycle, missingRecords, outbox, recovery, store } = this.#deps;
    if (missingRecords.areRightsUnknown) recovery.dispatch({ kind: 'rights-known' });
    await outbox.whenDrained();
    // A read queues behind all earlier writes.
    await store.findIds([]);
    if (this.#hasEnded || !missingRecords.areRightsUnknown || lifecycle.rejectsCommands) return;
    this.#hasEnded = true;
    // The command's answer goes out first.
    lifecycle.timeouts.after(0, () => lifecycle.emit({ kind: 'reopen-due' }));
  }
}

function isMembership({ body }: Message): boolean {
  return hasTrait(recordTypeOf(body), 'membership');
}
