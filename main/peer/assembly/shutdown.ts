/** The ways in which a peer shuts down: graceful stop, close, store failure, a bug, removal by an admin, and a crash-like abort. */
import { isUsableWithinGrace } from '../../../shared/invites/grace.ts';
import type { PeerError } from '../../../shared/model.ts';
import { DEPARTURE, RETIREMENT, REVOCATION } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import { err, type Result } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { reportBug } from '../../util/guard.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import { CLOSED_BEFORE_STORED, OUTCOME_UNKNOWN } from '../command-errors.ts';
import { rejoin } from '../data-folder/rejoin.ts';
import type { TopLayerParts } from './parts.ts';

/** Timeout for a graceful leave. `Peer.stop` takes at most three seconds, and the remaining time is reserved for closing. */
const LEAVE_MS = 2_300;

/** A handover gets this much longer to reach a relay, since without it the group stalls for a week. */
const HANDOVER_MS = 15_000;

/**
 * With `graceful` the peer gives up its vote and stays a member. With `depart` this device also leaves the group, and with
 * `depart-as-person` the user's other devices are going to leave too.
 */
export type StopMode = 'graceful' | 'depart' | 'depart-as-person';

export class Shutdown {
  readonly #deps: TopLayerParts;
  #hasStarted = false;
  #hasHitBug = false;
  #onLeft: (() => void) | null = null;
  #departing: Promise<void> | null = null;
  #stopping: Promise<void> | null = null;
  #closing: Promise<void> | null = null;

  constructor(deps: TopLayerParts) {
    this.#deps = deps;
  }

  /**
   * Call with the outcome of the startup. If the startup or the store has failed, closes the peer without emitting any event, and returns
   * the error.
   */
  async closeIfStartupFailed(outcome: Result<null, PeerError>): Promise<Result<null, PeerError>> {
    const { lifecycle } = this.#deps;
    const failure = lifecycle.startError ?? (outcome.ok ? null : outcome.error);
    this.#hasStarted = true;
    if (failure === null) return outcome;
    lifecycle.enter('silenced');
    await this.close();
    return err(failure);
  }

  /** Fails the peer. Runs one last turn first, so that messages that the store has already made durable are reported as durable. */
  storeFailed(error: PeerError): void {
    const { lifecycle, runner } = this.#deps;
    if (!this.#hasStarted) {
      lifecycle.failStart(error);
      return;
    }
    runner.runTurn();
    lifecycle.fail(error);
  }

  /** Fails the peer without another turn, because its state can't be trusted. Reporting the failure may throw too, so only the first bug counts. */
  onBug(error: PeerError): void {
    const { lifecycle, runner } = this.#deps;
    if (this.#hasHitBug) return;
    this.#hasHitBug = true;
    runner.stop();
    if (this.#hasStarted) lifecycle.fail(error);
    else lifecycle.failStart(error);
  }

  /** Call when this peer is removed or retired. It becomes read-only with `staysOpenIfExcluded`, and otherwise fails with REMOVED. */
  stopAsExcluded(): void {
    const { group, lifecycle, options, status } = this.#deps;
    if (options.staysOpenIfExcluded === true) {
      this.becomeReadOnly();
      return;
    }
    const removal = group.roster.excluded.get(group.self);
    const by = status.current().members.find(({ key }) => key === removal?.author)?.name ?? null;
    const what =
      recordTypeOf(removal?.body) === RETIREMENT ? 'retired this device in' : 'removed you from';
    const message = `${by ?? 'An admin'} has ${what} this group. You can still read what is here.`;
    lifecycle.fail({ code: 'REMOVED', message, fatal: true, ...(by !== null && { about: by }) });
  }

  /** See `Peer.becomeReadOnly`. */
  becomeReadOnly(): void {
    const { lifecycle, network, outbox, runner, status } = this.#deps;
    if (lifecycle.isReadOnly) return;
    lifecycle.enter('read-only');
    runner.stop();
    void network.connections?.close();
    void this.#deps.mailbox.close();
    outbox.rejectQueued(CLOSED_BEFORE_STORED);
    lifecycle.emit({ kind: 'status', status: status.current() });
  }

  /** See `Peer.stop`. */
  stop(mode: StopMode): Promise<void> {
    return (this.#stopping ??= this.#deps.lifecycle.isReadOnly ? this.close() : this.#stop(mode));
  }

  async #stop(mode: StopMode): Promise<void> {
    await this.#windDown(mode).catch(reportBug);
    await this.close();
  }

  /** See `Peer.depart`. */
  depart(mode: Exclude<StopMode, 'graceful'>): Promise<void> {
    const { lifecycle } = this.#deps;
    return (this.#departing ??= lifecycle.rejectsCommands ? Promise.resolve() : this.#depart(mode));
  }

  async #depart(mode: Exclude<StopMode, 'graceful'>): Promise<void> {
    const { group, mailbox, outbox, stance, succession } = this.#deps;
    stance.beginLeaving();
    mailbox.introduceVoters();
    if (mode === 'depart-as-person') this.#revokeDeviceInvites();
    const stored = group.roster.departed.has(group.self) ? null : outbox.send(DEPARTURE, {});
    const handedOver = succession.mustHandOver ? succession.handOver(mode === 'depart') : null;
    await waitAtMost(
      Promise.all([stored, handedOver]),
      handedOver === null ? LEAVE_MS : HANDOVER_MS,
    );
    // On a slow disk the record may be stored only after that wait.
    this.#deps.guard(() => Promise.resolve(stored).then(() => this.#deps.departureProof.load()));
  }

  /**
   * A device that is lost never follows, so the roster would go on counting the person as a member. In a group that has nobody else the other
   * devices stay, and so do the invites.
   */
  #revokeDeviceInvites(): void {
    const { group, outbox } = this.#deps;
    const { roster } = group;
    const devices = [...roster.admittedDevices.keys()];
    if (!devices.some((key) => roster.isCurrentMember(key) && !group.isSelfPerson(key))) return;
    for (const invite of roster.invites.values()) {
      const isOwn = invite.device !== undefined && group.isSelfPerson(invite.maker);
      if (isOwn && isUsableWithinGrace(invite, wallNow()))
        void outbox.sendWithoutEvent(REVOCATION, { inviteKey: invite.key });
    }
  }

  async #windDown(mode: StopMode): Promise<void> {
    const { lifecycle, mailbox, outbox, runner, stance } = this.#deps;
    if (mode !== 'graceful') await this.depart(mode);
    runner.runTurn();
    lifecycle.enter('stopping');
    outbox.rejectQueued(CLOSED_BEFORE_STORED);
    const restarts = mode === 'graceful' && (stance.isAboutToFork || this.#deps.recovery.differs);
    const steps = restarts ? [outbox.whenDrained()] : [this.#leaveVoterSet(), mailbox.flush()];
    await waitAtMost(Promise.all(steps), LEAVE_MS);
    if (mode !== 'graceful' && stance.hold === 'handed-over') await mailbox.flush(HANDOVER_MS);
  }

  /** Starts the core's graceful leave once the user's messages are durable, and resolves when it is complete. */
  async #leaveVoterSet(): Promise<void> {
    const { outbox, runner } = this.#deps;
    await outbox.whenDrained();
    if (runner.replica === null || this.#closing !== null) return;
    await new Promise<void>((resolve) => {
      this.#onLeft = resolve;
      runner.queueAndSchedule({ kind: 'leave' });
    });
  }

  /** The replica has completed its graceful leave. */
  onLeft(): void {
    this.#onLeft?.();
  }

  /** See `Peer.close`. */
  close(): Promise<void> {
    if (this.#closing === null) {
      const { lifecycle, outbox, runner } = this.#deps;
      this.#closing = this.#close();
      lifecycle.enter('closing');
      outbox.rejectQueued(CLOSED_BEFORE_STORED);
      this.#deps.guard(() => runner.reportQueuedMessages());
    }
    return this.#closing;
  }

  async #close(): Promise<void> {
    const { files, lifecycle, metadata, network, outbox, runner, store } = this.#deps;
    const { detachedMessages, group, mailbox, writer } = this.#deps;
    runner.stop();
    this.#deps.reach.close();
    this.#deps.expiries.close();
    // A broken part must not keep the store open: the folder could then be neither reopened nor exported.
    for (const part of [mailbox, files, network, detachedMessages, group, writer])
      await part.close().catch(reportBug);
    const { rollback } = lifecycle;
    if (rollback !== null) await rejoin({ metadata, store }, runner.durablePromise, rollback);
    await store.close();
    outbox.rejectAll(OUTCOME_UNKNOWN);
    lifecycle.emit({ kind: 'closed' });
    lifecycle.enter('silenced');
  }

  /** See `Peer.abandon`. */
  abandon(): Promise<void> {
    const { group, lifecycle, mailbox, runner, store, writer } = this.#deps;
    const storeStopped = store.abandon();
    // Outstanding reads now resolve empty, and the replica must not act on that.
    runner.stop();
    this.#deps.expiries.close();
    for (const part of [mailbox, group, writer]) void part.close();
    this.#closing ??= storeStopped;
    lifecycle.enter('closing');
    return storeStopped;
  }
}
