/**
 * Suspends peers while the computer sleeps: each leaves its group before the sleep and is reopened after it. The group
 * keeps one stable handle, so the window does not change, and calls wait for the resume. Invariants: every send gets an
 * answer, and a data folder is never opened while it is still in use.
 */
import type { PeerError, PeerEvent, PeerStatus } from '../../../shared/model.ts';
import type { Presence } from '../../../shared/protocol/presence.ts';
import { ok, type Result } from '../../../shared/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { LeaveMode } from '../assembly/peer.ts';
import type { PeerTraceListener } from '../node/runtime/tracer.ts';
import { disconnectedStatus } from '../node/runtime/status.ts';
import { endsGroup } from './window/form-errors.ts';
import type { GroupPeer, PeerOpener, PeerHandle } from './peer-handle.ts';

/** Delay between attempts to reopen a peer, milliseconds. */
const retryMs = 1_000;
/** Failed attempts before the user sees a warning. The network is usually up sooner. */
const quietTries = 10;

/** Opens the peers of all groups, and suspends and resumes them together. */
export class SuspendablePeers {
  readonly #open: PeerOpener<GroupPeer>;
  /** The handles that are not closed. */
  readonly #nodes = new Set<Resting>();

  constructor(open: PeerOpener<GroupPeer>) {
    this.#open = open;
  }

  /** Opens a peer behind a suspendable handle. */
  readonly openNode: PeerOpener<PeerHandle> = async (options, onEvent) => {
    let node: Resting | null = null;
    const tell = (event: PeerEvent): void => {
      if (node === null || !node.hides(event)) onEvent(event);
    };
    const opened = await this.#open(options, tell);
    if (!opened.ok) return opened;
    // A fork happens once, and the name may have changed since. Port 0 means the stored port, or a free one if that is in use.
    const { goOn: _, ...lasting } = options;
    const reopen = () => this.#open({ ...lasting, name: null, port: 0 }, tell);
    const resting = new Resting(opened.value, {
      reopen,
      tell: onEvent,
      closed: () => this.#nodes.delete(resting),
    });
    node = resting;
    this.#nodes.add(resting);
    return ok(resting);
  };

  /** Call before the computer sleeps. Resolves when all peers have left their groups. */
  async rest(): Promise<void> {
    await Promise.all([...this.#nodes].map((node) => node.rest()));
  }

  /** Call after the computer wakes. Resolves when all suspended peers are running again. */
  async wake(): Promise<void> {
    await Promise.all([...this.#nodes].map((node) => node.wake()));
  }
}

/** A suspension: lasts from leaving until the peer is reopened or closed permanently. */
interface Absence {
  readonly over: Promise<void>;
  readonly end: () => void;
}

interface Surroundings {
  readonly reopen: () => Promise<Result<GroupPeer, PeerError>>;
  /** Emits an event to the group. */
  readonly tell: (event: PeerEvent) => void;
  /** Called when the handle is closed permanently. */
  readonly closed: () => void;
}

class Resting implements PeerHandle {
  #node: GroupPeer;
  readonly #around: Surroundings;
  #absence: Absence | null = null;
  /** The computer sleeps, or is about to. */
  #asleep = false;
  #closed = false;
  #witness: PeerTraceListener | null = null;
  /** Serialises suspending and resuming, however fast the lid is closed and opened. */
  #turn: Promise<void> = Promise.resolve();

  constructor(node: GroupPeer, around: Surroundings) {
    this.#node = node;
    this.#around = around;
  }

  get last(): GroupPeer {
    return this.#node;
  }

  /** The group stays open, so the old instance's `closed` and the new one's `ready` are suppressed. */
  hides({ kind }: PeerEvent): boolean {
    return this.#absence !== null && (kind === 'closed' || kind === 'ready');
  }

  rest(): Promise<void> {
    this.#asleep = true;
    this.#turn = this.#turn.then(() => this.#goAway());
    return this.#turn;
  }

  wake(): Promise<void> {
    this.#asleep = false;
    this.#turn = this.#turn.then(() => this.#comeBack());
    return this.#turn;
  }

  /** Not queued while suspended: there are no connections, and presence would be stale after the resume. */
  sendPresence(presence: Presence): void {
    this.#node.sendPresence(presence);
  }

  /**
   * After a permanent close this returns the closed peer, which rejects commands, so a text returns to the composer.
   */
  async whenRunning(): Promise<GroupPeer> {
    while (this.#absence !== null) await this.#absence.over;
    return this.#node;
  }

  status(): PeerStatus {
    const status = this.#node.status();
    return this.#absence === null ? status : disconnectedStatus(status);
  }

  watch(witness: PeerTraceListener | null): void {
    this.#witness = witness;
    this.#node.watch(witness);
  }

  async leave(how?: LeaveMode): Promise<void> {
    await this.#endTurns();
    await this.#node.leave(how);
  }

  async close(): Promise<void> {
    await this.#endTurns();
    await this.#node.close();
  }

  async #endTurns(): Promise<void> {
    this.#closed = true;
    this.#around.closed();
    this.#endAbsence();
    await this.#turn;
  }

  async #goAway(): Promise<void> {
    // No member depends on a peer that has not joined yet or has diverged, so it is not suspended.
    const { commit, diverged } = this.#node.status();
    // Leaving posts the waiting mail; a peer that stays has to be asked.
    if (commit === 0 || diverged) return this.#node.mailbox.flush();
    if (!this.#asleep || this.#closed || this.#absence !== null) return;
    let end = (): void => undefined;
    const over = new Promise<void>((resolve) => {
      end = resolve;
    });
    this.#absence = { over, end };
    await this.#node.leave();
  }

  /** Retries, because right after waking the network, and with it the listen address, may be missing. */
  async #comeBack(): Promise<void> {
    for (let tries = 1; this.#absence !== null && !this.#asleep; tries += 1) {
      const opened = await this.#around.reopen();
      if (opened.ok) {
        this.#node = opened.value;
        if (this.#witness !== null) this.#node.watch(this.#witness);
        this.#endAbsence();
        return;
      }
      if (endsGroup(opened.error)) {
        this.#around.tell({ kind: 'error', error: opened.error });
        return;
      }
      if (tries === quietTries) this.#around.tell({ kind: 'error', error: notBackYet() });
      await Promise.race([this.#absence.over, pause(retryMs)]);
    }
  }

  #endAbsence(): void {
    this.#absence?.end();
    this.#absence = null;
  }
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

function notBackYet(): PeerError {
  return { code: 'NOT_READY', message: t.errors.notBackYet, fatal: false };
}
