/**
 * The node across a sleep of the computer: it leaves the group before, and is opened again after. For the
 * group it is one node all the time, so the window stays as it is. Whoever asks something of it waits until
 * it is back. It must never leave a message without an answer, or open a folder that is still in use.
 */
import type { NodeError, NodeEvent, NodeStatus } from '../../../shared/model.ts';
import type { Presence } from '../../../shared/protocol/presence.ts';
import { ok, type Result } from '../../../shared/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Leaving } from '../node/peer.ts';
import type { PeerTraceListener } from '../node/runtime/tracer.ts';
import { unconnected } from '../node/runtime/status.ts';
import { isEnding } from './window/form-errors.ts';
import type { Node, OpenNode, RestingNode } from './peer-handle.ts';

/** Pause between two tries to open the group again, milliseconds. */
const retryMs = 1_000;
/** After this many tries the window says what is in the way. A network is often up earlier. */
const quietTries = 10;

/** Opens the nodes of all groups, and lets all of them rest while the computer sleeps. */
export class SuspendablePeer {
  readonly #open: OpenNode<Node>;
  /** The nodes that are not closed. */
  readonly #nodes = new Set<Resting>();

  constructor(open: OpenNode<Node>) {
    this.#open = open;
  }

  /** Opens a node that can rest. */
  readonly openNode: OpenNode<RestingNode> = async (options, onEvent) => {
    let node: Resting | null = null;
    const tell = (event: NodeEvent): void => {
      if (node === null || !node.hides(event)) onEvent(event);
    };
    const opened = await this.#open(options, tell);
    if (!opened.ok) return opened;
    // Port 0 stands for the folder's port, or a free one where another program has taken that. The name may have
    // changed since.
    const reopen = () => this.#open({ ...options, name: null, port: 0 }, tell);
    const resting = new Resting(opened.value, {
      reopen,
      tell: onEvent,
      closed: () => this.#nodes.delete(resting),
    });
    node = resting;
    this.#nodes.add(resting);
    return ok(resting);
  };

  /** The computer is about to sleep. Resolves when all nodes have left their groups. */
  async rest(): Promise<void> {
    await Promise.all([...this.#nodes].map((node) => node.rest()));
  }

  /** The computer is awake. Resolves when all nodes are back; does nothing for one that was not away. */
  async wake(): Promise<void> {
    await Promise.all([...this.#nodes].map((node) => node.wake()));
  }
}

/** An absence lasts from the goodbye until the node is back, or closed for good. */
interface Absence {
  readonly over: Promise<void>;
  readonly end: () => void;
}

/** What a resting node needs. */
interface Surroundings {
  readonly reopen: () => Promise<Result<Node, NodeError>>;
  /** Tells the group. */
  readonly tell: (event: NodeEvent) => void;
  /** It is closed for good. */
  readonly closed: () => void;
}

class Resting implements RestingNode {
  #node: Node;
  readonly #around: Surroundings;
  #absence: Absence | null = null;
  /** The computer sleeps, or is about to. */
  #asleep = false;
  #closed = false;
  #witness: PeerTraceListener | null = null;
  /** Leaving and opening take turns, however fast somebody closes and opens the lid. */
  #turn: Promise<void> = Promise.resolve();

  constructor(node: Node, around: Surroundings) {
    this.#node = node;
    this.#around = around;
  }

  get last(): Node {
    return this.#node;
  }

  /** The group stays open: it hears neither the end of the node that leaves nor the start of the next. */
  hides({ kind }: NodeEvent): boolean {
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

  /** While the computer sleeps nobody is linked, and afterwards this would not be true any more. */
  sendPresence(presence: Presence): void {
    this.#node.sendPresence(presence);
  }

  /** A node that is closed for good refuses what it is asked, and a text goes back to the composer. */
  async present(): Promise<Node> {
    while (this.#absence !== null) await this.#absence.over;
    return this.#node;
  }

  status(): NodeStatus {
    const status = this.#node.status();
    return this.#absence === null ? status : unconnected(status);
  }

  watch(witness: PeerTraceListener | null): void {
    this.#witness = witness;
    this.#node.watch(witness);
  }

  async leave(how?: Leaving): Promise<void> {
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
    // A peer that knows no group yet, or that has stopped, is needed by nobody: it stays as it is.
    const { commit, diverged } = this.#node.status();
    if (commit === 0 || diverged) return;
    if (!this.#asleep || this.#closed || this.#absence !== null) return;
    let end = (): void => undefined;
    const over = new Promise<void>((resolve) => {
      end = resolve;
    });
    this.#absence = { over, end };
    await this.#node.leave();
  }

  /** Right after a sleep the network may be missing, and with it the address to listen on: so it tries again. */
  async #comeBack(): Promise<void> {
    for (let tries = 1; this.#absence !== null && !this.#asleep; tries += 1) {
      const opened = await this.#around.reopen();
      if (opened.ok) {
        this.#node = opened.value;
        if (this.#witness !== null) this.#node.watch(this.#witness);
        this.#endAbsence();
        return;
      }
      if (isEnding(opened.error)) {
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

function notBackYet(): NodeError {
  return { code: 'NOT_READY', message: t.errors.notBackYet, fatal: false };
}
