/**
 * Suspends peers while the computer sleeps: each leaves its group before the sleep and is reopened after it. The group
 * keeps one stable handle, so the window does not change, and calls wait for the resume. Invariants: every send gets an
 * answer, and a data folder is never opened while it is still in use.
 */
import { t } from '../../../shared/i18n/texts.ts';
import { endsGroup, type PeerError, type PeerId } from '../../../shared/model.ts';
import type { EphemeralFrame, ReadReceipt } from '../../../shared/protocol/ephemeral.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import type { openPeer, Peer, PeerTraceListener, StopMode } from '../../peer/assembly/peer.ts';
import { disconnectedStatus } from '../../peer/idle-status.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import { sleep } from '../../util/clock.ts';
import type { PeerHandleOpener, PeerHandle } from './peer-handle.ts';

/** Delay between attempts to reopen a peer. */
const RETRY_MS = 1_000;
/** Failed attempts before the user sees a warning. The network is usually up sooner. */
const QUIET_TRIES = 10;

/** Opens the peers of all groups, and suspends and resumes them together. */
export class SuspendablePeers {
  readonly #open: typeof openPeer;
  /** The handles that are not closed. */
  readonly #peers = new Set<SuspendablePeer>();

  constructor(open: typeof openPeer) {
    this.#open = open;
  }

  readonly openPeerHandle: PeerHandleOpener = async (
    options,
    onEvent,
    amendStatus = (status) => status,
  ) => {
    let peer: SuspendablePeer | null = null;
    const emit = (event: PeerEvent): void => {
      if (event.kind === 'status') onEvent({ ...event, status: amendStatus(event.status) });
      else if (peer === null || !peer.suppressesEvent(event)) onEvent(event);
    };
    const opened = await this.#open(options, emit);
    if (!opened.ok) return opened;
    // Reopening must not repeat the fork or the healing, or reset the name, which may have changed. Port 0 means the stored port, or else a free one.
    const { damage: _damage, fork: _fork, ...reopenOptions } = options;
    const reopen = () => this.#open({ ...reopenOptions, name: null, port: 0 }, emit);
    const suspendable = new SuspendablePeer(opened.value, {
      reopen,
      amendStatus,
      emit: onEvent,
      onClosed: () => this.#peers.delete(suspendable),
    });
    peer = suspendable;
    this.#peers.add(suspendable);
    return ok(suspendable);
  };

  /** Call before the computer sleeps. Resolves when all peers have left their groups. */
  async suspend(): Promise<void> {
    await Promise.all([...this.#peers].map((peer) => peer.suspend()));
  }

  /** Call after the computer wakes. Resolves when all suspended peers are running again. */
  async resume(): Promise<void> {
    await Promise.all([...this.#peers].map((peer) => peer.resume()));
  }
}

/** A suspension: lasts from leaving until the peer is reopened or closed permanently. */
interface Suspension {
  readonly over: Promise<void>;
  readonly end: () => void;
}

interface SuspendablePeerDeps {
  readonly reopen: () => Promise<Result<Peer, PeerError>>;
  readonly amendStatus: (status: PeerStatus) => PeerStatus;
  /** Emits an event to the group. */
  readonly emit: (event: PeerEvent) => void;
  /** Called when the handle is closed permanently. */
  readonly onClosed: () => void;
}

class SuspendablePeer implements PeerHandle {
  #peer: Peer;
  readonly #deps: SuspendablePeerDeps;
  #suspension: Suspension | null = null;
  /** The computer sleeps, or is about to. */
  #asleep = false;
  #closed = false;
  #traceListener: PeerTraceListener | null = null;
  /** Serialises suspending and resuming, however fast the lid is closed and opened. */
  #queue: Promise<void> = Promise.resolve();

  constructor(peer: Peer, deps: SuspendablePeerDeps) {
    this.#peer = peer;
    this.#deps = deps;
  }

  get memory(): Peer {
    return this.#peer;
  }

  get newestInstance(): Peer {
    return this.#peer;
  }

  /** The group stays open, so the old instance's `closed` and the new one's `ready` are suppressed. */
  suppressesEvent({ kind }: PeerEvent): boolean {
    return this.#suspension !== null && (kind === 'closed' || kind === 'ready');
  }

  suspend(): Promise<void> {
    this.#asleep = true;
    this.#queue = this.#queue.then(() => this.#suspend());
    return this.#queue;
  }

  resume(): Promise<void> {
    this.#asleep = false;
    this.#queue = this.#queue.then(() => this.#resume());
    return this.#queue;
  }

  /** Not queued while suspended: there are no connections, and presence would be stale after the resume. */
  sendEphemeral(frame: Exclude<EphemeralFrame, ReadReceipt>, to?: PeerId): void {
    this.#peer.sendEphemeral(frame, to);
  }

  sendReadReceipt(receipt: ReadReceipt, to?: PeerId): void {
    this.#peer.sendReadReceipt(receipt, to);
  }

  /**
   * After a permanent close this returns the closed peer, which rejects commands, so a text returns to the composer.
   */
  async whenRunning(): Promise<Peer> {
    while (this.#suspension !== null) await this.#suspension.over;
    return this.#peer;
  }

  status(): PeerStatus {
    const status = this.#deps.amendStatus(this.#peer.status());
    return this.#suspension === null ? status : disconnectedStatus(status);
  }

  setTraceListener(listener: PeerTraceListener | null): void {
    this.#traceListener = listener;
    this.#peer.setTraceListener(listener);
  }

  async stop(mode?: StopMode): Promise<void> {
    await this.#markClosed();
    await this.#peer.stop(mode);
  }

  async close(): Promise<void> {
    await this.#markClosed();
    await this.#peer.close();
  }

  async #markClosed(): Promise<void> {
    this.#closed = true;
    this.#deps.onClosed();
    this.#endSuspension();
    await this.#queue;
  }

  async #suspend(): Promise<void> {
    // No member depends on a peer that has not joined yet or has diverged, so it is not suspended.
    const { commit, diverged } = this.#peer.status();
    // A graceful leave would post the queued mail, so a peer that is not suspended must flush it explicitly.
    if (commit === 0 || diverged) return this.#peer.mailbox.flush();
    if (!this.#asleep || this.#closed || this.#suspension !== null) return;
    let end = (): void => undefined;
    const over = new Promise<void>((resolve) => {
      end = resolve;
    });
    this.#suspension = { over, end };
    await this.#peer.stop();
  }

  /** Retries, because right after waking the network, and with it the listen address, may be missing. */
  async #resume(): Promise<void> {
    for (let tries = 1; this.#suspension !== null && !this.#asleep; tries += 1) {
      const opened = await this.#deps.reopen();
      if (opened.ok) {
        this.#peer = opened.value;
        if (this.#traceListener !== null) this.#peer.setTraceListener(this.#traceListener);
        this.#endSuspension();
        return;
      }
      if (endsGroup(opened.error)) {
        this.#deps.emit({ kind: 'error', error: opened.error });
        return;
      }
      if (tries === QUIET_TRIES) this.#deps.emit({ kind: 'error', error: notBackYet() });
      await Promise.race([this.#suspension.over, sleep(RETRY_MS)]);
    }
  }

  #endSuspension(): void {
    this.#suspension?.end();
    this.#suspension = null;
  }
}

function notBackYet(): PeerError {
  return { code: 'NOT_READY', message: t.errors.notBackYet, fatal: false };
}
