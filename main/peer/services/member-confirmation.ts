/**
 * Ends the state in which the members' rights are unknown (group/missing-records.ts). It ends by itself when the missing records come back.
 * If no member has them, an admin confirms who belongs, and which invites are open.
 *
 * The log can't show that this admin still is one, since the missing record may be her dismissal. So her word never counts by itself: on
 * another person's device, that person has to accept it.
 */
import type { HoleSection } from '../../../shared/holes/hole-section.ts';
import { rangesWithout, type SeqRange } from '../../../shared/util/seq-ranges.ts';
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

export class MemberConfirmation implements StatusExtension {
  readonly #deps: GroupParts;
  /** The suspect entries that each device has named last. */
  readonly #suspectsOf = new Map<PeerKey, readonly SeqRange[]>();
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
    const others = group.isAdmin ? [...this.#suspectsOf] : [];
    return [
      ...(missingRecords.areRightsUnknown ? [group.self] : []),
      ...others.flatMap(([device, suspects]) =>
        group.roster.isAuthorised(device) && this.#unconfirmedAmong(suspects).length > 0
          ? device
          : [],
      ),
    ];
  }

  #unconfirmedAmong(suspects: readonly SeqRange[]): readonly SeqRange[] {
    const { missingRecords, recovery } = this.#deps;
    return rangesWithout(missingRecords.lackedAmong(suspects), recovery.current.confirmed ?? []);
  }

  extend(status: PeerStatus): PeerStatus {
    if (this.#suspectsOf.size === 0 && !this.#deps.missingRecords.areRightsUnknown) return status;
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
    const wasWaiting = this.#suspectsOf.delete(from);
    if (suspects.length > 0) this.#suspectsOf.set(from, suspects);
    const isWanted =
      confirmation !== null &&
      missingRecords.areRightsUnknown &&
      group.roster.admins.has(from) &&
      rangesWithout(missingRecords.suspectEntries, confirmation.covers).length === 0 &&
      confirmation.records.every(
        (record) =>
          isMembership(record) && group.isIntact(record) && group.hasValidSignature(record),
      );
    if (isWanted) this.#confirmations.set(from, confirmation.records);
    if (wasWaiting || suspects.length > 0 || isWanted) status.invalidate();
  }

  /** A device that has been reopened names no suspects any more. */
  onConnected(device: PeerKey): void {
    if (this.#suspectsOf.delete(device)) this.#deps.status.invalidate();
  }

  /** Whether this user has confirmed for what a device lacks. */
  isOwedTo(device: PeerKey): boolean {
    const { missingRecords } = this.#deps;
    const suspects = this.#suspectsOf.get(device) ?? [];
    if (missingRecords.areRightsUnknown || missingRecords.lackedAmong(suspects).length === 0)
      return false;
    return this.#unconfirmedAmong(suspects).length === 0;
  }

  /** This user's confirmation, if one of these devices waits for it. */
  async forDevices(devices: readonly PeerKey[]): Promise<HoleSection['confirmation']> {
    const { history, recovery, runner } = this.#deps;
    const covers = recovery.current.confirmed ?? [];
    if (!devices.some((device) => this.isOwedTo(device))) return null;
    const { commit = 0, uncommitted = [] } = history.snapshot() ?? {};
    const final = await history.read({
      only: 'control-records',
      from: covers[0]?.[0] ?? 1,
      to: commit,
    });
    await runner.whenDurable();
    return { covers, records: [...final, ...uncommitted].filter(isMembership) };
  }

  /** Call once the admin's corrections are durable. */
  async confirm(): Promise<void> {
    const { missingRecords, recovery } = this.#deps;
    const asked = [...this.#suspectsOf.values()].flat();
    const ranges = [...missingRecords.suspectEntries, ...asked];
    recovery.dispatch({ kind: 'confirmed', ranges });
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
