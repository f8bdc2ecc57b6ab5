/**
 * Opens, reopens and stops one group's peer, and sets the session's phase (opening, joining, open, ended). It retries
 * under a new id after an id collision or a rollback. Only the current attempt counts: peer events of a cancelled one
 * are dropped.
 */
import { network } from '#platform/network';
import { t } from '../../../../shared/i18n/texts.ts';
import type { FormError, GroupPhase, PeerProfile } from '../../../../shared/ipc/contract.ts';
import type { PeerError, PeerId, PersonKey, Seq } from '../../../../shared/model.ts';
import type { PeerEvent } from '../../peer-event.ts';
import { err, ok, type Result } from '../../../../shared/result.ts';
import { wallNow } from '../../clock.ts';
import type { Logger } from '../../logger.ts';
import { forkDecisionOf, type ForkRequest } from '../../replica-host/membership/fork.ts';
import { randomJoinerId } from '../../replica-host/membership/ids.ts';
import type { StopMode, openPeer } from '../../assembly/peer.ts';
import { withTimeout } from '../../with-timeout.ts';
import type { EarlyMessages } from '../drafts/early-messages.ts';
import { ownMemberOf } from '../group-card.ts';
import { removeFolder } from '../group-folders.ts';
import { type OpenParams, prefillOf, type ReopenOverrides, reopenParams } from './opening.ts';
import type { PeerHandle, PeerOpener } from '../peer-handle.ts';
import type { OpenGroup } from '../open-group/open-group.ts';
import { warningText } from '../error-text.ts';
import type { OpeningAttempt, PeerReadyEvent } from './attempt.ts';
import { formErrorFor } from './form-errors.ts';
import { JoinProgress } from './join-progress.ts';
import { joinRouteOf, peerOptionsOf } from './join-route.ts';
import type { Prefill } from './onboarding-defaults.ts';
import type { SessionContext } from '../session/session-context.ts';

export interface GroupOpenerDeps {
  readonly openPeerHandle: PeerOpener<PeerHandle>;
  readonly logger: Logger;
  readonly earlyMessages: EarlyMessages;
  /** Called once the peer knows its group. The result lives as long as the attempt; `fail` ends the attempt. */
  readonly createOpenGroup: (
    peer: PeerHandle,
    identity: { readonly origin: string; readonly self: PersonKey },
    fail: (error: PeerError) => void,
  ) => OpenGroup;
  /** A new group could not be opened: see {@link GroupOpener.failure}. */
  readonly onOpenFailed: () => void;
  /** Passed to each peer that is opened. */
  readonly presence: PresenceHooks;
}

export type PresenceHooks = NonNullable<Parameters<typeof openPeer>[0]['presence']>;

/** The peer events that do not affect the phase. */
export type ContentEvent = Exclude<
  PeerEvent,
  { kind: 'closed' | 'error' | 'fork-offered' | 'ready' }
>;

export interface GroupOpenerListener {
  readonly onStarted: (peer: PeerHandle) => void;
  /** The peer was opened on a fork that branches off after this sequence number. */
  readonly onForked: (after: Seq) => void;
  /** The phase has become `open`. `hasWaited`: the group is new here, and the user had to wait for admission. */
  readonly onOpened: (peer: PeerHandle, hasWaited: boolean) => void;
  readonly onEvent: (event: ContentEvent) => void;
  readonly onStopping: (peer: PeerHandle) => void;
}

/** Why starting or joining failed, with the values that the user entered. */
export interface OpenFailure {
  readonly error: FormError;
  readonly prefill: Prefill;
  /** The device link, if this device tried to join with one; otherwise null. */
  readonly deviceLink: string | null;
}

/** Longest graceful leave; the peer promises 3 s, the rest is for closing files. */
const LEAVE_MAX_MS = 3_500;
const DATA_IS_GONE: PeerError = {
  code: 'CORRUPT',
  message:
    'The data of this group is gone from its folder. Leave the group here, and join it again.',
  fatal: true,
};

export class GroupOpener {
  readonly #session: SessionContext;
  readonly #deps: GroupOpenerDeps;
  readonly #listener: GroupOpenerListener;
  /** Identifies a fork that other members have made and this peer may follow. */
  #offeredFork: Uint8Array | null = null;
  #failure: OpenFailure | null = null;
  /** Resolves when all earlier peers of this group have closed. */
  #shutdowns: Promise<unknown> = Promise.resolve();

  constructor(session: SessionContext, deps: GroupOpenerDeps, listener: GroupOpenerListener) {
    this.#session = session;
    this.#deps = deps;
    this.#listener = listener;
  }

  /** Why a new group could not be opened, for the form to show; otherwise null. */
  get failure(): OpenFailure | null {
    return this.#failure;
  }

  /** No attempt has been made yet. */
  get isIdle(): boolean {
    return this.#session.attempt === null && this.#session.phase.kind === 'opening';
  }

  /** The current attempt's form values, to prefill the form again. */
  get prefill(): Prefill | null {
    return this.#session.attempt === null ? null : prefillOf(this.#session.attempt.params);
  }

  /** Resolves when the peer has started, or with the reason why it could not. Further progress shows in the phase. */
  open(params: OpenParams): Promise<Result<null, FormError>> {
    const attempt: OpeningAttempt = {
      params,
      started: Promise.resolve(),
      peer: null,
      ready: null,
      openGroup: null,
      isShown: false,
      fatalError: null,
      joinProgress: new JoinProgress(params),
    };
    this.#session.attempt = attempt;
    this.#failure = null;
    const invitedTo = params.route.kind === 'invite' ? params.route.groupId : null;
    this.#deps.earlyMessages.storeUnder(invitedTo ?? this.#session.ref);
    // A group stays on screen while it is reopened.
    if (this.#session.phase.kind !== 'open') this.#setPhase({ kind: 'opening' });
    const started = this.#start(attempt);
    attempt.started = started;
    return started;
  }

  /** Forks the group without members who never return, or follows another member's fork. */
  fork(how: ForkRequest['kind']): Promise<Result<null, FormError>> {
    const fork = forkDecisionOf(how, this.#offeredFork);
    this.#offeredFork = null;
    return fork === null ? Promise.resolve(ok(null)) : this.reopen({ fork });
  }

  /** Opens a stored group, after stopping its peer if that runs. */
  async reopen(overrides: ReopenOverrides = {}): Promise<Result<null, FormError>> {
    await this.stopPeer();
    const stored = this.#session.settings;
    if (stored === null) return err({ field: null, code: 'NOT_READY', message: t.errors.notOpen });
    // Another caller has reopened it meanwhile.
    if (this.#session.attempt !== null) return ok(null);
    return this.open(reopenParams(stored, overrides));
  }

  /**
   * Stops the peer with `Peer.stop`, gracefully if the others answer in time. Also waits for peers that are
   * still starting or closing.
   */
  async stopPeer(mode?: StopMode): Promise<void> {
    const attempt = this.#session.attempt;
    this.#session.attempt = null;
    await this.#trackShutdown(this.#stopPeerOf(attempt, mode));
  }

  async #stopPeerOf(attempt: OpeningAttempt | null, mode?: StopMode): Promise<void> {
    if (attempt === null) return;
    const { started, openGroup, peer, ready } = attempt;
    // `#start` notices the cancellation and closes the peer.
    if (peer === null) return withTimeout(started, LEAVE_MAX_MS);
    if (ready === null) return this.#discard(attempt, this.#awaitsWelcome());
    this.#listener.onStopping(peer);
    await withTimeout(
      Promise.all([
        openGroup?.files.discardFileImport(),
        peer.stop(mode),
        openGroup?.conversation.close(),
      ]),
      LEAVE_MAX_MS,
    );
  }

  #trackShutdown(work: Promise<void>): Promise<unknown> {
    this.#shutdowns = Promise.all([this.#shutdowns, work]);
    return this.#shutdowns;
  }

  async #start(attempt: OpeningAttempt): Promise<Result<null, FormError>> {
    const { anywhere, fork, groupName, profile, route } = attempt.params;
    const { earlyMessages, logger, openPeerHandle, presence } = this.#deps;
    const { ref, store } = this.#session;
    const data = store.folderOf(ref);
    const opened = await openPeerHandle(
      {
        data,
        ...profile,
        anywhere,
        groupName,
        ...peerOptionsOf(route),
        logger,
        presence,
        staysReadable: true,
        ...(route.kind === 'invite' && { early: earlyMessages }),
        ...(fork && { fork }),
        ...(attempt.params.isDirect === true && { isDirect: true }),
      },
      (event) => this.#onPeerEvent(attempt, event),
    );
    if (!opened.ok) return this.#fail(attempt, opened.error);
    attempt.peer = opened.value;
    this.#listener.onStarted(attempt.peer);
    if (this.#session.attempt !== attempt) {
      // Cancelled, or left, while the peer was starting.
      await this.#discard(attempt, this.#awaitsWelcome());
      return ok(null);
    }
    if (attempt.fatalError !== null) return this.#retryOrFail(attempt, attempt.fatalError);
    if (attempt.ready !== null) await this.#becomeOpen(attempt, attempt.peer, attempt.ready);
    else {
      attempt.joinProgress.applyMailboxStatus(attempt.peer.status().mailbox);
      this.#setPhase(attempt.joinProgress.phase);
    }
    return ok(null);
  }

  /** The welcome mail (the reply to a join request) is encrypted for the keys in the data folder, so the folder must survive a quit. */
  #awaitsWelcome(): boolean {
    const joins = this.#session.store.joins();
    return joins.some((join) => join.ref === this.#session.ref && joinRouteOf(join).link?.relays);
  }

  #onPeerEvent(attempt: OpeningAttempt, event: PeerEvent): void {
    if (attempt !== this.#session.attempt) return;
    if (
      event.kind === 'status' &&
      this.#session.phase.kind === 'joining' &&
      attempt.ready === null
    ) {
      const { joinProgress } = attempt;
      if (joinProgress.applyMailboxStatus(event.status.mailbox)) this.#setPhase(joinProgress.phase);
    }
    if (event.kind === 'ready') {
      attempt.ready = event;
      if (attempt.peer !== null) void this.#becomeOpen(attempt, attempt.peer, event);
    } else if (event.kind === 'error') {
      if (event.error.fatal || event.error.code === 'ROLLED_BACK')
        this.#onFatal(attempt, event.error);
      else this.#onWarning(attempt, event.error);
    } else if (event.kind === 'closed') {
      if (attempt.ready !== null && attempt.fatalError === null) this.#becomeEnded();
    } else if (event.kind === 'fork-offered') this.#onForkOffered(event);
    else this.#listener.onEvent(event);
  }

  /** Follows the fork automatically if this peer was online when it was made; otherwise asks the user. */
  #onForkOffered({
    by,
    followsAutomatically,
    roots,
  }: Extract<PeerEvent, { kind: 'fork-offered' }>): void {
    this.#offeredFork = roots;
    if (followsAutomatically) void this.fork('follow');
    else if (this.#session.phase.kind === 'open')
      this.#setPhase({ ...this.#session.phase, forkedBy: by });
  }

  #onWarning({ joinProgress }: OpeningAttempt, error: PeerError): void {
    const isOpen = this.#session.phase.kind === 'open';
    // The invite dialog shows this where it matters, and users who are offline know it anyway.
    if (isOpen && error.code === 'BLOCKED') return;
    // A member has closed their app. The member list already shows who is offline.
    if (isOpen && error.code === 'UNREACHABLE') return;
    // Clock skew that is found while joining still matters once the group is open.
    if (isOpen || error.code === 'CLOCK')
      this.#session.emit({
        kind: 'error-reported',
        payload: { ...error, message: warningText(error) },
      });
    if (!isOpen && joinProgress.applyWarning(error) && this.#session.phase.kind === 'joining')
      this.#setPhase(joinProgress.phase);
  }

  #onFatal(attempt: OpeningAttempt, error: PeerError): void {
    if (attempt.fatalError !== null) return;
    attempt.fatalError = error;
    // While the peer is starting, `#start` handles the error.
    if (attempt.peer !== null) void this.#retryOrFail(attempt, error);
  }

  #retryOrFail(attempt: OpeningAttempt, error: PeerError): Promise<Result<null, FormError>> {
    const isRandomIdTaken = error.code === 'ID_TAKEN' && !attempt.params.hasChosenId;
    if (isRandomIdTaken) return this.#retryWithId(attempt, randomJoinerId());
    // The peer has already stored a new id in its data folder.
    if (error.code === 'ROLLED_BACK') return this.#retryWithId(attempt, attempt.params.profile.id);
    return this.#fail(attempt, error);
  }

  /**
   * Retries under another id, because a member has taken this one or the data folder was restored from an old copy. The
   * peer keeps its own messages, and the window keeps its content meanwhile.
   */
  async #retryWithId(attempt: OpeningAttempt, id: PeerId): Promise<Result<null, FormError>> {
    const { openGroup, params, peer } = attempt;
    this.#deps.logger.info('another-id', { id: params.profile.id });
    await withTimeout(Promise.all([peer?.close(), openGroup?.conversation.close()]), LEAVE_MAX_MS);
    if (this.#session.attempt !== attempt) return ok(null);
    const profile = { ...params.profile, id, name: null };
    return this.open({ ...params, profile });
  }

  /** Ends an attempt after a fatal error. A group that is not stored yet is discarded, and only its error is kept. */
  async #fail(attempt: OpeningAttempt, error: PeerError): Promise<Result<null, FormError>> {
    const { params } = attempt;
    const isCurrent = this.#session.attempt === attempt;
    const isStored = this.#session.settings !== null;
    if (isCurrent) {
      this.#deps.logger.error('group-ended', { code: error.code, message: error.message });
      this.#session.attempt = null;
      if (isStored) this.#setPhase({ kind: 'ended', error });
    }
    await this.#trackShutdown(this.#discard(attempt));
    const { host, port } = params.profile;
    const isPortInUse = error.code === 'PORT_IN_USE';
    const freePort = isPortInUse ? await network.nextFreePort(host, port + 1) : null;
    const context = {
      byInvite: params.route.kind !== 'address',
      withCode: params.route.code !== null,
      known: isStored,
    };
    const formError = formErrorFor(error, params.profile, context, freePort);
    if (isCurrent && !isStored) {
      // No phase event: the window returns to the form, and never shows this group as ended.
      this.#session.phase = { kind: 'ended', error };
      this.#failure = {
        error: formError,
        prefill: prefillOf(params),
        deviceLink: params.route.kind === 'device' ? params.route.text : null,
      };
      this.#deps.onOpenFailed();
    }
    return err(formError);
  }

  async #becomeOpen(
    attempt: OpeningAttempt,
    peer: PeerHandle,
    ready: PeerReadyEvent,
  ): Promise<void> {
    const { group: origin, host, id, key, port } = ready;
    // A greeting (a text in the join request) can be final before this peer has stored it, and would then also stay in the
    // pending list.
    await peer.latestInstance.greetings.whenStored();
    if (attempt !== this.#session.attempt || attempt.fatalError !== null) return;
    if (attempt.params.fork !== undefined) this.#listener.onForked(peer.status().commit);
    const stored = this.#session.settings;
    if (stored !== null && stored.group !== origin) {
      // The data folder was empty, so the peer has founded a new group in it.
      attempt.fatalError = DATA_IS_GONE;
      await this.#fail(attempt, DATA_IS_GONE);
      return;
    }
    const openedAt = wallNow();
    const self = (this.#session.self = ready.person ?? key);
    attempt.openGroup = this.#deps.createOpenGroup(peer, { origin, self }, (error) =>
      this.#onFatal(attempt, error),
    );
    const { conversation } = attempt.openGroup;
    await conversation.begin(peer.latestInstance.history.pending());
    // A fork may have dropped the topic that was selected last.
    await conversation.show(
      peer.status().topics?.find(({ id }) => id === stored?.topic)?.id ?? null,
    );
    if (attempt !== this.#session.attempt || attempt.fatalError !== null) return;
    const name =
      attempt.params.profile.name ?? ownMemberOf(peer.status())?.name ?? stored?.name ?? '';
    const profile: PeerProfile = { id, name, host, port };
    this.#session.store.rememberGroup({
      // The user may have muted or pinned the group while it was opening.
      ...(this.#session.settings ?? {
        ...NEW_GROUP_SETTINGS,
        title: attempt.params.route.link?.name ?? '',
        openedAt,
        activeAt: openedAt,
        joinedAt: openedAt,
      }),
      ...profile,
      ref: this.#session.ref,
      group: origin,
    });
    this.#deps.logger.info('group-open', { group: origin, id, port });
    const hasWaited =
      stored === null &&
      this.#session.phase.kind === 'joining' &&
      attempt.params.route.kind !== 'device';
    // On this phase change the renderer requests a snapshot, which covers all earlier events.
    attempt.isShown = true;
    const { person } = peer.status();
    this.#setPhase({ kind: 'open', self: profile, key, ...(person && { person }), group: origin });
    this.#listener.onOpened(peer, hasWaited);
  }

  #becomeEnded(): void {
    void this.#session.attempt?.openGroup?.conversation.close();
    this.#session.attempt = null;
    this.#setPhase({ kind: 'ended', error: null });
  }

  #setPhase(phase: GroupPhase): void {
    this.#session.phase = phase;
    this.#session.emit({ kind: 'phase-changed', payload: phase });
    this.#session.onCardChanged();
  }

  /** Closes the peer at once, and deletes its folder unless the group is stored or `keepsFolder`. */
  async #discard({ openGroup, peer }: OpeningAttempt, keepsFolder = false): Promise<void> {
    const { ref, store } = this.#session;
    await withTimeout(Promise.all([peer?.close(), openGroup?.conversation.close()]), LEAVE_MAX_MS);
    if (this.#session.settings === null && !keepsFolder)
      await removeFolder(store.folderOf(ref), this.#deps.logger);
  }
}

const NEW_GROUP_SETTINGS = {
  readTo: null,
  notificationLevel: null,
  people: {},
  verifiedKeys: [],
  diverged: false,
} as const;
