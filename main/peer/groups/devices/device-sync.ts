/**
 * Keeps the user's devices in step. It reads their notes in every shared group, and after each change compares what is with
 * what should be. Every step can be repeated, so a crash at any point loses nothing.
 */
import type { GroupRef } from '../../../../shared/ipc/contract.ts';
import { Alarm, monotonicNow } from '../../clock.ts';
import type { Logger } from '../../logger.ts';
import type { Note } from '../../notes/notes.ts';
import { withTimeout } from '../../with-timeout.ts';
import type { GroupManager } from '../group-manager.ts';
import type { GroupPeer } from '../peer-handle.ts';
import type { Arrivals } from './arrivals.ts';
import { decodeDeviceNote, passedOnBy } from './device-note.ts';
import type { DeviceStore } from './device-store.ts';
import type { GroupOffers } from './group-offers.ts';
import type { Membership, Memberships } from './memberships.ts';
import { abandonedKeysIn, type Retirement } from './retirement.ts';
import type { StateNotes } from './state-notes.ts';

/** A burst of changes causes one comparison, milliseconds. */
const SETTLE_MS = 200;
/** Read marks wait this long for a note, unless the device goes before; milliseconds. */
const READING_MS = 2 * 3_600_000;
/** No event says that another device has caught up, so a retiring device looks this often, milliseconds. */
const HAND_OVER_MS = 500;

/** The next piece of work waits at most this long, since one group's disk may hang; milliseconds. */
const TURN_MS = 10_000;
/** Notes of unknown authors that one group keeps. */
const EARLY_MAX = 64;

export interface DeviceSyncDeps {
  readonly manager: Pick<GroupManager, 'changed' | 'get' | 'hasEnded' | 'leavePermanently'>;
  readonly deviceStore: DeviceStore;
  readonly memberships: Memberships;
  readonly stateNotes: StateNotes;
  readonly offers: GroupOffers;
  readonly arrivals: Arrivals;
  readonly retirement: Retirement;
  /** Lets the phones that load their page from this app reach a group. */
  readonly servePage: ((ref: GroupRef) => Promise<unknown>) | undefined;
  readonly log: Logger;
}

interface Subscription {
  readonly peer: GroupPeer;
  readonly stop: () => void;
  /** Notes whose authors the roster does not show yet, or that are not believed yet. */
  early: Note[];
}

export class DeviceSync {
  readonly #deps: DeviceSyncDeps;
  readonly #subscriptions = new Map<GroupRef, Subscription>();
  readonly #served = new Set<GroupRef>();
  /** Each set of abandoned keys is tried once in a run. */
  readonly #abandoned = new Set<string>();
  readonly #due = new Alarm(() => this.#queueReconcile());
  readonly #readingDue = new Alarm(() => void this.tellReading());
  #turn: Promise<unknown> = Promise.resolve();
  #isQueued = false;

  constructor(deps: DeviceSyncDeps) {
    this.#deps = deps;
  }

  /** Something may have changed. */
  renew(delayMs = SETTLE_MS): void {
    if (!this.#deps.manager.hasEnded) this.#due.set(monotonicNow() + delayMs);
  }

  /** Runs one piece of work at a time, so that no invite is made twice. */
  run<Value>(work: () => Promise<Value>): Promise<Value> {
    const done = this.#turn.then(work);
    const ended = done.catch((error: unknown) =>
      this.#deps.log.error('devices-not-in-step', { why: String(error) }),
    );
    this.#turn = this.#turn.then(() => withTimeout(ended, TURN_MS));
    return done;
  }

  /** Writes what the other devices have not been told. Resolves with whether there was anything. */
  async tellReading(): Promise<boolean> {
    const { deviceStore, memberships, stateNotes } = this.#deps;
    this.#readingDue.clear();
    const told = await Promise.all(memberships.all().map((one) => stateNotes.tell(one, true)));
    deviceStore.save();
    return told.includes(true);
  }

  close(): void {
    this.#due.clear();
    this.#readingDue.clear();
    for (const { stop } of this.#subscriptions.values()) stop();
  }

  #queueReconcile(): void {
    if (this.#isQueued) return;
    this.#isQueued = true;
    void this.run(() => this.#reconcile());
  }

  async #reconcile(): Promise<void> {
    this.#isQueued = false;
    const { arrivals, deviceStore, manager, memberships, offers, retirement, stateNotes } =
      this.#deps;
    if (manager.hasEnded) return;
    this.#subscribe(memberships.all());
    await this.#retireAbandoned(memberships.all());
    await this.#followLeaving();
    await retirement.enforce(memberships.all());
    await arrivals.advance(memberships.all());
    await this.#servePhones();
    await offers.revokeUnneeded(memberships.all());
    await offers.inviteMissing(memberships.all());
    await Promise.all(memberships.all().map((membership) => stateNotes.tell(membership, false)));
    const untold = memberships
      .all()
      .filter((membership) => stateNotes.hasUntoldReading(membership));
    if (untold.length > 0 && !manager.hasEnded) this.#readingDue.set(monotonicNow() + READING_MS);
    if (!deviceStore.state.isMoving) return;
    await retirement.handOver(memberships.all());
    const isAnyNear = memberships.all().some(({ group }) => group.hasConnectedPeer);
    if (isAnyNear) this.renew(HAND_OVER_MS);
  }

  /** A group has a new peer after each sleep and each reopening. */
  #subscribe(all: readonly Membership[]): void {
    for (const [ref, { peer, stop }] of this.#subscriptions) {
      if (all.some((each) => each.ref === ref && each.peer === peer)) continue;
      stop();
      this.#subscriptions.delete(ref);
    }
    for (const { own, peer, ref, state } of all) {
      const known = this.#subscriptions.get(ref);
      for (const note of known?.early.splice(0) ?? []) this.#hear(ref, note);
      if (known !== undefined || own.length === 1) continue;
      const from = state.notesFrom;
      const stop = peer.notes.subscribe('devices', (note) => this.#hear(ref, note), { from });
      this.#subscriptions.set(ref, { peer, stop, early: [] });
    }
  }

  #hear(ref: GroupRef, sealed: Note): void {
    const { arrivals, deviceStore, manager, memberships, stateNotes } = this.#deps;
    const membership = memberships.get(ref);
    if (membership === null) return;
    const { own, state, status } = membership;
    // Any member can seal a note for this device. One that has moved away is still believed.
    const author = own.find(({ key, removed }) => key === sealed.author && removed !== true);
    const isMember = status.members.some(({ key }) => key === sealed.author);
    if (author === undefined ? isMember : memberships.trust().retired.has(author.device)) return;
    const note = decodeDeviceNote(sealed.content);
    if (note?.kind === 'state' && author !== undefined)
      stateNotes.identify(membership, author.key, note);
    // In a doubted group, a key counts once it has proven to be a device that is known from elsewhere.
    if (author === undefined || !memberships.trust().believes(author.key)) {
      const early = this.#subscriptions.get(ref)?.early ?? [];
      if (early.length < EARLY_MAX) early.push(sealed);
      return;
    }
    if (note?.kind === 'state') {
      stateNotes.hear(membership, author.key, note, sealed.seq);
    } else if (note?.kind === 'groups')
      arrivals.add(note.groups.map((offer) => passedOnBy(author.device, offer)));
    else if (note?.kind === 'left')
      deviceStore.state.leaving = [...new Set([...deviceStore.state.leaving, ...note.keys])];
    // The read marks are saved with a delay, so the last note is applied again at the next start.
    if (sealed.seq !== null && note?.kind === 'state')
      state.notesFrom = Math.max(state.notesFrom, sealed.seq);
    deviceStore.save();
    manager.changed();
  }

  /** Their last notes are read first, since those of a retired device count for nothing. */
  async #retireAbandoned(all: readonly Membership[]): Promise<void> {
    const { deviceStore, retirement } = this.#deps;
    for (const membership of all) {
      const { peer, ref, state, status } = membership;
      const keys = abandonedKeysIn(membership, all);
      if (keys.length === 0 || status.progress !== null || this.#abandoned.has(keys.join()))
        continue;
      this.#abandoned.add(keys.join());
      for (const note of await peer.notes.read('devices', { from: state.notesFrom }))
        this.#hear(ref, note);
      if (!deviceStore.state.leaving.includes(status.key))
        await retirement.retireAbandoned(membership, keys);
    }
  }

  async #followLeaving(): Promise<void> {
    const { deviceStore, manager, memberships } = this.#deps;
    for (const { group, status } of memberships.all()) {
      if (!deviceStore.state.leaving.includes(status.key)) continue;
      await manager.leavePermanently(group);
      deviceStore.state.leaving = deviceStore.state.leaving.filter((key) => key !== status.key);
    }
  }

  async #servePhones(): Promise<void> {
    const { deviceStore, memberships, servePage } = this.#deps;
    const phones = Object.values(deviceStore.state.devices).filter(
      ({ isAtPage }) => isAtPage === true,
    );
    if (servePage === undefined || phones.length === 0) return;
    const all = memberships.all();
    const { retired } = memberships.trust(all);
    if (phones.every(({ id }) => retired.has(id))) return;
    for (const { ref } of all.filter(({ ref }) => !this.#served.has(ref))) {
      this.#served.add(ref);
      await servePage(ref);
    }
  }
}
