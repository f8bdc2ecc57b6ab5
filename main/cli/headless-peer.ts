/**
 * The lifecycle of the headless peer, from options to exit code: opens the peer, feeds it standard input with
 * backpressure, and shuts it down on a command, a signal, the end of input or a fatal error. The JSON and terminal
 * interfaces interpret lines and show events.
 */
import type { MessageId, PeerError, Seq } from '../../shared/model.ts';
import type { PeerEvent } from '../peer/peer-event.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import type { Logger } from '../util/logger.ts';
import { forkDecisionOf } from '../peer/data-folder/fork.ts';
import { type StopMode, openPeer, type Peer, type PeerOptions } from '../peer/assembly/peer.ts';
import { adjustHeapForDownload } from './heap-limits.ts';
import type { LineInput } from './input.ts';
import type { CommandLine } from './options.ts';
import type { BufferedStdout } from './output.ts';
import type { HeadlessInterface } from './user-interface.ts';
import type { ForkRequest } from '../peer/peer-options.ts';

/** At the end of input, how long to wait without progress for this peer's messages to become final and be shown. */
const OWN_FINAL_MS = 10_000;
/**
 * At shutdown, the output's reader may be idle for what is left of `LEAVE_MS`, but at least for `FLUSH_MS_MIN`. Then the
 * process exits without writing the rest.
 */
const LEAVE_MS = 2_900;
const FLUSH_MS_MIN = 200;
/** How long the output's reader may stall on a streamed `history` event before the peer leaves anyway. */
const HISTORY_STALL_MS = 400;
/** Number of unpersisted sends at which input is paused. */
const UNSTORED_MAX = 8_192;
/** Entries per disk read when a slow reader catches up. */
const REFILL_ENTRIES = 500;

/** Exit codes for an invalid option and for any other fatal error. */
export const EXIT_BAD_OPTION = 2;
const EXIT_FATAL = 1;

export interface HeadlessPeerOptions {
  readonly options: CommandLine;
  readonly output: BufferedStdout;
  /** Null: read no input, and run until stopped. */
  readonly input: LineInput | null;
  readonly logger: Logger;
  /** The host's optional services, passed on to the peer. */
  readonly services?: Pick<PeerOptions, 'mailbox' | 'nearby' | 'pages' | 'webRtc'>;
  /** Called each time the peer has opened. */
  readonly opened?: (peer: Peer) => void;
}

/** One run of the headless peer; `run` resolves with the exit code. */
export class HeadlessPeer {
  readonly #options: CommandLine;
  readonly #output: BufferedStdout;
  readonly #input: LineInput | null;
  readonly #logger: Logger;
  readonly #services: HeadlessPeerOptions['services'];
  readonly #opened: HeadlessPeerOptions['opened'];
  #interface: HeadlessInterface | null = null;
  #peer: Peer | null = null;
  #exitCode = 0;
  #ending = false;
  /** The fork to apply once the peer has closed. */
  #pendingFork: ForkRequest | null = null;
  /** The data folder was an old copy: the peer closes and reopens with a new id. */
  #hasNewId = false;
  /** Set when the group has forked without this peer: the fork's roots, from which its group id is derived. */
  #announcedFork: Uint8Array | null = null;
  #endingSince: number | null = null;
  #finish: (code: number) => void = () => {};
  readonly #finished: Promise<number>;
  /** This peer's messages that are persisted but not final. */
  readonly #ownPending = new Set<MessageId>();
  /** Called whenever a message is persisted, becomes final or is shown. */
  #onProgress: (() => void) | null = null;
  /** Sequence numbers of the last entry shown and of the last final entry. */
  #shown: Seq = 0;
  #final: Seq = 0;
  #refilling = false;
  #inputPaused = false;
  #waitsForOutput = false;

  constructor({ options, output, input, logger, services, opened }: HeadlessPeerOptions) {
    this.#options = options;
    this.#output = output;
    this.#input = input;
    this.#logger = logger;
    this.#services = services;
    this.#opened = opened;
    this.#finished = new Promise((resolve) => {
      this.#finish = resolve;
    });
  }

  /** Null until the peer is open. */
  peer(): Peer | null {
    return this.#peer;
  }

  /** Opens the peer and resolves with the exit code once it has closed. */
  async run(shown: HeadlessInterface): Promise<number> {
    this.#interface = shown;
    const error = await this.#open();
    if (error !== null) return this.#flushOutput(exitCodeOf(error));
    if (this.#ending) void this.#peer?.stop();
    else if (this.#input !== null) this.#readInput(this.#input);
    return this.#flushOutput(await this.#finished);
  }

  /** Opens the peer, forking its group first if requested. Returns the error if that fails. */
  async #open(fork?: ForkRequest): Promise<PeerError | null> {
    const { facts, pages: _address, ...options } = this.#options;
    // After a fork, keep the stored name: the user may have changed it since the start.
    const how = { ...options, ...(fork && { fork, name: null }) };
    const opened = await openPeer({ ...how, ...this.#services, logger: this.#logger }, (event) =>
      this.#onEvent(event),
    );
    if (!opened.ok) {
      this.#interface?.showError(opened.error);
      return opened.error;
    }
    this.#peer = opened.value;
    this.#opened?.(this.#peer);
    if (facts) this.#peer.setTraceListener((events) => this.#interface?.showFacts?.(events));
    return null;
  }

  /**
   * Forks the group without its lost members or, with `follow`, joins a fork that another member made. False if there is
   * no such fork.
   */
  fork(how: ForkRequest['kind']): boolean {
    if (this.#ending || this.#pendingFork !== null || this.#peer === null) return true;
    this.#pendingFork = forkDecisionOf(how, this.#announcedFork);
    // Leave rather than close, so that submitted messages are persisted first.
    if (this.#pendingFork !== null) void this.#peer.stop();
    return this.#pendingFork !== null;
  }

  async #reopen(): Promise<void> {
    const fork = this.#pendingFork ?? undefined;
    this.#pendingFork = null;
    this.#announcedFork = null;
    this.#hasNewId = false;
    const error = await this.#open(fork);
    if (error !== null) this.#finish(exitCodeOf(error));
    else if (this.#ending) void this.#peer?.stop();
  }

  /** The output has failed: its reader closed, or its disk is full. */
  outputGone(readerGone: boolean): void {
    if (!readerGone && this.#exitCode === 0) this.#exitCode = EXIT_FATAL;
    this.quit();
  }

  /** Stops the peer and exits; `depart` also leaves the group. */
  quit(mode?: StopMode): void {
    if (this.#ending) return;
    this.#ending = true;
    this.#endingSince = performance.now();
    void this.#stop(mode);
  }

  /** Finishes long answers before the log closes, as long as the reader keeps reading. */
  async #stop(mode?: StopMode): Promise<void> {
    await this.#output.longLinesWritten(HISTORY_STALL_MS);
    await this.#peer?.stop(mode);
  }

  /** Stops without notifying other peers, like a crash. Resolves once the process can exit. */
  async abandon(): Promise<void> {
    await this.#peer?.abandon();
  }

  /** Flushes the remaining output while the reader makes progress, within the shutdown timeout. */
  async #flushOutput(code: number): Promise<number> {
    // An interface may hold lines back until the end of a turn.
    await new Promise((resolve) => process.nextTick(resolve));
    const used = this.#endingSince === null ? 0 : performance.now() - this.#endingSince;
    await this.#output.flushed(Math.max(FLUSH_MS_MIN, LEAVE_MS - used));
    return code;
  }

  #onEvent(event: PeerEvent): void {
    switch (event.kind) {
      case 'closed':
        this.#interface?.flush?.();
        if (!this.#ending && (this.#pendingFork !== null || this.#hasNewId)) void this.#reopen();
        else this.#finish(this.#exitCode);
        return;
      case 'final':
        this.#onFinal(event.entries);
        return;
      case 'file-holders':
        return;
      case 'fork-announced':
        this.#announcedFork = event.roots;
        if (event.followsAutomatically) this.fork('follow');
        break;
      case 'ready':
        this.#shown = event.commit;
        break;
      case 'accepted':
        this.#ownPending.add(event.message.id);
        this.#maybeResumeInput();
        this.#onProgress?.();
        break;
      case 'error':
        if (event.error.fatal) this.#exitCode = exitCodeOf(event.error);
        if (event.error.code === 'ROLLED_BACK') this.#hasNewId = true;
        break;
      case 'pending':
      case 'mail-deliveries':
      case 'status':
      case 'progress':
        break;
      case 'file':
        adjustHeapForDownload(event);
        break;
    }
    this.#interface?.show(event);
  }

  #onFinal(entries: readonly Entry[]): void {
    this.#final = entries.at(-1)?.seq ?? this.#final;
    // If the output's reader is slow, the entries are read again from disk later, which bounds memory. If such a read ended
    // early, these entries are not shown either, because the output would have a gap.
    const follows = entries[0]?.seq === this.#shown + 1;
    if (!follows || this.#refilling || this.#output.congested) void this.#refill();
    else this.#show(entries);
    if (this.#ownPending.size > 0) for (const { id } of entries) this.#ownPending.delete(id);
    this.#onProgress?.();
  }

  #show(entries: readonly Entry[]): void {
    this.#interface?.showFinal(entries);
    this.#shown = entries.at(-1)?.seq ?? this.#shown;
  }

  async #refill(): Promise<void> {
    if (this.#refilling) return;
    this.#refilling = true;
    while (this.#shown < this.#final && !this.#ending) {
      await this.#output.drained();
      const entries = (await this.#peer?.history.entries(this.#shown + 1, REFILL_ENTRIES)) ?? [];
      if (entries.length === 0) break;
      this.#show(entries);
      this.#onProgress?.();
    }
    this.#refilling = false;
  }

  /** Number of sends that are not persisted yet. */
  get #unstoredCount(): number {
    return this.#peer?.unstoredCount ?? 0;
  }

  #readInput(input: LineInput): void {
    input.start({
      line: (line) => {
        this.#interface?.handleLine(line);
        if (this.#inputPaused) return;
        const behind = this.#interface?.idle?.() ?? null;
        const isFree = !this.#output.overfull && this.#unstoredCount < UNSTORED_MAX;
        if (isFree && behind === null) return;
        this.#inputPaused = true;
        input.pause();
        if (behind === null) this.#maybeResumeInput();
        else void behind.then(() => this.#maybeResumeInput());
      },
      unreadable: (message) => {
        this.#interface?.showError({ code: 'BAD_COMMAND', message, fatal: false });
      },
      end: () => void this.#endOfInput(),
    });
  }

  #maybeResumeInput(): void {
    if (!this.#inputPaused || this.#unstoredCount > UNSTORED_MAX / 2) return;
    if (this.#output.overfull) {
      void this.#resumeWithRoom();
      return;
    }
    this.#inputPaused = false;
    this.#input?.resume();
  }

  async #resumeWithRoom(): Promise<void> {
    if (this.#waitsForOutput) return;
    this.#waitsForOutput = true;
    await this.#output.untilNotOverfull();
    this.#waitsForOutput = false;
    this.#maybeResumeInput();
  }

  /** Waits for this peer's messages, then leaves. The exit code is 1 if any was never persisted. */
  async #endOfInput(): Promise<void> {
    if (this.#ending) return;
    await this.#interface?.idle?.();
    await this.#ownShown();
    await this.#peer?.mailbox.finishUploads();
    if (this.#unstoredCount > 0 && this.#exitCode === 0) this.#exitCode = EXIT_FATAL;
    this.quit();
  }

  /** Resolves once all of this peer's messages are final and shown, or after `OWN_FINAL_MS` without progress. */
  async #ownShown(): Promise<void> {
    await new Promise<void>((resolve) => {
      let timer: NodeJS.Timeout | undefined;
      const check = (): void => {
        clearTimeout(timer);
        const stored = this.#unstoredCount === 0 && this.#ownPending.size === 0;
        if (stored && this.#shown >= this.#final) resolve();
        else timer = setTimeout(resolve, OWN_FINAL_MS);
      };
      this.#onProgress = check;
      check();
    });
    this.#onProgress = null;
  }
}

function exitCodeOf(error: PeerError): number {
  return error.code === 'BAD_OPTION' ? EXIT_BAD_OPTION : EXIT_FATAL;
}
