/** Loads and runs mail-service.ts while the group has relays and this peer takes part. Otherwise the mailbox costs nothing. */
import type { PeerError } from '../../../shared/model.ts';
import { encodeMailKeys } from '../../../shared/record/mailbox.ts';
import { MAILBOX_KEY } from '../../../shared/record/record-types.ts';
import { must } from '../../../shared/util/assert.ts';
import { withTimeout } from '../../util/with-timeout.ts';
import type { MailServiceDeps, MailContext } from './mail-parts.ts';
import type { MailService } from './mail-service.ts';
import type { MailStore } from './mail-store.ts';
import type { Pusher, PusherOwner } from './pusher.ts';
import type { ServerCommands } from './server-commands.ts';
import type { VoterCheckpoints } from './voter-checkpoints.ts';

/** How long a peer that quits waits for its last posts. */
const FLUSH_TIMEOUT_MS = 2_000;

export interface MailboxDeps extends MailServiceDeps {
  readonly loadPusher: (owner: PusherOwner) => Promise<Pusher>;
}

interface MailSupervisorContext extends Omit<MailContext, 'mailStore' | 'relays' | 'pusher'> {
  readonly checkpoints: VoterCheckpoints;
  readonly servers: ServerCommands;
}

export class MailSupervisor {
  readonly #deps: MailboxDeps;
  readonly #context: MailSupervisorContext;
  #mailStore: MailStore | null = null;
  #service: MailService | null = null;
  #isSwitching = false;
  #isClosed = false;
  #switching: Promise<void> = Promise.resolve();
  #hasWithdrawn = false;

  constructor(deps: MailboxDeps, context: MailSupervisorContext) {
    this.#deps = deps;
    this.#context = context;
  }

  /** Null until it is first needed. */
  get mailStore(): MailStore | null {
    return this.#mailStore;
  }

  /** Null while the mailbox does not run. */
  get service(): MailService | null {
    return this.#service;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Whether the group has chosen at least one relay. */
  get isOn(): boolean {
    return !this.#deps.directories.mail.isEmpty && this.#context.topology.relays.length > 0;
  }

  /** False if this app uses no mailbox, the user has opted out, or the peer can't write. */
  get takesPart(): boolean {
    return (
      this.#deps.options !== null &&
      this.#mailStore?.data.isOut !== true &&
      !this.#deps.lifecycle.isReadOnly
    );
  }

  get shouldRun(): boolean {
    const isJoining =
      (this.#mailStore?.data.joining ?? null) !== null && this.#deps.runner.commitIndex === 0;
    return this.takesPart && (this.isOn || isJoining);
  }

  async loadMailStore(): Promise<MailStore | null> {
    const { folder, group, logger } = this.#deps;
    const { id } = group;
    if (this.#mailStore !== null || id === null) return this.#mailStore;
    const { MailStore } = await import('./mail-store.ts');
    const mailStore = await MailStore.load(folder, id, logger);
    this.#context.checkpoints.trackStoredVoters();
    if (this.#mailStore === null && mailStore.damage !== null)
      this.#recover(mailStore, mailStore.damage);
    this.#mailStore ??= mailStore;
    return this.#mailStore;
  }

  /**
   * Restores cautious settings after `mailbox.json` was damaged. The device takes part only if its published keys show that it did
   * before. The options' `choose` lists count as applied, so that they can't override an admin's later choice.
   */
  #recover(mailStore: MailStore, damage: PeerError): void {
    const { directories, group, lifecycle, options } = this.#deps;
    mailStore.updateSettings({
      isOut: this.isOn && directories.mail.deviceOf(group.self) === null,
      chosen: [...(options?.choose ?? [])],
      chosenServers: [...(options?.fileServers?.choose ?? [])],
    });
    lifecycle.emit({ kind: 'error', error: damage });
  }

  /** Call when the group has changed. Wakes the service, or starts or stops it. */
  wake(): void {
    if (this.#service !== null && this.shouldRun) this.#service.wake();
    else if (!this.#isSwitching) void this.startOrStop();
  }

  setHidden(isHidden: boolean): void {
    this.#mailStore?.machine.setHidden(isHidden);
    if (isHidden) this.#service?.onHidden();
    this.#service?.wake();
  }

  /** Starts or stops the service. Calls are serialised. */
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
    if (!this.takesPart) await this.#withdrawKeys();
    // The group may switch again while the service starts or stops.
    while (!this.#isClosed && (this.#service !== null) !== this.shouldRun)
      await (this.#service === null ? this.#start(mailStore) : this.#stop(this.#service));
    this.#context.onChange();
  }

  async #stop(service: MailService): Promise<void> {
    await service.close();
    await service.transfers.clearSpools();
    this.#service = null;
  }

  async #start(mailStore: MailStore): Promise<void> {
    const { onBacklogApplied, onChange, subscription, topology } = this.#context;
    const [{ MailService }, relays, pusher] = await Promise.all([
      import('./mail-service.ts'),
      must(this.#deps.options, 'an active mailbox has options').relays(),
      this.#deps.loadPusher({
        mail: mailStore.data,
        topology,
        isActive: () => this.isOn && this.takesPart,
        isPageHidden: () => mailStore.machine.pacing.isPageHidden,
        wake: () => this.#service?.wake(),
      }),
    ]);
    if (this.#isClosed) return;
    const context = { onBacklogApplied, onChange, subscription, topology };
    this.#service = new MailService(this.#deps, { ...context, mailStore, relays, pusher });
    this.#hasWithdrawn = false;
  }

  /** Withdraws this device's mail keys, so that other members are not told that their messages await a peer that won't fetch them. */
  async #withdrawKeys(): Promise<void> {
    const { directories, group, outbox, runner } = this.#deps;
    if (
      this.#hasWithdrawn ||
      runner.replica === null ||
      !this.isOn ||
      directories.mail.deviceOf(group.self) === null
    )
      return;
    this.#hasWithdrawn = true;
    if (!(await outbox.trySendAutomatic(MAILBOX_KEY, encodeMailKeys(null)))) return;
    if (this.#service !== null) await withTimeout(this.#service.flush(), FLUSH_TIMEOUT_MS);
  }

  /** Flushes the service, after any start or stop that is under way. Resolves with false if the mailbox is off. */
  async flush(): Promise<boolean> {
    if (this.#service === null && !this.#isSwitching) return false;
    const flushed = this.#switching.then(() => this.#service?.flush());
    await withTimeout(flushed, FLUSH_TIMEOUT_MS);
    return true;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#service?.close();
    await this.#mailStore?.save();
  }
}
