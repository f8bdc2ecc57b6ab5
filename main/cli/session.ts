/**
 * One run of the headless peer from its options to its exit code: opens the peer, feeds it standard
 * input, ends it by command, by signal, by the end of input or by a fatal error. It decides nothing
 * about messages; the two interfaces show and understand them.
 */
import type { MessageId, NodeError, NodeEvent, Seq } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import type { CommandLine } from './options.ts';
import type { Logger } from '../peer/logger.ts';
import { forkDecisionOf, type ForkRequest } from '../peer/node/membership/fork.ts';
import { type Leaving, openPeer, type Peer, type PeerOptions } from '../peer/node/peer.ts';
import type { Input } from './input.ts';
import { noteFile } from './heap-limits.ts';
import type { Output } from './output.ts';
import type { UserInterface } from './user-interface.ts';

/** How long the end of input waits while no own message becomes final and nothing is shown, milliseconds. */
const OWN_FINAL_MS = 10_000;
/**
 * How long a leave may last with everything, milliseconds, if the reader of the output takes nothing at
 * the end; and how long that reader may take nothing at least.
 */
const LEAVE_MS = 2_900;
const LAST_WORDS_MS_MIN = 200;
/** How long that reader may take nothing of a long answer before a leave begins, milliseconds. */
const ANSWERS_MS = 400;
/** Sends that are not stored yet, from which on input is not read any further. */
const UNACCEPTED_MAX = 8_192;
/** Entries that are fetched at once for a reader that was slow. */
const REFILL_ENTRIES = 500;

/** Exit codes: a wrong option, every other fatal error. */
const EXIT_BAD_OPTION = 2;
const EXIT_FATAL = 1;

/** What a run is made of. */
export interface SessionOptions {
  readonly options: CommandLine;
  readonly output: Output;
  /** Null: nothing is read, the peer runs until it is told to stop. */
  readonly input: Input | null;
  readonly log: Logger;
  /** Null: nobody is looked for in the same network. */
  readonly nearby?: PeerOptions['nearby'];
  /** Told once the peer is open. */
  readonly opened?: (peer: Peer) => void;
}

/** A run; `run` resolves with the exit code. */
export class Session {
  readonly #options: CommandLine;
  readonly #output: Output;
  readonly #input: Input | null;
  readonly #log: Logger;
  readonly #nearby: Exclude<PeerOptions['nearby'], undefined>;
  readonly #opened: SessionOptions['opened'];
  #interface: UserInterface | null = null;
  #peer: Peer | null = null;
  #exitCode = 0;
  #ending = false;
  /** How the group goes on, as soon as the peer is closed. */
  #goingOn: ForkRequest | null = null;
  /** The data were an old copy: the peer closes, and has another id when it is opened again. */
  #hasNewId = false;
  /** A group that has gone on without this peer. */
  #offered: Uint8Array | null = null;
  #endingSince: number | null = null;
  #finish: (code: number) => void = () => {};
  readonly #finished: Promise<number>;
  /** Own messages that are stored and not final. */
  readonly #ownOpen = new Set<MessageId>();
  /** Told whenever something was stored, became final or was shown. */
  #onProgress: (() => void) | null = null;
  /** Last final entry that was shown, and the last one there is. */
  #shown: Seq = 0;
  #final: Seq = 0;
  #refilling = false;
  #inputPaused = false;
  #waitsForOutput = false;

  constructor({ options, output, input, log, nearby = null, opened }: SessionOptions) {
    this.#options = options;
    this.#output = output;
    this.#input = input;
    this.#log = log;
    this.#nearby = nearby;
    this.#opened = opened;
    this.#finished = new Promise((resolve) => {
      this.#finish = resolve;
    });
  }

  /** The peer once it is open. */
  peer(): Peer | null {
    return this.#peer;
  }

  /** Opens the peer and stays until it has ended. */
  async run(shown: UserInterface): Promise<number> {
    this.#interface = shown;
    const error = await this.#open();
    if (error !== null) return this.#lastWords(exitCodeOf(error));
    if (this.#ending) void this.#peer?.leave();
    else if (this.#input !== null) this.#readInput(this.#input);
    return this.#lastWords(await this.#finished);
  }

  /** Opens the peer, which may first change its group; the error says why there is none. */
  async #open(goOn?: ForkRequest): Promise<NodeError | null> {
    const {
      logLevel: _level,
      json: _json,
      verify: _verify,
      quiet: _quiet,
      findsNearby: _finds,
      facts,
      ...options
    } = this.#options;
    const onFinal = (entries: readonly Entry[]): void => this.#onFinal(entries);
    // Meanwhile people may have taken another name than at the start.
    const how = { ...options, ...(goOn && { goOn, name: null }) };
    const opened = await openPeer(
      { ...how, nearby: this.#nearby, log: this.#log, onFinal },
      (event) => this.#onEvent(event),
    );
    if (!opened.ok) {
      this.#interface?.showError(opened.error);
      return opened.error;
    }
    this.#peer = opened.value;
    this.#opened?.(this.#peer);
    if (facts) this.#peer.watch((told) => this.#interface?.showFacts?.(told));
    return null;
  }

  /**
   * The group goes on without those who never come back; or, with `along`, this peer follows a group that has gone on
   * without it. False if there is none.
   */
  goOn(how: ForkRequest['kind']): boolean {
    if (this.#ending || this.#goingOn !== null || this.#peer === null) return true;
    this.#goingOn = forkDecisionOf(how, this.#offered);
    // Not a mere close: what was said is stored first.
    if (this.#goingOn !== null) void this.#peer.leave();
    return this.#goingOn !== null;
  }

  async #reopen(): Promise<void> {
    const goOn = this.#goingOn ?? undefined;
    this.#goingOn = null;
    this.#offered = null;
    this.#hasNewId = false;
    const error = await this.#open(goOn);
    if (error !== null) this.#finish(exitCodeOf(error));
    else if (this.#ending) void this.#peer?.leave();
  }

  /** Nothing can be shown any more: because the reader is gone, or its disk takes no more. */
  outputGone(readerGone: boolean): void {
    if (!readerGone && this.#exitCode === 0) this.#exitCode = EXIT_FATAL;
    this.quit();
  }

  /** Leaves the group, for now or for good, and ends. */
  quit(how?: Leaving): void {
    if (this.#ending) return;
    this.#ending = true;
    this.#endingSince = performance.now();
    void this.#leave(how);
  }

  /** What was asked for is read from the log before that closes, as long as the reader takes it. */
  async #leave(how?: Leaving): Promise<void> {
    await this.#output.longLinesWritten(ANSWERS_MS);
    await this.#peer?.leave(how);
  }

  /** Ends without another word, as a crash does; resolves once the process can be ended. */
  async abandon(): Promise<void> {
    await this.#peer?.abandon();
  }

  /** What the reader has not taken yet, as long as it takes something and a leave may last. */
  async #lastWords(code: number): Promise<number> {
    const used = this.#endingSince === null ? 0 : performance.now() - this.#endingSince;
    await this.#output.flushed(Math.max(LAST_WORDS_MS_MIN, LEAVE_MS - used));
    return code;
  }

  #onEvent(event: NodeEvent): void {
    switch (event.kind) {
      case 'closed':
        this.#interface?.flush?.();
        if (this.#ending) this.#finish(this.#exitCode);
        else if (this.#goingOn !== null || this.#hasNewId) void this.#reopen();
        else this.#finish(this.#exitCode);
        return;
      case 'gone-on':
        this.#offered = event.roots;
        if (event.isHere) this.goOn('along');
        break;
      case 'ready':
        this.#shown = event.commit;
        break;
      case 'accepted':
        this.#ownOpen.add(event.message.id);
        this.#maybeResumeInput();
        this.#onProgress?.();
        break;
      case 'error':
        if (event.error.fatal) this.#exitCode = exitCodeOf(event.error);
        if (event.error.code === 'ROLLED_BACK') this.#hasNewId = true;
        break;
      case 'provisional':
      case 'status':
      case 'progress':
        break;
      case 'file':
        noteFile(event);
        break;
    }
    this.#interface?.show(event);
  }

  #onFinal(entries: readonly Entry[]): void {
    this.#final = entries.at(-1)?.seq ?? this.#final;
    // A reader that cannot keep up gets the rest from the disk, later: memory stays bounded. After a
    // refill that ended early nothing more is shown, for there would be a gap.
    const follows = entries[0]?.seq === this.#shown + 1;
    if (!follows || this.#refilling || this.#output.congested) void this.#refill();
    else this.#show(entries);
    if (this.#ownOpen.size > 0) for (const { id } of entries) this.#ownOpen.delete(id);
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

  /** Messages that are not stored yet. */
  get #unaccepted(): number {
    return this.#peer?.unaccepted ?? 0;
  }

  #readInput(input: Input): void {
    input.start({
      line: (line) => {
        this.#interface?.takeLine(line);
        if (this.#inputPaused) return;
        const behind = this.#interface?.settled?.() ?? null;
        const isFree = !this.#output.overfull && this.#unaccepted < UNACCEPTED_MAX;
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
    if (!this.#inputPaused || this.#unaccepted > UNACCEPTED_MAX / 2) return;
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
    await this.#output.roomAgain();
    this.#waitsForOutput = false;
    this.#maybeResumeInput();
  }

  /** Own messages first, then a leave; what was never stored makes the exit code say so. */
  async #endOfInput(): Promise<void> {
    if (this.#ending) return;
    await this.#interface?.settled?.();
    await this.#ownShown();
    if (this.#unaccepted > 0 && this.#exitCode === 0) this.#exitCode = EXIT_FATAL;
    this.quit();
  }

  /** Resolves once every own message is final and shown, or nothing has moved for a while. */
  async #ownShown(): Promise<void> {
    await new Promise<void>((resolve) => {
      let timer: NodeJS.Timeout | undefined;
      const look = (): void => {
        clearTimeout(timer);
        const stored = this.#unaccepted === 0 && this.#ownOpen.size === 0;
        if (stored && this.#shown >= this.#final) resolve();
        else timer = setTimeout(resolve, OWN_FINAL_MS);
      };
      this.#onProgress = look;
      look();
    });
    this.#onProgress = null;
  }
}

function exitCodeOf(error: NodeError): number {
  return error.code === 'BAD_OPTION' ? EXIT_BAD_OPTION : EXIT_FATAL;
}
