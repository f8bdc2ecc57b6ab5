/**
 * Opens, reopens and stops one group's peer, and sets the session's phase (opening, joining, open, ended). It retries
 * under a new id after an id collision or a rollback, and asks for an invite if an address alone is refused.
 * It drops the peer events of every attempt but the newest.
 */
import { t } from '../../../shared/i18n/texts.ts';
import type { FormError, GroupPhase } from '../../../shared/ipc/contract.ts';
import type { GroupArgs } from '../../../shared/ipc/requests.ts';
import {
  meansInvalidInvite,
  type PeerError,
  type PeerId,
  type PersonKey,
  type Seq,
} from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { DEFAULT_LEAD_HOURS } from '../../../shared/reminders.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { StopMode } from '../../peer/assembly/peer.ts';
import { forkRequestOf } from '../../peer/data-folder/fork.ts';
import { randomJoinerId } from '../../peer/data-folder/ids.ts';
import { damageToHeal, restartAfter } from '../../peer/data-folder/restart.ts';
import type { AnnouncedFork, PeerEvent } from '../../peer/peer-event.ts';
import type { ForkRequest, OwnReadMark, ServerConsent } from '../../peer/peer-options.ts';
import { createGuard, reportBug } from '../../util/guard.ts';
import type { Logger } from '../../util/logger.ts';
import { OpeningAttempt, type PeerReadyEvent } from './attempt.ts';
import { joinTargetOf, leadsToPublicServers, leavesRequest, peerOptionsOf } from './join-target.ts';
import type { Prefill } from './onboarding-defaults.ts';
import {
  type OpenParams,
  prefillOf,
  type ReopenOverrides,
  reopenParams,
  resumeJoinParams,
} from './open-params.ts';
import { type EarlyMessages, withdrawnKeyOf } from '../group-drafts/early-messages.ts';
import { warningText } from '../error-text.ts';
import { removeFolder } from '../group-folders.ts';
import type { OpenGroup } from '../open-group/open-group.ts';
import type { PeerHandleOpener, PeerHandle } from '../peer-handle/peer-handle.ts';
import type { OpenerState, SessionContext } from '../session-context.ts';
import { type OpenFailure, openFailureOf } from './open-failure.ts';
import { rememberGroup } from './remember-group.ts';
import { askForInvite, inviteRequestError } from '../../peer/admission/ask-for-invite.ts';
import { parseAddressList } from '../../util/addresses.ts';
import type { AppDiscovery } from '../discovery.ts';
import { DiskRetry } from './disk-retry.ts';

/** A running peer that has its group's identity, from its disk or from a handshake. */
export interface PeerWithGroup {
  readonly peerHandle: PeerHandle;
  readonly origin: string;
  readonly selfPerson: PersonKey;
  /** The log may have lost entries, because the peer was opened on a fork or a healed folder. */
  readonly wasTruncated: boolean;
  /** Ends the attempt. */
  readonly onFailed: (error: PeerError) => void;
}

export interface GroupOpenerDeps {
  readonly openPeerHandle: PeerHandleOpener;
  readonly logger: Logger;
  /** Absent if this host takes no invite requests. */
  readonly inviteRequests?: Pick<AppDiscovery, 'handleInviteRequest'> | undefined;
  readonly earlyMessages: EarlyMessages;
  /** Creates the `OpenGroup`, which lives as long as the opening attempt. */
  readonly createOpenGroup: (ready: PeerWithGroup) => OpenGroup;
  /** A new group could not be opened: see {@link GroupOpener.failure}. */
  readonly onOpenFailed: () => void;
  /** The peer is about to be reopened on a log that may be cut. */
  readonly beforeCut: (selfPerson: PersonKey) => Promise<void>;
  readonly readMark: () => OwnReadMark;
  readonly startsReadOnly: () => boolean;
  /** Adds the departure or replacement of a direct chat's partner to each status of the peer. */
  readonly amendStatus: (status: PeerStatus) => PeerStatus;
}

/** The peer events that do not affect the phase. */
export type ContentEvent = Exclude<
  PeerEvent,
  { kind: 'closed' | 'error' | 'fork-announced' | 'ready' | `${string}-due` }
>;

export interface GroupOpenerListener {
  readonly onStarted: (peerHandle: PeerHandle) => void;
  /** The peer was opened on a fork that branches off after this sequence number. */
  readonly onForked: (after: Seq) => void;
  /** The phase has become `open`. `hasWaited`: the group is new here, and the user had to wait for admission. */
  readonly onOpened: (peerHandle: PeerHandle, hasWaited: boolean) => void;
  readonly onEvent: (event: ContentEvent) => void;
  readonly onStopping: (peerHandle: PeerHandle) => void;
}

const DATA_IS_GONE: PeerError = {
  code: 'CORRUPT',
  message:
    'The data of this group is gone from its folder. Leave the group here, and join it again.',
  fatal: true,
};

export class GroupOpener implements OpenerState {
  readonly #context: SessionContext;
  readonly #deps: GroupOpenerDeps;
  readonly #listener: GroupOpenerListener;
  readonly #diskRetry: DiskRetry;
  #phase: GroupPhase = { kind: 'opening' };
  #attempt: OpeningAttempt | null = null;
  #lastParams: OpenParams | null = null;
  #selfPerson: PersonKey | null = null;
  /** Identifies a fork that other members have made and this peer may follow. */
  #announcedFork: AnnouncedFork | null = null;
  /** The fork that the peer has asked for before the group was open. */
  #dueFork: ForkRequest['kind'] | null = null;
  #forking: Promise<Result<null, FormError>> | null = null;
  /** The newest reopening of a group that stays on screen meanwhile. */
  #reopening: Promise<unknown> | null = null;
  #failure: OpenFailure | null = null;
  /** The callers of {@link afterOpening} that wait, in order. */
  readonly #awaitingOpening: (() => void)[] = [];
  /** Resolves when all earlier peers of this group have closed. */
  #shutdowns: Promise<unknown> = Promise.resolve();

  constructor(context: SessionContext, deps: GroupOpenerDeps, listener: GroupOpenerListener) {
    this.#context = context;
    this.#deps = deps;
    this.#listener = listener;
    this.#diskRetry = new DiskRetry(context.settingsStore.folderOf(context.ref));
  }

  get phase(): GroupPhase {
    return this.#phase;
  }

  get attempt(): OpeningAttempt | null {
    return this.#attempt;
  }

  /** Those of the newest attempt, also after it has ended. */
  get lastParams(): OpenParams | null {
    return this.#lastParams;
  }

  get selfPerson(): PersonKey | null {
    return this.#selfPerson;
  }

  /** No attempt to open the group has been made yet. */
  get isIdle(): boolean {
    return this.#attempt === null && this.#phase.kind === 'opening';
  }

  /** The form values with which the group is being opened. */
  get prefill(): Prefill | null {
    return this.#attempt && prefillOf(this.#attempt.params);
  }

  /** Resolves once the peer has started or failed to. Opens the group if it is idle. */
  async whenStarted(): Promise<void> {
    await (this.isIdle ? this.reopenGroup() : this.#attempt?.started);
  }

  /** Why a new group could not be opened, for the form to show; otherwise null. */
  get failure(): OpenFailure | null {
    return this.#failure;
  }

  /** Resolves when the peer has started, or with the reason why it could not. Further progress shows in the phase. */
  open(params: OpenParams, keepsPhase = false): Promise<Result<null, FormError>> {
    this.#diskRetry.cancel();
    const attempt = new OpeningAttempt(params);
    this.#attempt = attempt;
    this.#lastParams = params;
    this.#failure = null;
    this.#announcedFork = null;
    this.#dueFork = null;
    const invitedTo = params.target.kind === 'invite' ? params.target.groupId : null;
    const { isLeaving, ref } = this.#context;
    this.#deps.earlyMessages.storeUnder(isLeaving ? withdrawnKeyOf(ref) : (invitedTo ?? ref));
    // A group stays on screen while it is reopened.
    if (this.#phase.kind !== 'open' && !keepsPhase) this.#setPhase({ kind: 'opening' });
    const started = this.#start(attempt).catch((bug) => this.#fail(attempt, reportBug(bug)));
    attempt.started = started;
    return started;
  }

  /** Forks the group without members who never return, follows another member's fork, or repairs a log that differs. */
  forkGroup({ how }: GroupArgs<'forkGroup'>): Promise<Result<null, FormError>> {
    const fork = forkRequestOf(how, this.#announcedFork, this.#attempt?.peerHandle?.status());
    if (fork === null || this.#forking !== null) return this.#forking ?? Promise.resolve(ok(null));
    this.#forking = this.#reopenOn(fork).finally(() => {
      this.#forking = null;
      this.#forkIfDue();
    });
    return this.#forking;
  }

  async #reopenOn(fork: ForkRequest): Promise<Result<null, FormError>> {
    if (fork.kind !== 'create' && this.#selfPerson !== null)
      await this.#deps.beforeCut(this.#selfPerson);
    return this.reopenGroup({ fork });
  }

  #forkUnasked(how: ForkRequest['kind']): void {
    this.#dueFork = how;
    this.#forkIfDue();
  }

  #forkIfDue(): void {
    if (this.#dueFork !== null && this.#attempt?.stage === 'open')
      void this.forkGroup({ how: this.#dueFork });
  }

  /** Opens a stored group, after stopping its peer if that runs. */
  reopenGroup(overrides: ReopenOverrides = {}): Promise<Result<null, FormError>> {
    return this.#trackReopening(this.#reopen(overrides));
  }

  #trackReopening(work: Promise<Result<null, FormError>>): Promise<Result<null, FormError>> {
    const reopening = work.finally(() => {
      if (this.#reopening === reopening) this.#reopening = null;
    });
    if (this.#phase.kind === 'open') this.#reopening = reopening;
    return reopening;
  }

  async #reopen(overrides: ReopenOverrides): Promise<Result<null, FormError>> {
    await this.#endAttempt('to-reopen');
    const stored = this.#context.groupSettings;
    if (stored === null) return err({ field: null, code: 'NOT_READY', message: t.errors.notOpen });
    // Another caller has reopened it meanwhile.
    if (this.#attempt !== null) return ok(null);
    return this.open(reopenParams(stored, overrides));
  }

  /** Ends the current attempt. Also waits for the peers of earlier ones that are still closing. */
  async stopPeer(mode?: StopMode): Promise<void> {
    // Between a fork's two attempts there is no peer to stop, or to write a departure.
    while (this.#forking !== null) await this.#forking;
    await this.#endAttempt(mode);
  }

  /** Runs `work` now or, while the peer restarts, afterwards. */
  betweenRestarts<Value>(work: () => Value | Promise<Value>): Value | Promise<Value> {
    const restart = this.#forking ?? this.#reopening;
    return restart === null ? work() : restart.then(() => this.betweenRestarts(work));
  }

  /** Runs `work` now or, while the phase is `opening`, once that has ended. */
  afterOpening(work: () => unknown): unknown {
    if (this.#phase.kind !== 'opening') return work();
    return new Promise<void>((resolve) => void this.#awaitingOpening.push(resolve)).then(work);
  }

  async #endAttempt(mode?: StopMode | 'to-reopen'): Promise<void> {
    const attempt = this.#attempt;
    this.#attempt = null;
    this.#diskRetry.cancel();
    attempt?.asking.abort();
    await this.#trackShutdown(this.#stop(attempt, mode));
  }

  async #stop(attempt: OpeningAttempt | null, mode?: StopMode | 'to-reopen'): Promise<void> {
    if (attempt?.stage === 'seeking-group') return this.#discard(attempt, this.#awaitsAnswer());
    if (attempt?.peerHandle) this.#listener.onStopping(attempt.peerHandle);
    // If the peer is still starting, `#start` notices the cancellation and closes it.
    await attempt?.stop(mode);
  }

  /** Runs work of the session. An exception in it ends the current attempt. */
  guard(work: () => unknown): void {
    const attempt = this.#attempt;
    createGuard((error) => attempt && this.#onFatal(attempt, error))(work);
  }

  /** False once the attempt was cancelled, replaced or ended. */
  #isCurrent(attempt: OpeningAttempt): boolean {
    return attempt === this.#attempt;
  }

  #trackShutdown(work: Promise<void>): Promise<unknown> {
    this.#shutdowns = Promise.all([this.#shutdowns, work]);
    return this.#shutdowns;
  }

  async #start(attempt: OpeningAttempt): Promise<Result<null, FormError>> {
    const { options, profile, requestedLink, target } = attempt.params;
    const { amendStatus, earlyMessages, inviteRequests, logger, openPeerHandle, readMark } =
      this.#deps;
    const { ref, settingsStore } = this.#context;
    const data = settingsStore.folderOf(ref);
    const { returnLink } = this.#context.groupSettings ?? {};
    const onStoredUse = (): void => {
      if (this.#isFromOldFile && this.#consent(attempt.params) === 'unanswered')
        settingsStore.allowPublicServers();
    };
    if (leadsToPublicServers(returnLink ? joinTargetOf({ inviteLink: returnLink }) : target))
      onStoredUse();
    const consentAtStart = this.#consent(attempt.params);
    const opened = await openPeerHandle(
      {
        data,
        ...profile,
        ...options,
        ...peerOptionsOf(target),
        areSeedsTyped: true,
        ...(returnLink !== undefined && { inviteLink: returnLink }),
        ...(requestedLink !== undefined && { inviteLink: requestedLink, isInviteRequested: true }),
        onInviteRequest:
          inviteRequests && ((requester) => inviteRequests.handleInviteRequest(ref, requester)),
        logger,
        writer: settingsStore.writer,
        readMark,
        labelled: amendStatus,
        reminderLead: () => settingsStore.settings().reminderLead ?? DEFAULT_LEAD_HOURS,
        linkRelays: () => this.#context.groupSettings?.linkRelays ?? [],
        isLeaving: () => this.#context.isLeaving,
        followsReach: true,
        consent: () => this.#consent(attempt.params),
        ...(this.#isFromOldFile && { onStoredUse }),
        startsReadOnly: this.#deps.startsReadOnly,
        staysOpenIfExcluded: true,
        takesOver: 'if-named-or-excluding',
        ...(target.kind === 'invite' && { earlyMessages }),
      },
      (event) => this.#onPeerEvent(attempt, event),
      // The invite supplies the group's name until the log's first entries have arrived.
      (status) =>
        amendStatus({
          ...status,
          groupName: status.groupName || (target.parsedLink?.groupName ?? ''),
        }),
    );
    if (!opened.ok) {
      const damage = damageToHeal(opened.error, options ?? {});
      return damage === null ? this.#fail(attempt, opened.error) : this.#retry(attempt, { damage });
    }
    const peerHandle = opened.value;
    const ready = attempt.markStarted(peerHandle);
    this.#listener.onStarted(peerHandle);
    // The user's yes has found no peer to tell.
    if (this.#consent(attempt.params) !== consentAtStart)
      this.guard(() => peerHandle.newestInstance.reach.followConsent());
    if (!this.#isCurrent(attempt)) await this.#discard(attempt, this.#awaitsAnswer());
    else if (attempt.fatalError !== null) return this.#retryOrFail(attempt, attempt.fatalError);
    else if (ready !== null) await this.#load(attempt, peerHandle, ready);
    else {
      attempt.joinProgress.applyStatus(peerHandle.status());
      this.#setPhase(attempt.joinProgress.phase);
    }
    return ok(null);
  }

  #consent({ stayedOutAt }: OpenParams): ServerConsent {
    const { groupSettings, settingsStore } = this.#context;
    if (groupSettings === null ? stayedOutAt !== undefined : groupSettings.staysOut) return 'out';
    return settingsStore.allowsPublicServers ? 'given' : 'unanswered';
  }

  /** See `GroupSettings.asksForServers`. */
  get #isFromOldFile(): boolean {
    const { groupSettings, ref, settingsStore } = this.#context;
    const stored = groupSettings ?? settingsStore.join(ref);
    return stored !== null && stored.asksForServers !== true;
  }

  /** Whether a join request may outlast this run. The data folder must then survive a quit: its keys decrypt the welcome, and sign a withdrawal. */
  #awaitsAnswer(): boolean {
    const { isLeaving, ref, settingsStore } = this.#context;
    const join = settingsStore.join(ref);
    return isLeaving || (join !== null && (join.hasAsked ?? leavesRequest(joinTargetOf(join))));
  }

  #onPeerEvent(attempt: OpeningAttempt, event: PeerEvent): void {
    if (!this.#isCurrent(attempt)) return;
    if (event.kind === 'fork-announced') this.#announcedFork = event;
    const restart = restartAfter(event);
    if (restart?.kind === 'fork') return this.#forkUnasked(restart.how);
    switch (event.kind) {
      case 'ready':
        return this.#onReady(attempt, event);
      case 'error':
        return restart !== null || this.#endsAttempt(attempt, event.error)
          ? this.#onFatal(attempt, event.error)
          : this.#onWarning(attempt, event.error);
      case 'closed':
        return this.#onClosed(attempt);
      case 'fork-announced':
        return this.#offerFork(event);
      case 'reopen-due':
        return void this.reopenGroup();
      case 'repair-due':
      case 'takeover-due':
        return;
      default:
        if (event.kind === 'status') this.#showJoinProgress(attempt, event.status);
        this.#listener.onEvent(event);
    }
  }

  #endsAttempt({ knowsGroup, params: { target } }: OpeningAttempt, error: PeerError): boolean {
    if (error.fatal) return true;
    const isNew = !knowsGroup && this.#context.groupSettings === null;
    const isOnlyAddress = target.kind === 'address' && target.seeds.length === 1;
    return isNew && isOnlyAddress && error.joinFailure === 'own-address';
  }

  #onReady(attempt: OpeningAttempt, ready: PeerReadyEvent): void {
    attempt.markGroupKnown(ready);
    const { peerHandle } = attempt;
    if (peerHandle !== null) this.guard(() => this.#load(attempt, peerHandle, ready));
  }

  #showJoinProgress({ joinProgress, params, stage }: OpeningAttempt, status: PeerStatus): void {
    const isWaiting = stage === 'seeking-group' && this.#phase.kind === 'joining';
    if (!isWaiting || !joinProgress.applyStatus(status)) return;
    const { ref, settingsStore } = this.#context;
    const join = status.approval === 'recorded' ? settingsStore.join(ref) : null;
    if (join !== null && join.hasAsked !== true)
      settingsStore.saveJoin({ ...join, hasAsked: true, pickedId: params.profile.id });
    this.#setPhase(joinProgress.phase);
  }

  #onClosed(attempt: OpeningAttempt): void {
    if (!attempt.knowsGroup || attempt.fatalError !== null) return;
    void attempt.openGroup?.conversation.close();
    this.#attempt = null;
    this.#setPhase({ kind: 'ended', error: null });
  }

  #offerFork({ by }: AnnouncedFork): void {
    if (this.#phase.kind === 'open') this.#setPhase({ ...this.#phase, forkedBy: by });
  }

  #onWarning({ joinProgress }: OpeningAttempt, error: PeerError): void {
    const isOpen = this.#phase.kind === 'open';
    // Don't report BLOCKED in an open group: the invite dialog shows it where it matters, and an offline user knows already.
    if (isOpen && error.code === 'BLOCKED') return;
    // Don't report UNREACHABLE either: it means that a member has closed their app, which the member list already shows.
    if (isOpen && error.code === 'UNREACHABLE') return;
    // The status shows these for as long as they last.
    if (error.code === 'STALE' || error.code === 'HEALING' || error.code === 'DIVERGED') return;
    // Clock skew that is found while joining, and what has expired before this start, still matter once the group is open.
    if (isOpen || error.code === 'CLOCK' || error.code === 'UNDELIVERED')
      this.#context.emit({
        kind: 'error-reported',
        payload: { ...error, message: warningText(error) },
      });
    if (!isOpen && joinProgress.applyWarning(error) && this.#phase.kind === 'joining')
      this.#setPhase(joinProgress.phase);
  }

  #onFatal(attempt: OpeningAttempt, error: PeerError): void {
    // While the peer is starting, `#start` handles the error.
    if (attempt.markFailed(error) && attempt.stage !== 'starting')
      void this.#retryOrFail(attempt, error);
  }

  #retryOrFail(attempt: OpeningAttempt, error: PeerError): Promise<Result<null, FormError>> {
    const restart = restartAfter({ kind: 'error', error });
    if (restart?.kind === 'new-id' && !attempt.params.isIdUserTyped)
      return this.#retry(attempt, { id: randomJoinerId() });
    if (restart?.kind === 'reopen') return this.#retry(attempt, {});
    if (restart?.kind === 'heal') return this.#trackReopening(this.#retry(attempt, restart));
    if (!meansInvalidInvite(error.code) || !this.#mayAsk(attempt))
      return this.#fail(attempt, error);
    // The address has answered, so a hint that it is silent no longer holds.
    this.#setPhase({
      kind: 'joining',
      joinLabel: attempt.joinProgress.phase.joinLabel,
      hint: null,
    });
    this.#askAndRetry(attempt).catch((bug: unknown) => this.#fail(attempt, reportBug(bug)));
    return Promise.resolve(ok(null));
  }

  /** Whether the user has given nothing but an address, and has not asked there yet. */
  #mayAsk({ knowsGroup, params: { requestedLink, target } }: OpeningAttempt): boolean {
    const isNew = !knowsGroup && this.#context.groupSettings === null;
    const isAddressAlone =
      target.kind === 'address' && target.code === null && target.seeds.length > 0;
    return isNew && isAddressAlone && requestedLink === undefined;
  }

  async #askAndRetry(attempt: OpeningAttempt): Promise<void> {
    const { asking, joinProgress, params } = attempt;
    const { profile, target } = params;
    await attempt.close();
    const { joinLabel } = joinProgress.phase;
    const shown = (requestNumber: string): void =>
      this.#setPhase({ kind: 'joining', joinLabel, hint: null, requestNumber });
    const answer = await askForInvite(target.seeds.flatMap(parseAddressList), profile.name ?? '', {
      signal: asking.signal,
      shown,
      lost: () => shown(''),
    });
    if (!this.#isCurrent(attempt)) return;
    // Port 0 means the stored port, or a free one if that was taken during the wait.
    if (answer.ok)
      await this.open({ ...params, profile: { ...profile, port: 0 }, requestedLink: answer.value });
    else await this.#fail(attempt, inviteRequestError(answer.error));
  }

  /**
   * Opens the peer again after an error that a restart mends. The peer keeps its own messages, and the window keeps its content
   * meanwhile.
   */
  async #retry(
    attempt: OpeningAttempt,
    { damage, id = attempt.params.profile.id }: { damage?: PeerError; id?: PeerId },
  ): Promise<Result<null, FormError>> {
    const { params } = attempt;
    if (damage === undefined) this.#deps.logger.info('another-id', { id: params.profile.id });
    else this.#deps.logger.warn('healing', { why: damage.message });
    await attempt.close();
    if (!this.#isCurrent(attempt)) return ok(null);
    const profile = { ...params.profile, id, name: null };
    const { damage: _damage, fork: _fork, ...options } = params.options ?? {};
    return this.open({ ...params, options: { ...options, ...(damage && { damage }) }, profile });
  }

  /** Ends an attempt after a fatal error. A group that is not stored yet is discarded, and only its error is kept. */
  async #fail(attempt: OpeningAttempt, error: PeerError): Promise<Result<null, FormError>> {
    const isCurrent = this.#isCurrent(attempt);
    const { groupSettings, ref, settingsStore } = this.#context;
    const isStored = groupSettings !== null;
    if (isCurrent) {
      this.#deps.logger.error('group-ended', { code: error.code, message: error.message });
      this.#attempt = null;
      if (isStored) this.#setPhase({ kind: 'ended', error });
    }
    const closed = this.#trackShutdown(this.#discard(attempt));
    // A further device's join has no form to return to, and its invite may be spent on this folder's key.
    const isResumed = isStored || settingsStore.join(ref)?.isDevice === true;
    const awaitsRoom = isCurrent && isResumed && error.code === 'DISK';
    if (awaitsRoom) this.#diskRetry.schedule(closed, () => this.#reopenUnasked());
    if (awaitsRoom && !isStored) this.#setPhase(attempt.joinProgress.phase);
    await closed;
    if (awaitsRoom && !isStored) return ok(null);
    const failure = await openFailureOf(attempt.params, error, isStored);
    if (isCurrent && !isStored) {
      // No phase event: the window returns to the form, and never shows this group as ended.
      this.#phase = { kind: 'ended', error };
      this.#failure = failure;
      this.#deps.onOpenFailed();
    }
    return err(failure.error);
  }

  /** The window goes on showing why the group has ended, until it is open. */
  #reopenUnasked(): void {
    const { groupSettings: stored, ref, settingsStore } = this.#context;
    const join = settingsStore.join(ref);
    if (stored !== null) void this.open(reopenParams(stored), true);
    else if (join !== null) void this.open(resumeJoinParams(join), true);
  }

  /** Takes an attempt from `group-known` to `open`, unless it ends meanwhile. */
  async #load(
    attempt: OpeningAttempt,
    peerHandle: PeerHandle,
    ready: PeerReadyEvent,
  ): Promise<void> {
    const isCurrent = (): boolean => this.#isCurrent(attempt);
    // Wait until this peer has stored its greetings (the messages in its join request). Otherwise a greeting that is already final would
    // also stay in the pending list.
    await (await peerHandle.whenRunning()).greetings.whenStored();
    if (!isCurrent() || attempt.fatalError !== null) return;
    const isForked = attempt.params.options?.fork !== undefined;
    if (isForked) this.#listener.onForked(ready.commit);
    const stored = this.#context.groupSettings;
    if (stored !== null && stored.origin !== ready.origin) {
      // The data folder was empty, so the peer has founded a new group in it.
      attempt.markFailed(DATA_IS_GONE);
      await this.#fail(attempt, DATA_IS_GONE);
      return;
    }
    const selfPerson = (this.#selfPerson = personKeyOf(ready));
    const onFailed = (error: PeerError): void => this.#onFatal(attempt, error);
    const openGroup = this.#deps.createOpenGroup({
      peerHandle,
      origin: ready.origin,
      selfPerson,
      wasTruncated: isForked || attempt.params.options?.damage !== undefined,
      onFailed,
    });
    if (await attempt.load(openGroup, stored?.topic, isCurrent))
      this.#enterOpenPhase(attempt.params, peerHandle, ready);
  }

  #enterOpenPhase(params: OpenParams, peerHandle: PeerHandle, ready: PeerReadyEvent): void {
    const phase = this.#phase;
    const { groupSettings } = this.#context;
    const hasWaited =
      groupSettings === null && phase.kind === 'joining' && params.target.kind !== 'device';
    const { origin, id, key, port } = ready;
    const status = peerHandle.status();
    const self = rememberGroup(this.#context, params, ready, status);
    this.#deps.logger.info('group-open', { group: origin, id, port });
    // On this phase change the renderer requests a snapshot, which covers all earlier events.
    this.#setPhase({
      kind: 'open',
      self,
      key,
      ...(status.person && { person: status.person }),
      origin,
      ...(this.#dueFork === null && this.#announcedFork && { forkedBy: this.#announcedFork.by }),
    });
    this.#listener.onOpened(peerHandle, hasWaited);
    this.#forkIfDue();
  }

  #setPhase(phase: GroupPhase): void {
    this.#phase = phase;
    this.#context.emit({ kind: 'phase-changed', payload: phase });
    this.#context.onCardChanged();
    if (phase.kind !== 'opening') for (const resume of this.#awaitingOpening.splice(0)) resume();
  }

  /** Closes the peer at once, and deletes its folder unless the group is stored or `keepsFolder`. */
  async #discard(attempt: OpeningAttempt, keepsFolder = false): Promise<void> {
    const { ref, settingsStore } = this.#context;
    await attempt.close();
    // The file may still have a join that is cancelled. Without its key, the next start would join as a second person.
    const mayBeResumed =
      settingsStore.writer.unsaved.length > 0 &&
      settingsStore.joins().every((join) => join.ref !== ref);
    if (this.#context.groupSettings === null && !keepsFolder && !mayBeResumed)
      await removeFolder(settingsStore.folderOf(ref), this.#deps.logger);
  }
}
