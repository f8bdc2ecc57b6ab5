/** Multi-device sync: handles the other devices' notes in every shared group, and reconciles after each change. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { canPostMail } from '../../../shared/mailbox/availability.ts';
import { Alarm, allInTimeSlices } from '../../util/clock.ts';
import { type ParsedNote, NoteBus } from '../common/note-bus.ts';
import { Reconciler } from '../common/reconciler.ts';
import { rowsOfChoices } from '../../groups/synced/old-formats.ts';
import { type DeviceNote, deviceNote, withProvenance } from './device-note.ts';
import { inviteMissingDevices, revokeUnneededInvites } from './group-offers.ts';
import type { DeviceContext, SyncedGroup } from './synced-groups.ts';
import { addOffers, advanceOffers } from './offered-groups.ts';
import { abandonedKeysIn, type DeviceRetirer } from './device-retirer.ts';
import {
  applyStateNote,
  hasUnsentReadMarks,
  sendStateIfDue,
  trackDeviceProof,
} from './state-notes.ts';

/** Delay before reconciling, so that a burst of changes is handled once. */
const RECONCILE_DEBOUNCE_MS = 200;
/** Delay before read marks are sent in a note, unless the device sleeps or quits first; milliseconds. */
const READ_MARKS_DELAY_MS = 2 * 3_600_000;
/** Interval at which a retiring device polls whether another device has caught up. */
const HAND_OVER_POLL_MS = 500;
/** Pause before an offered group's join is stored again, after the disk has refused it. */
const UNSAVED_RETRY_MS = 5_000;

export class DeviceSync {
  /** Whatever makes invites runs as one of its commands, one at a time, so that no invite is made twice. */
  readonly reconciler: Reconciler;
  readonly #deps: DeviceContext;
  readonly #retirer: DeviceRetirer;
  readonly #notes: NoteBus<DeviceNote>;
  readonly #servedGroups = new Set<GroupRef>();
  /** The sets of abandoned keys whose retirement was attempted: each is tried once per run of the app. */
  readonly #triedKeySets = new Set<string>();
  readonly #reconcileDue = new Alarm(() => this.reconciler.reconcile());
  readonly #readMarksDue = new Alarm(() => void this.sendReadMarks());

  constructor(deps: DeviceContext, retirer: DeviceRetirer) {
    const { deviceStore, settingsStore } = deps;
    this.#deps = deps;
    this.#retirer = retirer;
    this.reconciler = new Reconciler({
      ...deps,
      reconcile: () => this.#reconcile(),
      hasTaskTimeout: true,
    });
    this.#notes = new NoteBus<DeviceNote>({
      channel: 'devices',
      schema: deviceNote,
      cursorOf: ({ session }) => {
        const { fork, notesFrom } = deviceStore.group(session.ref);
        return { fork, from: notesFrom };
      },
      onRead: ({ session }, { fork, from }) =>
        deviceStore.changeGroup(session.ref, { fork, notesFrom: from }),
      handle: ({ session }, note) => this.#onNote(session.ref, note),
      store: settingsStore.store,
    });
  }

  scheduleReconcile(delayMs = RECONCILE_DEBOUNCE_MS): void {
    if (!this.#deps.manager.isShutDown) this.#reconcileDue.within(delayMs);
  }

  /** Sends the read marks and values that the other devices lack. Resolves with whether a note was written. */
  sendReadMarks(): Promise<boolean> {
    this.#readMarksDue.clear();
    return this.#sendStates(true);
  }

  async #sendStates(includesReadMarks: boolean): Promise<boolean> {
    const sent = await Promise.all([
      allInTimeSlices(this.#deps.syncedGroups.all(), (membership) =>
        sendStateIfDue(this.#deps, membership, includesReadMarks),
      ),
      this.#deps.valueSync.send(),
    ]);
    // The device may be about to sleep or quit.
    if (includesReadMarks) this.#deps.settingsStore.store.flush();
    return sent.flat().includes(true);
  }

  close(): void {
    this.#reconcileDue.clear();
    this.#readMarksDue.clear();
    void this.#notes.listen([]);
  }

  async #reconcile(): Promise<void> {
    const deps = this.#deps;
    const { deviceStore, manager, syncedGroups } = deps;
    await this.#notes.listen(syncedGroups.all().filter(({ ownDevices }) => ownDevices.length > 1));
    await this.#retireAbandoned(syncedGroups.all());
    await this.#leaveGroupsLeftElsewhere();
    await this.#retirer.enforce(syncedGroups.allIncludingUnshared());
    if (!(await advanceOffers(deps, syncedGroups.all()))) this.scheduleReconcile(UNSAVED_RETRY_MS);
    await this.#servePhones();
    await revokeUnneededInvites(deps, syncedGroups.all());
    await inviteMissingDevices(deps, syncedGroups.all());
    await this.#sendStates(false);
    if (deps.labels.settlesInMs > 0) this.scheduleReconcile(deps.labels.settlesInMs);
    const unsent = syncedGroups.all().filter((group) => hasUnsentReadMarks(deps, group));
    if (unsent.length > 0 && !manager.isShutDown) this.#readMarksDue.within(READ_MARKS_DELAY_MS);
    if (!deviceStore.head.isMoving) return;
    await this.#retirer.handOver(syncedGroups.all());
    const mayProgress = syncedGroups
      .all()
      .some(({ session, status }) => session.hasConnectedPeer || canPostMail(status));
    if (mayProgress) this.scheduleReconcile(HAND_OVER_POLL_MS);
  }

  #onNote(ref: GroupRef, parsed: ParsedNote<DeviceNote>): 'done' | 'later' {
    const { author: key, content: note } = parsed;
    const { deviceStore, manager, syncedGroups, valueSync } = this.#deps;
    const membership = syncedGroups.get(ref);
    if (membership === null) return 'later';
    const { ownDevices, status } = membership;
    // Accept notes only from the user's devices, departed ones included, because any member can seal a note for this device.
    const author = ownDevices.find((member) => member.key === key && member.excluded !== true);
    if (author === undefined)
      return status.members.some((member) => member.key === key) ? 'done' : 'later';
    if (syncedGroups.trust().retired.has(author.device)) return 'done';
    if (note.kind === 'state')
      trackDeviceProof(this.#deps, membership, key, { id: note.device.id, proof: note.proof });
    // In an untrusted group, defer a key's notes until the key is proven to belong to a device that is trusted on other grounds.
    if (!syncedGroups.trust().trusts(key)) return 'later';
    if (note.kind === 'state') {
      applyStateNote(this.#deps, membership, { ...parsed, content: note });
      valueSync.receive(rowsOfChoices(membership.origin, note.choices), membership);
    } else if (note.kind === 'values')
      // This device's own note may be from before a restored backup, and says nothing about who has been told since.
      valueSync.receive(note.values, membership, key === status.key ? undefined : author);
    else if (note.kind === 'groups')
      addOffers(
        this.#deps,
        note.groups.map((offer) => withProvenance(author.device, offer)),
      );
    else if (note.kind === 'left')
      deviceStore.change({ leaving: [...new Set([...deviceStore.head.leaving, ...note.keys])] });
    manager.notifyChanged();
    return 'done';
  }

  /** Retires the keys of departed devices. Their last notes are read first, since a retired device's notes are ignored. */
  async #retireAbandoned(all: readonly SyncedGroup[]): Promise<void> {
    for (const membership of all) {
      const { peer, status } = membership;
      const keys = abandonedKeysIn(membership, all);
      if (keys.length === 0 || status.progress !== null || this.#triedKeySets.has(keys.join()))
        continue;
      this.#triedKeySets.add(keys.join());
      await this.#notes.catchUp(membership);
      if (this.#deps.deviceStore.head.leaving.includes(status.key)) continue;
      for (const device of keys) await peer.devices.retire({ device });
    }
  }

  async #leaveGroupsLeftElsewhere(): Promise<void> {
    const { deviceStore, leaving, syncedGroups } = this.#deps;
    for (const { session, status } of syncedGroups.all()) {
      if (!deviceStore.head.leaving.includes(status.key)) continue;
      await leaving.leave(session);
      deviceStore.change({ leaving: deviceStore.head.leaving.filter((key) => key !== status.key) });
    }
  }

  /** Makes the groups reachable for the phones that load the web app from this app's page server. */
  async #servePhones(): Promise<void> {
    const { deviceStore, pages, syncedGroups } = this.#deps;
    const phones = Object.values(deviceStore.head.devices).filter(
      ({ isAtPage }) => isAtPage === true,
    );
    if (!pages || phones.length === 0) return;
    const all = syncedGroups.all();
    const { retired } = syncedGroups.trust(all);
    if (phones.every(({ id }) => retired.has(id))) return;
    for (const { ref } of all.filter(({ ref }) => !this.#servedGroups.has(ref))) {
      this.#servedGroups.add(ref);
      await pages.serve(ref);
    }
  }
}
