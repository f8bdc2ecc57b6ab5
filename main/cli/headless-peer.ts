/**
 * The lifecycle of the headless peer, from options to exit code: opens the peer, feeds it standard input with
 * backpressure, and shuts it down on a command, a signal, the end of input or a fatal error. The JSON and terminal
 * interfaces interpret lines and show events.
 */
import {
  meansInvalidInvite,
  type MessageId,
  type PeerError,
  type Seq,
} from '../../shared/model.ts';
import { badCommand } from '../peer/command-errors.ts';
import type { AnnouncedFork, PeerEvent } from '../peer/peer-event.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { needsAdminsYes } from '../../shared/persons.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import type { Logger } from '../util/logger.ts';
import { forkRequestOf } from '../peer/data-folder/fork.ts';
import { damageToHeal, restartAfter } from '../peer/data-folder/restart.ts';
import { type StopMode, openPeer, type Peer, type PeerOptions } from '../peer/assembly/peer.ts';
import { applicantEvents } from './applicant-events.ts';
import { adjustHeapForDownload } from './heap-limits.ts';
import type { LineInput } from './input.ts';
import type { CommandLine } from './options.ts';
import type { BufferedStdout } from './output.ts';
import type { HeadlessInterface } from './user-interface.ts';
import type { ForkRequest } from '../peer/peer-options.ts';
import {
  approvalError,
  askForInvite,
  inviteRequestError,
} from '../peer/admission/ask-for-invite.ts';
import { type InviteRequester, InviteRequests } from '../peer/network/invite-requests.ts';
import { parseAddressList } from '../util/addresses.ts';
import { defaultNameOf } from '../../shared/names.ts';
import { StateWriter } from '../util/state-writer.ts';
import { waitAtMost } from '../util/wait-at-most.ts';
import { reportUnsaved } from './report-unsaved.ts';

/** At the end of input, how long to wait without progress for this peer's messages to become final and be shown. */
const END_OF_INPUT_STALL_MS = 10_000;
/**
 * At shutdown, the process waits for a stalled reader of stdout for the rest of `SHUTDOWN_TIMEOUT_MS`, but at least `FLUSH_MS_MIN`.
 * Then it exits without writing the remaining output.
 */
const SHUTDOWN_TIMEOUT_MS = 2_900;
const FLUSH_MS_MIN = 200;
/** At shutdown, how long the commands that still wait may take to be refused. */
const REFUSALS_MS = 500;
/** How long the output's reader may stall on a streamed `history` event before the peer leaves anyway. */
const HISTORY_STALL_MS = 400;
/** Number of unpersisted sends at which input is paused. */
const NOT_YET_DURABLE_MAX = 8_192;
/** Entries per disk read when a slow reader catches up. */
const ENTRIES_PER_READ = 500;

/** Exit codes for an invalid option and for any other fatal error. */
export const EXIT_BAD_OPTION = 2;
const EXIT_FATAL = 1;

export interface HeadlessPeerDeps {
  readonly options: CommandLine;
  readonly output: BufferedStdout;
  /** Null: read no input, and run until stopped. */
  readonly input: LineInput | null;
  readonly logger: Logger;
  /** The writer of the host's own files of state, if it has any. The run closes it. */
  readonly writer?: StateWriter;
  /** Whether to ask for an invite if the seeds refuse this peer. */
  readonly asks?: boolean;
  /** Whether to show other people's invite requests. */
  readonly takesRequests?: boolean;
  /** The host's optional services, passed on to the peer. They override `options`. */
  readonly services?: Partial<PeerOptions>;
  /** Like `services`, but read each time the peer opens. */
  readonly overrides?: (() => Partial<PeerOptions>) | undefined;
  readonly onEvent?: (event: PeerEvent) => void;
  /** Called each time the peer has opened. */
  readonly onOpened?: (peer: Peer) => void;
}

/** One run of the headless peer; `run` resolves with the exit code. */
export class HeadlessPeer {
  readonly inviteRequests = new InviteRequests<null>(
    {
      audienceOf: () => (this.#deps.takesRequests === true ? 'local' : 'nobody'),
      inviteTo: () => Promise.resolve(this.#peer?.membership.requestedLink() ?? null),
      onAdded: (request) => this.#interface?.showInviteRequest({ kind: 'asks', request }),
      onRemoved: (request, outcome) => {
        const needsAdmin = needsAdminsYes(this.#peer?.status() ?? null);
        this.#interface?.showInviteRequest({ kind: 'ask-ended', request, outcome, needsAdmin });
      },
    },
    () => performance.now(),
  );
  readonly #deps: HeadlessPeerDeps;
  readonly #writer: StateWriter;
  #interface: HeadlessInterface | null = null;
  #peer: Peer | null = null;
  #exitCode = 0;
  /** The fork to apply once the peer has closed. */
  #pendingFork: ForkRequest | null = null;
  /** The damage to heal once the peer has closed. */
  #damage: PeerError | null = null;
  /** The peer closes and reopens: after `restart`, or with a new id because the data folder was an old copy. */
  #mustReopen = false;
  /** Set when the group has forked without this peer: the fork's roots, from which its group id is derived. */
  #announcedFork: AnnouncedFork | null = null;
  /** This peer's own invite request. It is `due` from the seeds' refusal until the peer has closed. */
  #ownRequest: 'possible' | 'due' | 'none';
  #requestedLink: string | null = null;
  #shownApproval: Pick<PeerStatus, 'applicants' | 'approval'> = {};
  readonly #asking = new AbortController();
  /** Null until `quit` is called. */
  #quitStartedAt: number | null = null;
  #stopMode: StopMode = 'graceful';
  #finish: (code: number) => void = () => {};
  readonly #finished = new Promise<number>((resolve) => {
    this.#finish = resolve;
  });
  /** This peer's messages that are persisted but not final. */
  readonly #ownPending = new Set<MessageId>();
  /** Called whenever a message is persisted, becomes final or is shown. */
  #onProgress: (() => void) | null = null;
  /** Sequence numbers of the last entry shown and of the last final entry. */
  #lastShownSeq: Seq = 0;
  #lastFinalSeq: Seq = 0;
  #isReadingFromDisk = false;
  #inputPaused = false;
  #waitsForRoom = false;
  #hasJoined = false;

  constructor(deps: HeadlessPeerDeps) {
    this.#deps = deps;
    this.#writer = deps.writer ?? new StateWriter(deps.logger);
    const { code, deviceLink = null, inviteLink } = deps.options;
    this.#ownRequest =
      deps.asks === true && (code ?? deviceLink ?? inviteLink) === null ? 'possible' : 'none';
  }

  /** Null until the peer is open. */
  peer(): Peer | null {
    return this.#peer;
  }

  /** Opens the peer and resolves with the exit code once it has closed. */
  async run(ui: HeadlessInterface): Promise<number> {
    this.#interface = ui;
    reportUnsaved(this.#writer, ui);
    const error = await this.#open();
    if (error !== null) return this.#flushOutput(exitCodeOf(error));
    if (!this.#isQuitting && this.#deps.input !== null) this.#readInput(this.#deps.input);
    return this.#flushOutput(await this.#finished);
  }

  /** Opens the peer, forking its group or healing its folder first if requested. Returns the error if that fails. */
  async #open(change: Pick<PeerOptions, 'damage' | 'fork'> = {}): Promise<PeerError | null> {
    const { logger, onOpened, overrides, services } = this.#deps;
    const { emitsTraceEvents, pages: _address, ...options } = this.#deps.options;
    // Keep the stored name if the peer has run: the user may have changed it since the start.
    const peerOptions = {
      ...options,
      ...change,
      ...(this.#peer !== null && (change.fork ?? change.damage) && { name: null }),
      ...(this.#requestedLink !== null && {
        inviteLink: this.#requestedLink,
        isInviteRequested: true,
      }),
      onInviteRequest: (requester: InviteRequester) => this.inviteRequests.handle(null, requester),
    };
    const opened = await openPeer(
      { ...peerOptions, ...services, ...overrides?.(), logger, writer: this.#writer },
      (event) => this.#onEvent(event),
    );
    if (!opened.ok) {
      const damage = damageToHeal(opened.error, change);
      if (damage !== null) return this.#open({ damage });
      this.#interface?.showError(opened.error);
      return opened.error;
    }
    this.#peer = opened.value;
    onOpened?.(this.#peer);
    if (emitsTraceEvents)
      this.#peer.setTraceListener((events) => this.#interface?.showTraceEvents?.(events));
    // What was asked for meanwhile has found no peer to stop.
    if (this.#isQuitting || this.#pendingFork !== null) void this.#peer.stop(this.#stopMode);
    return null;
  }

  /**
   * Forks the group without its lost members or, with `follow`, joins a fork that another member made. False if there is
   * no such fork.
   */
  fork(kind: ForkRequest['kind']): boolean {
    if (this.#isQuitting || this.#pendingFork !== null) return true;
    this.#pendingFork = forkRequestOf(kind, this.#announcedFork, this.#peer?.status());
    // Use `stop` rather than `close`, so that submitted messages are persisted first.
    if (this.#pendingFork !== null) void this.#peer?.stop();
    return this.#pendingFork !== null;
  }

  restart(): void {
    this.#mustReopen = true;
    this.#lastFinalSeq = 0;
    void this.#peer?.close();
  }

  async #reopen(): Promise<void> {
    const [damage, fork] = [this.#damage, this.#pendingFork];
    this.#damage = null;
    this.#pendingFork = null;
    this.#announcedFork = null;
    this.#mustReopen = false;
    const error = await this.#open(damage === null ? { ...(fork && { fork }) } : { damage });
    if (error !== null) this.#finish(exitCodeOf(error));
  }

  async #askAndReopen(): Promise<void> {
    this.#ownRequest = 'none';
    const { id, name, seeds } = this.#deps.options;
    const ownName = name ?? defaultNameOf(id ?? this.#peer?.status().id ?? 0);
    const answer = await askForInvite(seeds.flatMap(parseAddressList), ownName, {
      signal: this.#asking.signal,
      shown: (number) => this.#interface?.showInviteRequest({ kind: 'asking', number }),
      lost: () => this.#interface?.showInviteRequest({ kind: 'ask-lost' }),
    });
    if (answer.ok) {
      this.#requestedLink = answer.value;
      return this.#reopen();
    }
    if (this.#isQuitting) return this.#finish(this.#exitCode);
    this.#interface?.showError(inviteRequestError(answer.error));
    this.#finish(EXIT_FATAL);
  }

  /** Call when the output has failed: its reader has closed it, or its disk is full. */
  onOutputFailed(readerGone: boolean): void {
    if (!readerGone) this.markFailed();
    this.quit();
  }

  markFailed(): void {
    if (this.#exitCode === 0) this.#exitCode = EXIT_FATAL;
  }

  /** Stops the peer and exits; `depart` also leaves the group. */
  quit(mode: StopMode = 'graceful'): void {
    if (this.#isQuitting) return;
    this.#stopMode = mode;
    this.#quitStartedAt = performance.now();
    this.#asking.abort();
    void this.#stop(mode);
  }

  get #isQuitting(): boolean {
    return this.#quitStartedAt !== null;
  }

  /** Lets streamed output lines finish before the peer closes its log, unless the reader stalls. */
  async #stop(mode?: StopMode): Promise<void> {
    await this.#deps.output.longLinesWritten(HISTORY_STALL_MS);
    await this.#peer?.stop(mode);
  }

  /** Stops without notifying other peers, like a crash. Resolves once the process can exit. */
  async abandon(): Promise<void> {
    await this.#peer?.abandon();
  }

  /** Flushes the remaining output while the reader makes progress, within the shutdown timeout. */
  async #flushOutput(code: number): Promise<number> {
    // The closed peer refuses the commands that still wait, and each gets its answer.
    const refused = this.#interface?.idle?.() ?? null;
    if (refused !== null) await waitAtMost(refused, REFUSALS_MS);
    await this.#writer.close();
    // The JSON interface may delay lines until the next tick (json/accepted-refs.ts).
    await new Promise((resolve) => process.nextTick(resolve));
    const elapsedMs = this.#quitStartedAt === null ? 0 : performance.now() - this.#quitStartedAt;
    await this.#deps.output.flushed(Math.max(FLUSH_MS_MIN, SHUTDOWN_TIMEOUT_MS - elapsedMs));
    return code;
  }

  #onEvent(event: PeerEvent): void {
    this.#deps.onEvent?.(event);
    if (event.kind === 'fork-announced') this.#announcedFork = event;
    const restart = restartAfter(event);
    if (restart?.kind === 'fork') this.fork(restart.how);
    if (restart?.kind === 'reopen') this.restart();
    if (restart?.kind === 'heal' && !this.#isQuitting) {
      this.#damage = restart.damage;
      return this.restart();
    }
    switch (event.kind) {
      case 'closed':
        this.#onClosed();
        return;
      case 'final':
        this.#onFinal(event.entries);
        return;
      case 'ephemeral':
      case 'file-holders':
      case 'debt':
      case 'read-by-mail':
      case 'erased':
      case 'expired':
      case 'restored':
      case 'reminder':
      case 'stored-by':
      case 'reopen-due':
      case 'repair-due':
      case 'takeover-due':
        return;
      case 'ready':
        this.#hasJoined = true;
        this.#ownRequest = 'none';
        this.#lastShownSeq = event.commit;
        break;
      case 'durable':
        this.#ownPending.add(event.message.id);
        this.#maybeResumeInput();
        this.#onProgress?.();
        break;
      case 'error':
        if (this.#ownRequest === 'possible' && meansInvalidInvite(event.error.code)) {
          this.#ownRequest = 'due';
          return;
        }
        if (event.error.fatal) this.#exitCode = exitCodeOf(event.error);
        break;
      case 'fork-announced':
      case 'pending':
      case 'mail-deliveries':
      case 'progress':
        break;
      case 'status':
        this.#showApproval(event.status);
        break;
      case 'file':
        adjustHeapForDownload(event);
        break;
    }
    this.#interface?.show(event);
  }

  #showApproval(status: PeerStatus): void {
    const { applicants = [], approval } = status;
    const before = this.#shownApproval;
    this.#shownApproval = { applicants, ...(approval && { approval }) };
    if (this.#deps.takesRequests === true)
      for (const event of applicantEvents(
        before.applicants ?? [],
        applicants,
        this.#peer?.approvals,
      ))
        this.#interface?.showInviteRequest(event);
    if (approval === undefined || approval === before.approval) return;
    if (approval === 'recorded') return this.#interface?.showInviteRequest({ kind: 'applied' });
    this.#interface?.showError(approvalError(approval));
    this.markFailed();
    this.quit();
  }

  #onClosed(): void {
    this.#interface?.flush?.();
    // A peer that was already stopping has written no departure, so the next one has to.
    const mayReopen = !this.#isQuitting || this.#stopMode !== 'graceful';
    if (this.#ownRequest === 'due') void this.#askAndReopen();
    else if (mayReopen && (this.#pendingFork !== null || this.#mustReopen)) void this.#reopen();
    else this.#finish(this.#exitCode);
  }

  #onFinal(entries: readonly Entry[]): void {
    this.#lastFinalSeq = entries.at(-1)?.seq ?? this.#lastFinalSeq;
    // If the output's reader is slow, the entries are read again from disk later, which bounds memory. If such a read ended
    // early, these entries are not shown either, because the output would have a gap.
    const isContiguous = entries[0]?.seq === this.#lastShownSeq + 1;
    if (!isContiguous || this.#isReadingFromDisk || this.#deps.output.isCongested)
      void this.#showFromDisk();
    else this.#show(entries);
    if (this.#ownPending.size > 0) for (const { id } of entries) this.#ownPending.delete(id);
    this.#onProgress?.();
  }

  #show(entries: readonly Entry[]): void {
    this.#interface?.showFinal(entries);
    this.#lastShownSeq = entries.at(-1)?.seq ?? this.#lastShownSeq;
  }

  async #showFromDisk(): Promise<void> {
    if (this.#isReadingFromDisk) return;
    this.#isReadingFromDisk = true;
    while (this.#lastShownSeq < this.#lastFinalSeq && !this.#isQuitting) {
      await this.#deps.output.drained();
      const entries =
        (await this.#peer?.history.entries(this.#lastShownSeq + 1, ENTRIES_PER_READ)) ?? [];
      if (entries.length === 0) break;
      this.#show(entries);
      this.#onProgress?.();
    }
    this.#isReadingFromDisk = false;
  }

  /** Number of sends that are not persisted yet. */
  get #notYetDurableCount(): number {
    return this.#peer?.notYetDurableCount ?? 0;
  }

  #readInput(input: LineInput): void {
    input.start({
      onLine: (line, isText) => {
        this.#interface?.handleLine(line, isText);
        if (this.#inputPaused) return;
        const hasRoom =
          !this.#deps.output.isOverfull && this.#notYetDurableCount < NOT_YET_DURABLE_MAX;
        if (hasRoom && this.#backlog === null) return;
        this.#inputPaused = true;
        input.pause();
        this.#maybeResumeInput();
      },
      onUnreadable: (message) => {
        this.#interface?.showError(badCommand('unreadable-line', message).error);
      },
      onEnd: () => void this.#endOfInput(),
    });
  }

  #maybeResumeInput(): void {
    if (!this.#inputPaused || this.#notYetDurableCount > NOT_YET_DURABLE_MAX / 2) return;
    if (this.#waitsForRoom) return;
    const { input, output } = this.#deps;
    const room = output.isOverfull ? output.untilNotOverfull() : this.#backlog;
    if (room !== null) return void this.#resumeInputAfter(room);
    this.#inputPaused = false;
    input?.resume();
  }

  get #backlog(): Promise<unknown> | null {
    return this.#interface?.backlog?.() ?? null;
  }

  async #resumeInputAfter(room: Promise<unknown>): Promise<void> {
    this.#waitsForRoom = true;
    await room;
    this.#waitsForRoom = false;
    this.#maybeResumeInput();
  }

  /** Waits for this peer's messages, then leaves. The exit code is 1 if any was never persisted. */
  async #endOfInput(): Promise<void> {
    if (this.#isQuitting) return;
    if (!(await this.#areLinesHandled())) {
      this.markFailed();
      return this.quit();
    }
    await this.#interface?.finish?.();
    await this.#untilOwnMessagesShown();
    await this.#peer?.mailbox.finishUploads();
    if (this.#notYetDurableCount > 0) this.markFailed();
    this.quit();
  }

  /** Waits for the commands, however long their files take. False if they wait for a join that does not come. */
  async #areLinesHandled(): Promise<boolean> {
    const handled = this.#interface?.idle?.() ?? null;
    if (handled === null) return true;
    await waitAtMost(handled, END_OF_INPUT_STALL_MS);
    if (this.#hasJoined) await handled;
    return this.#hasJoined || this.#interface?.idle?.() === null;
  }

  /** Resolves once all of this peer's messages are final and shown, or after `END_OF_INPUT_STALL_MS` without progress. */
  async #untilOwnMessagesShown(): Promise<void> {
    await new Promise<void>((resolve) => {
      let timer: NodeJS.Timeout | undefined;
      const check = (): void => {
        clearTimeout(timer);
        const areAllFinal = this.#notYetDurableCount === 0 && this.#ownPending.size === 0;
        if (areAllFinal && this.#lastShownSeq >= this.#lastFinalSeq) resolve();
        else timer = setTimeout(resolve, END_OF_INPUT_STALL_MS);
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
