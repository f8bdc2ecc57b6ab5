/**
 * A peer's mailbox: sealed envelopes on Nostr relays for members that are offline (docs/mailbox.md). This class is its API, and turns it on
 * and off: it loads and starts mail-service.ts while the group has relays and this peer takes part, and costs nothing otherwise.
 */
import type { Timer } from '#platform/runtime';
import { must } from '../../../shared/assert.ts';
import type { DeliveryReport } from '../../../shared/mailbox/machine.ts';
import {
  BACKLOG_MS,
  type MailboxStatus,
  type MailDelivery,
  type RelayProbe,
} from '../../../shared/mailbox/status.ts';
import type { MessageId, PeerError, PeerKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import { encodeMailKeys } from '../../../shared/record/mailbox.ts';
import { MAILBOX_KEY } from '../../../shared/record/record-types.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { uncommittedInReplica } from '../replica-host/history.ts';
import { withTimeout } from '../../util/with-timeout.ts';
import { MailTopology } from './mail-topology.ts';
import type { MailServiceDeps } from './mail-parts.ts';
import type { MailService } from './mail-service.ts';
import type { MailStore } from './mail-store.ts';
import { mailboxStatusOf } from './mailbox-status.ts';
import type { OpenRinging } from './ringing.ts';
import { ServerCommands } from './server-commands.ts';
import { VoterCheckpoints } from './voter-checkpoints.ts';

/** How long a peer that quits waits for its last posts. */
const FLUSH_MS = 2_000;

export interface MailboxDeps extends MailServiceDeps {
  readonly openRinging: OpenRinging;
}

export class Mailbox {
  readonly servers: ServerCommands;
  readonly #deps: MailboxDeps;
  readonly #topology: MailTopology;
  readonly #checkpoints: VoterCheckpoints;
  #mailStore: MailStore | null = null;
  #service: MailService | null = null;
  #switching: Promise<void> = Promise.resolve();
  #isSwitching = false;
  #backlogTimer: Timer | null = null;
  #pushSubscription: Subscription | null | undefined;
  /** See `MailboxStatus.isFetching`. */
  #isFetching = false;
  #hasWithdrawn = false;
  #hasAskedForRefill = false;
  #isClosed = false;
  #status: MailboxStatus | null = null;
  #reported = { status: 'null', deliveries: '[]' };

  constructor(deps: MailboxDeps) {
    this.#deps = deps;
    this.#topology = new MailTopology(deps);
    this.#checkpoints = new VoterCheckpoints(deps);
    this.servers = new ServerCommands(deps, this.#topology);
  }

  /** Null while the group does not use the mailbox. */
  get status(): MailboxStatus | null {
    return this.#status;
  }

  /** Whether the group uses the mailbox, whether or not this peer takes part. */
  get isOn(): boolean {
    return !this.#deps.directories.mail.isEmpty && this.#topology.relays.length > 0;
  }

  /** See `BlobService.reachesAllDevices`. */
  async carriesFile(message: MessageId): Promise<boolean> {
    return (await this.#service?.blobs.reachesAllDevices(message)) === true;
  }

  /** Keeps this peer out of the mailbox, or lets it take part again, also after a restart. */
  async setOptedOut({ isOut }: { readonly isOut: boolean }): Promise<void> {
    const mailStore = await this.#loadMailStore();
    if (mailStore === null || mailStore.data.isOut === isOut) return;
    mailStore.updateSettings({ isOut });
    await mailStore.save();
    await this.#startOrStop();
  }

  /** See `Push.publish`. */
  setSubscription(subscription: Subscription | null): void {
    this.#pushSubscription = subscription;
    this.#service?.renewSubscription();
  }

  /** The user has written an early message. It goes out with the join request if it fits. */
  postGreetings(): void {
    void this.#service?.joiner?.requester.postIfDue();
  }

  /** Tests whether each of the group's relays keeps what it is given. Empty unless this peer takes part. */
  async probe(): Promise<readonly RelayProbe[]> {
    const urls = this.#service?.relays.map(({ url }) => url) ?? [];
    const relays = urls.length === 0 ? undefined : await this.#deps.options?.relays();
    return relays === undefined ? [] : Promise.all(urls.map((url) => relays.probe(url)));
  }

  /** Like {@link probe}, for the group's file servers. */
  async probeFileServers(): Promise<readonly RelayProbe[]> {
    const urls = this.#service === null ? [] : this.#topology.fileServers;
    if (urls.length === 0) return [];
    const { probeFileServer } = await import('./file-servers/blossom-client.ts');
    const allowed = this.#deps.options?.fileServers?.allowed ?? [];
    return Promise.all(urls.map((url) => probeFileServer(url, allowed)));
  }

  deliveries(): readonly MailDelivery[] {
    return this.#deliveryReport().deliveries;
  }

  #deliveryReport(): DeliveryReport {
    const machine = this.#mailStore?.machine;
    if (machine === undefined) return { deliveries: [], unposted: 0 };
    return machine.deliveryReport(this.#topology.view, wallNow());
  }

  /** A hidden browser tab may be stopped at any moment, so its messages are posted without the usual delays. */
  setHidden(isHidden: boolean): void {
    if (this.#mailStore !== null) this.#mailStore.machine.pacing.isPageHidden = isHidden;
    if (isHidden) this.#service?.onHidden();
    this.#service?.wake();
  }

  /** The members, their mail keys and the relays, as signed records. A peer that keeps them can reconnect after losing its log. */
  async bootstrapRecords(): Promise<readonly Message[]> {
    const { bootstrapRecordsOf } = await import('./welcome.ts');
    const { core, detached } = this.#deps;
    const log = core.replica?.inspect();
    if (log === undefined) return [];
    const pending = [...detached.all(), ...uncommittedInReplica(log)];
    return bootstrapRecordsOf(this.#deps, { commit: log.commitIndex, pending });
  }

  /** Whether a device's mail shows that its app takes push subscriptions from letters. */
  readsSubscriptions(key: PeerKey): boolean {
    const data = this.#mailStore?.data;
    return (data?.members[key]?.push ?? data?.subscriptions[key]) !== undefined;
  }

  /** Called when the user's read mark has advanced. The next receipt reports it. */
  trackReadMark(): void {
    this.#service?.trackReadMark();
  }

  /** Resolves once each upload that is due has succeeded or failed. */
  async finishUploads(): Promise<void> {
    if (this.#topology.fileServers.length === 0) return;
    await this.flush();
    await this.#service?.blobs.flush();
  }

  /** Posts what the rate limit allows, for at most two seconds. */
  async flush(): Promise<void> {
    if (this.#service === null && !this.#isSwitching) return;
    await withTimeout(
      this.#switching.then(() => this.#service?.flush()),
      FLUSH_MS,
    );
    this.#report();
  }

  /** Called after the log is replayed and before the replica starts. Resolves with whether the replica has to wait for its mail. */
  async open(): Promise<boolean> {
    const { group, invite, options, store } = this.#deps;
    const inviteRelays = group.known === null ? (invite?.relays ?? []) : [];
    const mayBeJoining =
      group.known !== null &&
      store.stored.group !== null &&
      (store.stored.durable?.commitIndex ?? 0) === 0;
    const isWanted =
      options !== null &&
      (inviteRelays.length > 0 || (options.choose ?? []).length > 0 || mayBeJoining);
    const mailStore = this.isOn || isWanted ? await this.#loadMailStore() : null;
    if (mailStore === null) return false;
    if (invite !== null && inviteRelays.length > 0) {
      mailStore.beginJoin(invite.ticket.invite.key, inviteRelays);
      // Once the group is stored, a start has no invite link to take the relays from.
      await mailStore.save();
    } else if (mayBeJoining) mailStore.rewind(wallNow());
    this.#isFetching = this.isOn && this.#takesPart;
    this.#report();
    void this.#startOrStop();
    if (!this.#isFetching) return false;
    this.#backlogTimer = setTimeout(() => this.#releaseReplica(), BACKLOG_MS);
    return true;
  }

  /** Called once the replica has started and the outbox is open. */
  afterStart(): void {
    this.#restoreCheckpoint();
    if (this.#mailStore !== null) this.servers.applyOptions(this.#mailStore);
  }

  /** The replica forgets at a restart that it is behind a checkpoint (M6), and the relays may have lost that letter. */
  #restoreCheckpoint(): void {
    const stored = this.#mailStore?.data.checkpoint ?? null;
    if (stored === null) return;
    const { by, hash, seq } = stored;
    const checkpoint = { by, seq, hash: bytesOfHex(hash), promised: null, run: null };
    this.#deps.core.queueAndSchedule({ kind: 'mail', mail: { kind: 'checkpoint', ...checkpoint } });
  }

  /** Called after each turn of the replica. What is due depends on the whole status, also on the parts that the replica does not know. */
  afterTurn({ committed, events, status }: Ready, hasStatusChanged: boolean): void {
    if (this.#deps.directories.mail.isEmpty && this.#mailStore === null) return;
    // Commands depend on `status.state`, so the change from `joining` to `on` can't wait for the service's next refresh. This comes before
    // the next check, because a welcome changes nothing in `Ready`.
    if (this.#status?.state === 'joining' && this.isOn) this.#report();
    if (committed.length === 0 && events.length === 0 && !hasStatusChanged) return;
    const service = this.#service;
    const deliveries = this.#mailStore?.machine.deliveries;
    for (const event of events) if (event.kind === 'accepted') deliveries?.accepted(event.message);
    for (const entry of committed) {
      if (entry.kind === 'voters') this.#checkpoints.onVoterSet(entry, this.isOn);
      else if (entry.author === this.#deps.group.self) deliveries?.committed(entry);
    }
    if (status !== null) this.#mailStore?.trackQuorum(status.established);
    if (status?.stale === true) this.#askForRefill();
    if (service !== null && this.#shouldRun) service.wake();
    else if (!this.#isSwitching) void this.#startOrStop();
  }

  /**
   * Requests a refill, once per run. The other devices hold this peer's receipt for the records that it has lost, and would
   * not repost them for days.
   */
  #askForRefill(): void {
    if (this.#mailStore === null || this.#hasAskedForRefill) return;
    this.#hasAskedForRefill = true;
    this.#mailStore.requireReceipt('refill');
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    if (this.#backlogTimer !== null) clearTimeout(this.#backlogTimer);
    await this.#service?.close();
    await this.#mailStore?.save();
  }

  get #takesPart(): boolean {
    return (
      this.#deps.options !== null &&
      this.#mailStore?.data.isOut !== true &&
      !this.#deps.lifecycle.isReadOnly
    );
  }

  get #shouldRun(): boolean {
    const isJoining =
      (this.#mailStore?.data.joining ?? null) !== null && this.#deps.core.commitIndex === 0;
    return this.#takesPart && (this.isOn || isJoining);
  }

  async #loadMailStore(): Promise<MailStore | null> {
    const { folder, group, logger } = this.#deps;
    const { id } = group;
    if (this.#mailStore !== null || id === null) return this.#mailStore;
    const { MailStore } = await import('./mail-store.ts');
    const mailStore = await MailStore.load(folder, id, logger);
    this.#checkpoints.trackStoredVoters();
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

  /** Starts or stops the service. Calls are serialised. */
  #startOrStop(): Promise<void> {
    this.#isSwitching = true;
    const switching = this.#switching
      .then(() => this.#switchNow())
      .finally(() => {
        if (this.#switching === switching) this.#isSwitching = false;
      });
    return (this.#switching = switching);
  }

  async #switchNow(): Promise<void> {
    const mailStore = this.isOn ? await this.#loadMailStore() : this.#mailStore;
    if (mailStore === null || this.#isClosed) return;
    this.servers.applyOptions(mailStore);
    if (!this.#takesPart) await this.#withdrawKeys();
    // The group may switch again while the service starts or stops.
    while (!this.#isClosed && (this.#service !== null) !== this.#shouldRun)
      await (this.#service === null ? this.#start(mailStore) : this.#stop(this.#service));
    this.#report();
  }

  async #stop(service: MailService): Promise<void> {
    await service.close();
    await service.blobs.clearSpools();
    this.#service = null;
  }

  async #start(mailStore: MailStore): Promise<void> {
    const [{ MailService }, relays, ringing] = await Promise.all([
      import('./mail-service.ts'),
      must(this.#deps.options, 'an active mailbox has options').relays(),
      this.#deps.openRinging({
        topology: this.#topology,
        mailStore,
        wake: () => this.#service?.wake(),
      }),
    ]);
    if (this.#isClosed) return;
    const owner = {
      relays,
      ringing,
      topology: this.#topology,
      mailStore,
      subscription: () => this.#pushSubscription,
      onChange: () => this.#report(),
      onBacklogApplied: () => {
        this.#releaseReplica();
        const { cursors, relays: urls } = mailStore.machine;
        if (!this.#isFetching || !urls.some((url) => cursors.isSynced(url))) return;
        this.#isFetching = false;
        this.#report();
      },
    };
    this.#service = new MailService(this.#deps, owner);
    this.#hasWithdrawn = false;
  }

  /** Withdraws this device's mail keys, so that other members are not told that their messages await a peer that won't fetch them. */
  async #withdrawKeys(): Promise<void> {
    const { core, directories, group, outbox } = this.#deps;
    if (
      this.#hasWithdrawn ||
      core.replica === null ||
      !this.isOn ||
      directories.mail.deviceOf(group.self) === null
    )
      return;
    this.#hasWithdrawn = true;
    if (!(await outbox.trySendAutomatic(MAILBOX_KEY, encodeMailKeys(null)))) return;
    if (this.#service !== null) await withTimeout(this.#service.flush(), FLUSH_MS);
  }

  /** The replica waits at its start until the mail is applied, or the time for that is up. */
  #releaseReplica(): void {
    if (this.#backlogTimer === null) return;
    clearTimeout(this.#backlogTimer);
    this.#backlogTimer = null;
    this.#deps.core.queueAndSchedule({ kind: 'mail', mail: { kind: 'read' } });
  }

  /** Emits the status and the deliveries, each only if it has changed. */
  #report(): void {
    const { group, lifecycle, status } = this.#deps;
    if (this.#isClosed) return;
    const { deliveries, unposted } = this.#deliveryReport();
    this.#status = this.#currentStatus(unposted);
    const before = this.#reported;
    this.#reported = {
      status: JSON.stringify(this.#status),
      deliveries: JSON.stringify(deliveries),
    };
    if (this.#reported.deliveries !== before.deliveries)
      lifecycle.emit({ kind: 'mail-deliveries', deliveries });
    if (this.#reported.status === before.status) return;
    status.invalidate();
    // A joining peer has no replica, and so no turns.
    if (group.known === null) lifecycle.emit({ kind: 'status', status: status.current() });
  }

  #currentStatus(unposted: number): MailboxStatus | null {
    if (this.#mailStore === null || !(this.isOn || this.#shouldRun)) return null;
    const parts = { ...this.#deps, topology: this.#topology, service: this.#service };
    const flags = { isOn: this.isOn, takesPart: this.#takesPart, isFetching: this.#isFetching };
    return mailboxStatusOf({ ...parts, ...flags, mailStore: this.#mailStore, unposted });
  }
}
