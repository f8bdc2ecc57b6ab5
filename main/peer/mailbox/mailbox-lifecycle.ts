/**
 * Decides when the mailbox runs: it loads the store, and runs running-mailbox.ts while the group has relays and this peer takes part. Otherwise the mailbox costs
 * nothing.
 */
import type { Timer } from '#platform/runtime';
import type { PeerError } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import { hasTrait, MAILBOX } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import { hasPublicRelay } from '../../../shared/mailbox/club-server.ts';
import { MAILBOX_KEY } from '../../../shared/record/record-types.ts';
import type { Situation } from '../../../shared/recovery/stance.ts';
import { MAIL_FETCH_TIMEOUT_MS } from '../../../shared/status/mailbox.ts';
import { must } from '../../../shared/util/assert.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import { uncommittedOnDisk } from '../group/history.ts';
import { consentOf } from '../peer-options.ts';
import type { MailDebts } from '../services/debts.ts';
import { guardedRelays } from './guarded-relays.ts';
import { isReturning } from './joining/returning.ts';
import type { RunningMailboxDeps, MailContext } from './mail-parts.ts';
import type { RunningMailbox } from './running-mailbox.ts';
import type { MailStore } from './mail-store.ts';
import type { MailPushSender, MailPushSenderOwner } from './mail-push-sender.ts';
import type { ServerCommands } from './server-commands.ts';
import { VoterCheckpoints } from './checkpoints/voter-checkpoints.ts';
import type { StateWriter } from '../../util/state-writer.ts';

/** How long a peer that quits waits for its last posts. */
const FLUSH_TIMEOUT_MS = 2_000;

export interface MailboxDeps extends RunningMailboxDeps {
  readonly writer: StateWriter;
  readonly onDebts: (debts: MailDebts) => void;
  readonly loadPushSender: (owner: MailPushSenderOwner) => Promise<MailPushSender>;
}

interface MailboxLifecycleContext extends Pick<
  MailContext,
  'onChange' | 'subscription' | 'topology'
> {
  readonly servers: ServerCommands;
}

export class MailboxLifecycle {
  readonly #deps: MailboxDeps;
  readonly #context: MailboxLifecycleContext;
  readonly #checkpoints: VoterCheckpoints;
  #mailStore: MailStore | null = null;
  #running: RunningMailbox | null = null;
  #isSwitching = false;
  #isClosed = false;
  #switching: Promise<void> = Promise.resolve();
  #hasWithdrawn = false;
  #hasResumedOptOut = false;
  #hasAskedForRefill = false;
  #backlogTimer: Timer | null = null;
  #isFetching = false;

  constructor(deps: MailboxDeps, context: MailboxLifecycleContext) {
    this.#deps = deps;
    this.#context = context;
    this.#checkpoints = new VoterCheckpoints(deps);
  }

  /** Null while the mailbox does not run. */
  get running(): RunningMailbox | null {
    return this.#running;
  }

  /** Null until the mailbox is first needed. */
  get mailStore(): MailStore | null {
    return this.#mailStore;
  }

  /** See `MailboxStatus.isFetching`. */
  get isFetching(): boolean {
    return this.#isFetching;
  }

  get reading(): Situation['mail'] {
    if (this.#backlogTimer !== null) return 'awaited';
    if (!this.isOn || !this.isParticipating) return 'off';
    return this.#isFetching ? 'unread' : 'read';
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Whether the group has chosen at least one relay. */
  get isOn(): boolean {
    return !this.#deps.directories.mail.isEmpty && this.#context.topology.relays.length > 0;
  }

  /** False if this app uses no mailbox, the user has opted out or has yet to agree, or the peer can't write. */
  get isParticipating(): boolean {
    return this.isWilling && !this.awaitsConsent;
  }

  /** Whether only the user's yes to public servers keeps this peer out of the mailbox. */
  get awaitsConsent(): boolean {
    if (consentOf(this.#deps.options) !== 'unanswered' || !this.isWilling) return false;
    const joinRelays = this.#mailStore?.data.joining?.relays ?? [];
    return (
      (this.isOn || this.#isJoining) &&
      (hasPublicRelay(joinRelays) || this.#context.topology.hasPublicServers)
    );
  }

  /** Like {@link isParticipating}, but also true while the user has yet to agree. */
  get isWilling(): boolean {
    return (
      this.#deps.mailboxOptions !== null &&
      this.#mailStore?.data.isOut !== true &&
      consentOf(this.#deps.options) !== 'out' &&
      !this.#deps.lifecycle.isReadOnly
    );
  }

  get shouldRun(): boolean {
    return this.isParticipating && (this.isOn || this.#isJoining);
  }

  get #isJoining(): boolean {
    return (
      (this.#mailStore?.data.joining ?? null) !== null &&
      (this.#deps.runner.commitIndex === 0 || isReturning(this.#deps))
    );
  }

  async open(): Promise<void> {
    const { group, parsedLink, mailboxOptions, store } = this.#deps;
    const needsWelcome = group.knownGroup === null || isReturning(this.#deps);
    const inviteRelays = needsWelcome ? (parsedLink?.relays ?? []) : [];
    const mayBeJoining =
      group.knownGroup !== null &&
      store.stored.group !== null &&
      (store.stored.durable?.commitIndex ?? 0) === 0;
    const isWanted =
      mailboxOptions !== null &&
      (inviteRelays.length > 0 || (mailboxOptions.choose ?? []).length > 0 || mayBeJoining);
    const mailStore = this.isOn || isWanted ? await this.loadMailStore() : null;
    if (mailStore === null) return;
    if (parsedLink !== null && inviteRelays.length > 0) {
      mailStore.beginJoin(parsedLink.bearerInvite.invite.key, inviteRelays);
      // Persist the relays now: once the group is stored, a restart has no invite link from which to read them.
      await mailStore.save();
    } else if (mayBeJoining) mailStore.rewind(wallNow());
    const { damage, repair } = this.#deps.recovery.current;
    if (repair !== null && repair.cuts > 0 && repair.after === store.stored.durable?.commitIndex) {
      mailStore.forgetAfter(repair.after);
      mailStore.requireReceipt('refill');
    }
    // Each letter names the holes.
    const { areRightsUnknown, holes } = this.#deps.missingRecords;
    if (areRightsUnknown || (holes.length > 0 && damage?.isOpen === true))
      mailStore.requireReceipt('due');
    const { durable, metadata } = store.stored;
    // An earlier start may have dropped the records in letters, while the members' rights were unknown.
    if (damage?.isOpen === true && !areRightsUnknown && metadata?.stale !== 'damaged')
      mailStore.requireReceipt('refill');
    if (metadata?.stale === 'damaged' && durable !== null) {
      const uncommitted = new Set(uncommittedOnDisk(durable).map(({ id }) => id));
      mailStore.keepOwnRecords(durable.commitIndex, uncommitted);
      await mailStore.save();
    }
    this.#isFetching = this.isOn && this.isParticipating;
    this.#context.onChange();
    this.#deps.guard(() => this.startOrStop());
    if (!this.#isFetching) return;
    this.#backlogTimer = setTimeout(() => this.#releaseReplica(), MAIL_FETCH_TIMEOUT_MS);
  }

  afterStart(): void {
    this.#restoreCheckpoint();
    this.introduceVoters();
    if (this.#mailStore !== null) this.#context.servers.applyOptions(this.#mailStore);
  }

  /** See `VoterCheckpoints`. */
  introduceVoters(): void {
    if (this.isOn) this.#checkpoints.writeIfOwed();
  }

  /**
   * Gives the stored checkpoint to the replica. A restarted replica forgets that it is behind a checkpoint (M6), and the relays may have
   * lost the checkpoint's letter.
   */
  #restoreCheckpoint(): void {
    const stored = this.#mailStore?.data.checkpoint ?? null;
    if (stored === null) return;
    const { by, hash, seq } = stored;
    const mail = { kind: 'checkpoint', by, seq, hash: bytesOfHex(hash) } as const;
    this.#deps.runner.queueAndSchedule({ kind: 'mail', mail });
  }

  #onBacklogApplied(): void {
    this.#releaseReplica();
    if (this.#isFetching && this.#mailStore?.hasReadRelay === true) {
      this.#isFetching = false;
      this.#context.onChange();
    }
    if (this.#deps.recovery.current.doubt !== null) this.#deps.runner.schedule();
  }

  /** Ends the replica's wait for mail at startup. Called once the backlog is applied, or on timeout. */
  #releaseReplica(): void {
    if (this.#backlogTimer === null) return;
    clearTimeout(this.#backlogTimer);
    this.#backlogTimer = null;
    this.#deps.runner.schedule();
  }

  async loadMailStore(): Promise<MailStore | null> {
    const { folder, group, logger, writer } = this.#deps;
    const { id } = group;
    if (this.#mailStore !== null || id === null) return this.#mailStore;
    const { MailStore } = await import('./mail-store.ts');
    const from = group.knownGroup?.roots.fork?.from;
    const commit = this.#deps.store.stored.durable?.commitIndex ?? 0;
    const fork = from === undefined ? null : { commit, from };
    const mailStore = await MailStore.load(folder, id, logger, { fork, writer });
    if (this.#mailStore === null && mailStore.damage !== null)
      this.#recover(mailStore, mailStore.damage);
    this.#mailStore ??= mailStore;
    this.#mailStore.readAs(group.protocol);
    for (const [device, protocol] of Object.entries(mailStore.data.protocols))
      group.trackProtocol(device, protocol);
    return this.#mailStore;
  }

  /**
   * Restores cautious settings after `mailbox.json` was damaged. The device takes part only if its published keys show that it did
   * before. The options' `choose` lists count as applied, so that they can't override an admin's later choice.
   */
  #recover(mailStore: MailStore, damage: PeerError): void {
    const { directories, group, lifecycle, mailboxOptions } = this.#deps;
    mailStore.updateSettings({
      isOut: this.isOn && directories.mail.deviceOf(group.self) === null,
      chosen: [...(mailboxOptions?.choose ?? [])],
      chosenServers: [...(mailboxOptions?.fileServers?.choose ?? [])],
    });
    lifecycle.emit({ kind: 'error', error: damage });
  }

  afterTurn(ready: Ready, hasStatusChanged: boolean): void {
    const { committed, events, status } = ready;
    if (this.#deps.directories.mail.isEmpty && this.#mailStore === null) return;
    if (committed.length === 0 && events.length === 0 && !hasStatusChanged)
      return this.#running?.onQuietTurn();
    // This peer has changed the voter set or begun to lead, or the group has just switched the mailbox on.
    const { self } = this.#deps.group;
    if (
      committed.some(({ author, body, kind }) =>
        kind === 'message' && recordTypeOf(body) === MAILBOX
          ? status?.role === 'leader' || author === self
          : author === self && (kind !== 'message' || this.#running === null),
      )
    )
      this.introduceVoters();
    this.#mailStore?.trackTurn(ready, self);
    const forwarded = committed.findLast(
      ({ author, body, kind }) =>
        kind === 'message' &&
        !hasTrait(recordTypeOf(body), 'bookkeeping') &&
        this.#context.topology.isOnlineElsewhere(author),
    );
    if (forwarded !== undefined) this.#mailStore?.machine.onForwarded(forwarded.seq);
    if (events.some(({ kind }) => kind === 'durable')) this.#running?.retryRelays();
    if (status?.stale === true) this.#askForRefill();
    // This peer may just have been made admin.
    if (this.#mailStore !== null) this.#context.servers.applyOptions(this.#mailStore);
    if (this.#running !== null && this.#mailStore?.data.isOptingOut && !this.#hasResumedOptOut)
      this.#deps.guard(() => this.setOptedOut(true));
    else if (this.#running !== null && this.shouldRun) this.#running.wake();
    else if (!this.#isSwitching) this.#deps.guard(() => this.startOrStop());
  }

  /**
   * Requests a refill, at most once per startup. Otherwise the other devices would not repost the lost records for days, because this
   * peer's earlier receipt has acknowledged them.
   */
  #askForRefill(): void {
    if (this.#mailStore === null || this.#hasAskedForRefill) return;
    this.#hasAskedForRefill = true;
    this.#mailStore.requireReceipt('refill');
  }

  async setOptedOut(isOut: boolean): Promise<void> {
    const mailStore = await this.loadMailStore();
    if (mailStore === null) return;
    // With `isOut` on the disk this device could not tell the others any more. Until then, a next start goes on from here.
    this.#hasResumedOptOut = true;
    if (isOut && this.#running !== null) {
      mailStore.updateSettings({ isOptingOut: true });
      await mailStore.save();
      if (mailStore.data.isOptingOut !== true) return;
    }
    mailStore.updateSettings({ isOut, isOptingOut: undefined });
    await this.startOrStop();
    await mailStore.save();
  }

  /** Starts or stops the running mailbox. Calls are serialised. */
  startOrStop(): Promise<void> {
    this.#isSwitching = true;
    const switching = this.#switching
      .then(() => this.#switchNow())
      .finally(() => {
        if (this.#switching === switching) this.#isSwitching = false;
      });
    return (this.#switching = switching);
  }

  async #switchNow(): Promise<void> {
    const mailStore = this.isOn ? await this.loadMailStore() : this.#mailStore;
    if (mailStore === null || this.#isClosed) return;
    this.#context.servers.applyOptions(mailStore);
    // An open question is not a no: mail for a device that has keys waits for the answer.
    if (!this.isWilling) await this.#withdrawKeys();
    // The group may switch again while the running mailbox starts or stops.
    while (!this.#isClosed && (this.#running !== null) !== this.shouldRun)
      await (this.#running === null ? this.#start(mailStore) : this.#stop(this.#running));
    // Nothing replaces or erases the keys while the mailbox does not run.
    if (!this.#isClosed && this.#running === null && !this.awaitsConsent)
      await mailStore.eraseKeys();
    this.#context.onChange();
  }

  async #stop(running: RunningMailbox): Promise<void> {
    await running.close();
    await running.clearSpools();
    this.#running = null;
  }

  async #start(mailStore: MailStore): Promise<void> {
    const { onChange, subscription, topology } = this.#context;
    const onBacklogApplied = (): void => this.#onBacklogApplied();
    const [{ RunningMailbox }, pool, pushSender] = await Promise.all([
      import('./running-mailbox.ts'),
      must(this.#deps.mailboxOptions, 'an active mailbox has options').relays(),
      this.#deps.loadPushSender({
        mail: mailStore.data,
        topology,
        isActive: () => this.isOn && this.isParticipating,
        isPageHidden: () => mailStore.machine.pacing.isPageHidden,
        wake: () => this.#running?.wake(),
        onAnswered: () => {
          if (mailStore.machine.pacing.isPageHidden) void mailStore.save();
          else mailStore.scheduleSave();
          onChange();
        },
      }),
      this.createWeeklyKey(mailStore),
    ]);
    if (this.#isClosed) return;
    const relays = guardedRelays(pool, this.#deps.guard);
    const context = {
      awaitsConsent: () => this.awaitsConsent,
      onBacklogApplied,
      onChange,
      subscription,
      topology,
    };
    this.#running = new RunningMailbox(this.#deps, { ...context, mailStore, relays, pushSender });
    this.#hasWithdrawn = false;
  }

  /** Does nothing if there is one. */
  createWeeklyKey(mailStore: MailStore): Promise<void> {
    const { directories, group } = this.#deps;
    const isFirst = !directories.mail.hasKeys(group.self);
    // Mail may wait for a key that is gone.
    if (!isFirst && mailStore.weeklyKeys.all.length === 0) mailStore.requireReceipt('refill');
    return mailStore.weeklyKeys.createIfMissing(isFirst);
  }

  /** Withdraws this device's mail keys, so that other members are not told that their messages await a peer that won't fetch them. */
  async #withdrawKeys(): Promise<void> {
    const { directories, group, lifecycle, outbox, runner } = this.#deps;
    if (this.#hasWithdrawn || runner.replica === null || !this.isOn) return;
    // Without any record, the admins would take this device for one that has missed their decision.
    const owesAnswer =
      !lifecycle.isReadOnly &&
      !directories.mail.hasKeys(group.self) &&
      directories.reach.choice(group.roster)?.isAnywhere === true;
    this.#hasWithdrawn = owesAnswer || directories.mail.deviceOf(group.self) !== null;
    if (this.#hasWithdrawn && !(await outbox.sendWithoutEvent(MAILBOX_KEY, { keys: null }))) return;
    // An earlier run may have written the record, and not posted it.
    if (this.#running !== null) await waitAtMost(this.#running.flush(), FLUSH_TIMEOUT_MS);
  }

  /** Flushes the running mailbox, after any start or stop that is under way. Resolves with false if the mailbox is off. */
  async flush(timeoutMs = FLUSH_TIMEOUT_MS): Promise<boolean> {
    if (this.#running === null && !this.#isSwitching) return false;
    const flushed = this.#switching.then(() => this.#running?.flush());
    await waitAtMost(flushed, timeoutMs);
    return true;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    if (this.#backlogTimer !== null) clearTimeout(this.#backlogTimer);
    await this.#running?.close();
    await this.#mailStore?.close();
  }
}
