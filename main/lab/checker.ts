/**
 * Black-box checker of the protocol's guarantees. It reads the `final`, `accepted`, `provisional` and `status` events
 * of every process that ever ran in a group, across kills and restarts, and applies the same rules as the simulator's
 * checkers. It checks incrementally, so a violation is found when it happens. Both the process tests and the lab's
 * verdict use it.
 */

/** The fields of a `final` event. */
export interface ObservedFinal {
  readonly seq: number;
  readonly epoch: readonly [number, number];
  readonly kind: 'message' | 'voters' | 'leader';
  readonly message: string;
  readonly author: string;
  readonly text: string | null;
  readonly sentAt: number;
  readonly hash: string;
  /** Set on a membership record. */
  readonly belonging?: string;
  /** Set on a control record that announces which features the author's app supports. */
  readonly features?: number;
  /** The message that this record deletes. */
  readonly deletes?: string;
  /** The list in which the author picked an option. */
  readonly picks?: { readonly message: string };
}

/** The `ref` of a pick, which has no text by which the checker could identify it. */
export const PICK_REF = 'a pick';

/** A process's other events, as far as the checker reads them. */
export type ObservedEvent =
  | { readonly event: 'ready'; readonly id: number; readonly key: string; readonly commit: number }
  | { readonly event: 'accepted'; readonly ref: unknown; readonly message: string }
  | { readonly event: 'status'; readonly commit: number; readonly hash: string }
  | {
      readonly event: 'error';
      readonly code: string;
      readonly message: string;
      readonly ref?: unknown;
    }
  | {
      readonly event:
        | 'final'
        | 'provisional'
        | 'progress'
        | 'history'
        | 'findings'
        | 'file'
        | 'saved'
        | 'result'
        | 'invite'
        | 'code'
        | 'group-code'
        | 'gone-on';
    };

/** A process and all its output so far. */
export interface ObservedProcess {
  readonly pid: number | undefined;
  /** Null while the process runs. */
  readonly exit: object | null;
  readonly events: readonly ObservedEvent[];
  readonly final: readonly ObservedFinal[];
  /** Output lines that were not JSON. */
  readonly garbage: readonly string[];
}

/** One message that was written to the input of a peer. */
interface Sent {
  readonly peer: number;
  readonly text: string;
  /** Position in this peer's send order. */
  readonly index: number;
  /** The message id, once the peer has emitted `accepted`. */
  message: string | null;
  isFinal: boolean;
}

/** One process's output, and how much of it has been checked. */
interface ProcessCursor {
  readonly id: number;
  readonly peer: ObservedProcess;
  finals: number;
  events: number;
  garbage: number;
  /** Sequence number of the next expected `final` event; null before `ready`. */
  nextSeq: number | null;
  readonly reported: Set<string>;
  /** Commit index and hash of each status that has not been compared with the history yet. */
  readonly claims: Map<number, string>;
}

type ReportFault = (what: string) => void;

export interface CheckerCounts {
  readonly sent: number;
  readonly accepted: number;
  readonly final: number;
  /** Accepted and not final. */
  readonly open: number;
  /** Messages that became final more than once. */
  readonly doubled: number;
}

/** Builds the group's single history and checks every process against it. */
export class HistoryChecker {
  /** Keyed by text; the same text may be sent more than once. */
  readonly #sent = new Map<string, Sent[]>();
  readonly #sentBy = new Map<number, number>();
  /** The peer of each key, and the ids that each key has run with: a joining peer may change its id. */
  readonly #peers = new Map<string, number>();
  readonly #ids = new Set<string>();
  readonly #canonical = new Map<number, ObservedFinal>();
  /** Entries after a gap in the history: the peer that knew the missing entries died before reporting them. */
  readonly #afterGap = new Map<number, ObservedFinal>();
  readonly #seqs = new Map<string, number>();
  readonly #refused = new Set<string>();
  /**
   * Texts of the messages whose deletion was requested, by id. Some processes have reported the text; others never
   * will.
   */
  readonly #deleted = new Map<string, string>();
  /** Accepted and not final, by id. */
  readonly #open = new Map<string, Sent>();
  readonly #lastFinal = new Map<number, number>();
  readonly #begunEpochs = new Set<string>();
  readonly #cursors = new Map<ObservedProcess, ProcessCursor>();
  #accepted = 0;
  #final = 0;
  #doubled = 0;

  /** Registers a message that is about to be sent to a peer, with its text as `ref`. */
  sent(peer: number, text: string): void {
    const index = (this.#sentBy.get(peer) ?? 0) + 1;
    this.#sentBy.set(peer, index);
    const same = this.#sent.get(text) ?? [];
    this.#sent.set(text, [...same, { peer, text, index, message: null, isFinal: false }]);
  }

  /** Registers that a peer is about to delete one of its messages. Returns the `ref` for that command. */
  deletes(
    peer: number,
    { message, text }: { readonly message: string; readonly text: string },
  ): string {
    this.#deleted.set(message, text);
    const ref = deletionRefOf(message);
    this.sent(peer, ref);
    return ref;
  }

  /** True if a peer was asked to delete this message. */
  isDeletionRequested(message: string): boolean {
    return this.#deleted.has(message);
  }

  /** Starts observing another process of the peer `id`. */
  follow(id: number, peer: ObservedProcess): void {
    if (this.#cursors.has(peer)) return;
    this.#cursors.set(peer, {
      id,
      peer,
      finals: 0,
      events: 0,
      garbage: 0,
      nextSeq: null,
      reported: new Set(),
      claims: new Map(),
    });
  }

  counts(): CheckerCounts {
    return {
      sent: [...this.#sentBy.values()].reduce((sum, count) => sum + count, 0),
      accepted: this.#accepted,
      final: this.#final,
      open: this.#open.size,
      doubled: this.#doubled,
    };
  }

  /** Texts of accepted messages that are not final. */
  open(): readonly string[] {
    return [...this.#open.values()].map(({ text }) => text);
  }

  /**
   * Checks the messages that a restarted process finds on disk. Durability requires every message it had accepted to be
   * among them, or final.
   */
  checkRecovered(peer: number, held: ReadonlySet<string>): readonly string[] {
    return [...this.#open]
      .filter(([message, sent]) => sent.peer === peer && !held.has(message))
      .map(([, { text }]) => `peer ${peer} has lost “${text.slice(0, 60)}”, which was accepted`);
  }

  /** Sequence number of the last entry reported as final. */
  get end(): number {
    // The history has no gaps, and starts at 1.
    return this.#canonical.size;
  }

  /** Checks all output since the last call and returns the violations. */
  check(): readonly string[] {
    const faults: string[] = [];
    // Other peers may report a message before its author's own events are checked.
    for (const { id, peer } of this.#cursors.values()) {
      const ready = peer.events.find((event) => event.event === 'ready');
      if (ready === undefined) continue;
      if (!this.#peers.has(ready.key)) this.#peers.set(ready.key, id);
      this.#ids.add(`${ready.id} ${ready.key}`);
    }
    for (const cursor of this.#cursors.values()) {
      const fault = (what: string): void => {
        faults.push(`peer ${cursor.id} (process ${cursor.peer.pid}): ${what}`);
      };
      this.#checkOutput(cursor, fault);
      // Forget a process that has exited and is fully checked.
      if (cursor.peer.exit !== null) this.#cursors.delete(cursor.peer);
    }
    return faults;
  }

  #checkOutput(cursor: ProcessCursor, fault: ReportFault): void {
    const { peer } = cursor;
    for (; cursor.events < peer.events.length; cursor.events++) {
      const event = peer.events[cursor.events];
      if (event !== undefined) this.#onEvent(cursor, event, fault);
    }
    for (; cursor.finals < peer.final.length; cursor.finals++) {
      const entry = peer.final[cursor.finals];
      if (entry !== undefined) this.#onFinal(cursor, entry, fault);
    }
    for (; cursor.garbage < peer.garbage.length; cursor.garbage++) {
      fault(`printed invalid JSON: ${peer.garbage[cursor.garbage]}`);
    }
    for (const [seq, hash] of cursor.claims) {
      const entry = this.#canonical.get(seq);
      if (entry === undefined) continue;
      cursor.claims.delete(seq);
      if (entry.hash !== hash) fault(`has another hash at seq ${seq}`);
    }
  }

  #onEvent(cursor: ProcessCursor, event: ObservedEvent, fault: ReportFault): void {
    switch (event.event) {
      case 'ready':
        cursor.nextSeq = event.commit + 1;
        break;
      case 'accepted':
        this.#onAccepted(cursor.id, event, fault);
        break;
      case 'status':
        if (event.commit > 0) cursor.claims.set(event.commit, event.hash);
        break;
      case 'error':
        if (event.code === 'DIVERGED') fault(`error ${event.code}: ${event.message}`);
        if (typeof event.ref === 'string') this.#onRefused(event.ref, fault);
        break;
      default:
        break;
    }
  }

  /** G4 (validity, see shared/protocol/README.md), first half: a message that was accepted has to become final. */
  #onAccepted(
    id: number,
    event: Extract<ObservedEvent, { event: 'accepted' }>,
    fault: ReportFault,
  ): void {
    const same = this.#sent.get(String(event.ref)) ?? [];
    const own = same.filter(({ peer }) => peer === id);
    const sent = own.find(({ message }) => message === null);
    if (sent === undefined) {
      const how = own.length === 0 ? ', which it was never given' : ' twice';
      fault(`accepted ${String(event.ref)}${how}`);
      return;
    }
    sent.message = event.message;
    this.#accepted += 1;
    if (!this.#seqs.has(event.message)) this.#open.set(event.message, sent);
  }

  /** A message that was rejected must never appear. */
  #onRefused(text: string, fault: ReportFault): void {
    this.#refused.add(text);
    const isFinal = this.#sent.get(text)?.some((sent) => sent.isFinal) === true;
    if (isFinal) fault(`refused “${text.slice(0, 60)}”, which is final`);
  }

  /** Checks G2 (total order without gaps) within one process, then G1 (agreement) or the rules for a new final entry. */
  #onFinal(cursor: ProcessCursor, entry: ObservedFinal, fault: ReportFault): void {
    if (cursor.nextSeq === null) fault(`told seq ${entry.seq} before it was ready`);
    else if (entry.seq !== cursor.nextSeq)
      fault(`told seq ${entry.seq} where ${cursor.nextSeq} was due`);
    cursor.nextSeq = entry.seq + 1;
    if (cursor.reported.has(entry.message)) fault(`told message ${entry.message} twice`);
    cursor.reported.add(entry.message);
    const known = this.#canonical.get(entry.seq) ?? this.#afterGap.get(entry.seq);
    if (known === undefined) {
      this.#addEntry(entry, fault);
    } else if (!this.#isSame(known, entry)) {
      fault(`told another entry ${entry.seq}: ${describe(entry)}, not ${describe(known)}`);
    }
  }

  /** A new entry either extends the history, along with any buffered successors, or is buffered. */
  #addEntry(entry: ObservedFinal, fault: ReportFault): void {
    this.#afterGap.set(entry.seq, entry);
    for (;;) {
      const next = this.#afterGap.get(this.end + 1);
      if (next === undefined) return;
      this.#afterGap.delete(next.seq);
      this.#extend(next, fault);
    }
  }

  /** The range of entries that no process has reported although later ones were; null if there is no gap. */
  get gap(): { readonly from: number; readonly to: number } | null {
    if (this.#afterGap.size === 0) return null;
    return { from: this.end + 1, to: Math.min(...this.#afterGap.keys()) - 1 };
  }

  /** Fills a gap with entries read from a peer's disk. */
  learn(entries: readonly ObservedFinal[]): readonly string[] {
    const faults: string[] = [];
    for (const entry of entries) {
      if (entry.seq > this.end) this.#addEntry(entry, (what) => faults.push(what));
    }
    return faults;
  }

  /** Whether the entry matches the history at its sequence number. */
  isKnown(entry: ObservedFinal): boolean {
    const known = this.#canonical.get(entry.seq);
    return known !== undefined && this.#isSame(known, entry);
  }

  /** True if this entry still has its text although its deletion is final. */
  hasDeletedText({ message, text }: ObservedFinal): boolean {
    const deletions = this.#sent.get(deletionRefOf(message)) ?? [];
    return text !== null && deletions.some(({ isFinal }) => isFinal);
  }

  #isSame(a: ObservedFinal, b: ObservedFinal): boolean {
    return isSameExceptText(a, b) && (a.text === b.text || this.isDeletionRequested(a.message));
  }

  /** Checks G3 (integrity), G5 (author order) and G6 (one leader per epoch) for an entry that no peer has reported before. */
  #extend(entry: ObservedFinal, fault: ReportFault): void {
    const before = this.#canonical.get(entry.seq - 1);
    if (before !== undefined && compareEpochs(entry.epoch, before.epoch) < 0) {
      fault(`the epoch decreases at seq ${entry.seq}`);
    }
    const seq = this.#seqs.get(entry.message);
    if (seq !== undefined) fault(`${entry.message} is final at ${seq} and at ${entry.seq}`);
    if (entry.kind === 'leader') {
      const epoch = entry.epoch.join('.');
      if (this.#begunEpochs.has(epoch)) fault(`epoch ${epoch} began twice`);
      const isLeader = this.#ids.has(`${entry.epoch[1]} ${entry.author}`);
      if (!isLeader) fault(`epoch ${epoch} began by ${this.#peers.get(entry.author)}`);
      this.#begunEpochs.add(epoch);
    }
    // Peers write membership and feature records on their own, so these match no registered send.
    const { belonging, features, kind } = entry;
    if (kind === 'message' && belonging === undefined && features === undefined)
      this.#onFinalMessage(entry, fault);
    this.#canonical.set(entry.seq, entry);
    this.#seqs.set(entry.message, entry.seq);
    this.#open.delete(entry.message);
  }

  #onFinalMessage(entry: ObservedFinal, fault: ReportFault): void {
    const { deletes, message } = entry;
    const standInText = deletes === undefined ? this.#deleted.get(message) : deletionRefOf(deletes);
    const text = entry.picks === undefined ? (entry.text ?? standInText ?? '') : PICK_REF;
    const author = this.#peers.get(entry.author);
    const same = (this.#sent.get(text) ?? []).filter(({ peer }) => peer === author);
    if (same.length === 0) {
      fault(`told “${text.slice(0, 60)}” of peer ${author}, which nobody sent`);
      return;
    }
    const sent = this.#matchSent(entry, same);
    if (sent === undefined) {
      this.#doubled += 1;
      fault(`“${text.slice(0, 60)}” is final twice`);
      return;
    }
    if (sent.message !== null && sent.message !== entry.message) {
      fault(`“${text.slice(0, 60)}” is final under another id`);
    }
    if (this.#refused.has(text)) fault(`“${text.slice(0, 60)}” is final after it was refused`);
    sent.isFinal = true;
    this.#final += 1;
    if (sent.index < (this.#lastFinal.get(sent.peer) ?? 0)) {
      fault(`“${text.slice(0, 60)}” is final after a later message of peer ${sent.peer}`);
    }
    this.#lastFinal.set(sent.peer, sent.index);
  }

  /** Among messages with the same text: the one with this id, or else one whose id is not known yet. */
  #matchSent(entry: ObservedFinal, same: readonly Sent[]): Sent | undefined {
    const open = same.filter(({ isFinal }) => !isFinal);
    const last = this.#lastFinal.get(same[0]?.peer ?? 0) ?? 0;
    return (
      open.find(({ message }) => message === entry.message) ??
      open.find(({ message, index }) => message === null && index > last) ??
      open[0]
    );
  }
}

/** The key that stands in for the text of a deletion. */
function deletionRefOf(message: string): string {
  return `delete ${message}`;
}

function isSameExceptText(a: ObservedFinal, b: ObservedFinal): boolean {
  return (
    a.seq === b.seq &&
    a.hash === b.hash &&
    a.message === b.message &&
    a.kind === b.kind &&
    a.author === b.author &&
    a.sentAt === b.sentAt &&
    compareEpochs(a.epoch, b.epoch) === 0
  );
}

function compareEpochs(a: ObservedFinal['epoch'], b: ObservedFinal['epoch']): number {
  return a[0] - b[0] || a[1] - b[1];
}

function describe(entry: ObservedFinal): string {
  return `${entry.kind} ${entry.message} by ${entry.author} (${entry.hash.slice(0, 8)})`;
}
