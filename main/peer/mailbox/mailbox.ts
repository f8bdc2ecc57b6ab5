/**
 * A peer's mailbox: sealed envelopes on Nostr relays for members that are offline (docs/mailbox.md). This class is its API and reports its
 * status; `MailSupervisor` turns it on and off.
 */
import type { Timer } from '#platform/runtime';
import type { DeliveryReport } from '../../../shared/mailbox/machine.ts';
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import {
  MAIL_FETCH_TIMEOUT_MS,
  type MailboxStatus,
  type MailDelivery,
  type ServerProbe,
} from '../../../shared/status/mailbox.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import { type MailboxDeps, MailSupervisor } from './mail-supervisor.ts';
import { MailTopology } from './mail-topology.ts';
import { mailboxStatusOf } from './mailbox-status.ts';
import { ServerCommands } from './server-commands.ts';
import { VoterCheckpoints } from './voter-checkpoints.ts';

export class Mailbox implements StatusExtension {
  readonly servers: ServerCommands;
  readonly topology: MailTopology;
  readonly #deps: MailboxDeps;
  readonly #checkpoints: VoterCheckpoints;
  readonly #supervisor: MailSupervisor;
  #backlogTimer: Timer | null = null;
  #pushSubscription: Subscription | null | undefined;
  /** See `MailboxStatus.isFetching`. */
  #isFetching = false;
  #hasAskedForRefill = false;
  /** Null while the group does not use the mailbox. */
  #status: MailboxStatus | null = null;
  #reported = { status: 'null', deliveries: '[]' };

  constructor(deps: MailboxDeps) {
    this.#deps = deps;
    this.topology = new MailTopology(deps);
    this.#checkpoints = new VoterCheckpoints(deps);
    this.servers = new ServerCommands(deps, this.topology);
    this.#supervisor = new MailSupervisor(deps, {
      checkpoints: this.#checkpoints,
      servers: this.servers,
      topology: this.topology,
      subscription: () => this.#pushSubscription,
      onChange: () => this.#report(),
      onBacklogApplied: () => this.#onBacklogApplied(),
    });
  }

  extend(status: PeerStatus): PeerStatus {
    return this.#status === null ? status : { ...status, mailbox: this.#status };
  }

  /** Whether the group uses the mailbox, whether or not this peer takes part. */
  get isOn(): boolean {
    return this.#supervisor.isOn;
  }

  /** See `FileServerTransfers.reachesAllDevices`. */
  async carriesFile(message: MessageId): Promise<boolean> {
    return (await this.#supervisor.service?.transfers.reachesAllDevices(message)) === true;
  }

  /** Keeps this peer out of the mailbox, or lets it take part again, also after a restart. */
  async setOptedOut({ isOut }: { readonly isOut: boolean }): Promise<void> {
    const mailStore = await this.#supervisor.loadMailStore();
    if (mailStore === null || mailStore.data.isOut === isOut) return;
    mailStore.updateSettings({ isOut });
    await mailStore.save();
    await this.#supervisor.startOrStop();
  }

  /** See `OwnSubscription.publish`. */
  setSubscription(subscription: Subscription | null): void {
    this.#pushSubscription = subscription;
    this.#supervisor.service?.renewSubscription();
  }

  /** The user has written an early message. It goes out with the join request if it fits. */
  postGreetings(): void {
    this.#supervisor.service?.postGreetings();
  }

  /** Tests whether each of the group's relays keeps what it is given. Empty unless this peer takes part. */
  async probeRelays(): Promise<readonly ServerProbe[]> {
    const urls = this.#supervisor.service?.relays.map(({ url }) => url) ?? [];
    const relays = urls.length === 0 ? undefined : await this.#deps.options?.relays();
    return relays === undefined ? [] : Promise.all(urls.map((url) => relays.probe(url)));
  }

  /** Like {@link probeRelays}, for the group's file servers. */
  async probeFileServers(): Promise<readonly ServerProbe[]> {
    const urls = this.#supervisor.service === null ? [] : this.topology.fileServers;
    if (urls.length === 0) return [];
    const { probeFileServer } = await import('./file-servers/blossom-client.ts');
    const allowed = this.#deps.options?.fileServers?.allowed ?? [];
    return Promise.all(urls.map((url) => probeFileServer(url, allowed)));
  }

  deliveries(): readonly MailDelivery[] {
    return this.#deliveryReport().deliveries;
  }

  #deliveryReport(): DeliveryReport {
    const machine = this.#supervisor.mailStore?.machine;
    if (machine === undefined) return { deliveries: [], reposting: 0, unposted: 0, unwelcomed: 0 };
    return machine.deliveryReport(this.topology.view, wallNow());
  }

  /** A hidden browser tab may be stopped at any moment, so its messages are posted without the usual delays. */
  setHidden(isHidden: boolean): void {
    this.#supervisor.setHidden(isHidden);
  }

  /** The members, their mail keys and the relays, as signed records. A peer that keeps them can reconnect after losing its log. */
  async bootstrapRecords(): Promise<readonly Message[]> {
    const { bootstrapRecordsOf } = await import('./joining/welcome.ts');
    const { detached, history } = this.#deps;
    const log = history.snapshot();
    if (log === null) return [];
    const pending = [...detached.all(), ...log.uncommitted];
    return bootstrapRecordsOf(this.#deps, { commit: log.commit, pending });
  }

  /** Whether a device's mail shows that its app reads push subscriptions from letters. */
  readsSubscriptions(key: PeerKey): boolean {
    const data = this.#supervisor.mailStore?.data;
    return (data?.members[key]?.push ?? data?.subscriptions[key]) !== undefined;
  }

  /** Called when the user's read mark has advanced. The next receipt reports it. */
  trackReadMark(): void {
    this.#supervisor.service?.trackReadMark();
  }

  /** Resolves once each upload that is due has succeeded or failed. */
  async finishUploads(): Promise<void> {
    if (this.topology.fileServers.length === 0) return;
    await this.flush();
    await this.#supervisor.service?.transfers.flush();
  }

  /** Posts what the rate limit allows, for at most two seconds. */
  async flush(): Promise<void> {
    if (await this.#supervisor.flush()) this.#report();
  }

  /** Called after the log is replayed and before the replica starts. Resolves with whether the replica has to wait for its mail. */
  async open(): Promise<boolean> {
    const { group, invite, options, store } = this.#deps;
    const inviteRelays = group.knownGroup === null ? (invite?.relays ?? []) : [];
    const mayBeJoining =
      group.knownGroup !== null &&
      store.stored.group !== null &&
      (store.stored.durable?.commitIndex ?? 0) === 0;
    const isWanted =
      options !== null &&
      (inviteRelays.length > 0 || (options.choose ?? []).length > 0 || mayBeJoining);
    const mailStore = this.isOn || isWanted ? await this.#supervisor.loadMailStore() : null;
    if (mailStore === null) return false;
    if (invite !== null && inviteRelays.length > 0) {
      mailStore.beginJoin(invite.ticket.invite.key, inviteRelays);
      // Persist the relays now: once the group is stored, a restart has no invite link from which to read them.
      await mailStore.save();
    } else if (mayBeJoining) mailStore.rewind(wallNow());
    this.#isFetching = this.isOn && this.#supervisor.takesPart;
    this.#report();
    void this.#supervisor.startOrStop();
    if (!this.#isFetching) return false;
    this.#backlogTimer = setTimeout(() => this.#releaseReplica(), MAIL_FETCH_TIMEOUT_MS);
    return true;
  }

  /** Called once the replica has started and the outbox is open. */
  afterStart(): void {
    this.#restoreCheckpoint();
    if (this.#supervisor.mailStore !== null) this.servers.applyOptions(this.#supervisor.mailStore);
  }

  /**
   * Gives the stored checkpoint to the replica. A restarted replica forgets that it is behind a checkpoint (M6), and the relays may have
   * lost the checkpoint's letter.
   */
  #restoreCheckpoint(): void {
    const stored = this.#supervisor.mailStore?.data.checkpoint ?? null;
    if (stored === null) return;
    const { by, hash, seq } = stored;
    const checkpoint = { by, seq, hash: bytesOfHex(hash), promised: null, segment: null };
    const mail = { kind: 'checkpoint', ...checkpoint } as const;
    this.#deps.runner.queueAndSchedule({ kind: 'mail', mail });
  }

  /** Called after each turn of the replica. It needs `hasStatusChanged`, because `Ready.status` covers only the replica. */
  afterTurn(ready: Ready, hasStatusChanged: boolean): void {
    const { committed, events, status } = ready;
    if (this.#deps.directories.mail.isEmpty && this.#supervisor.mailStore === null) return;
    // Report the change from `joining` to `on` at once, not at the service's next refresh, because commands check `status.state`. This must
    // precede the early return below: applying a welcome changes nothing in `Ready`.
    if (this.#status?.state === 'joining' && this.isOn) this.#report();
    if (committed.length === 0 && events.length === 0 && !hasStatusChanged) return;
    for (const entry of committed)
      if (entry.kind === 'voters') this.#checkpoints.onVoterSet(entry, this.isOn);
    this.#supervisor.mailStore?.trackTurn(ready, this.#deps.group.self);
    if (status?.stale === true) this.#askForRefill();
    this.#supervisor.wake();
  }

  /**
   * Requests a refill, at most once per startup. Otherwise the other devices would not repost the lost records for days, because this
   * peer's earlier receipt has acknowledged them.
   */
  #askForRefill(): void {
    if (this.#supervisor.mailStore === null || this.#hasAskedForRefill) return;
    this.#hasAskedForRefill = true;
    this.#supervisor.mailStore.requireReceipt('refill');
  }

  close(): Promise<void> {
    if (this.#backlogTimer !== null) clearTimeout(this.#backlogTimer);
    return this.#supervisor.close();
  }

  #onBacklogApplied(): void {
    this.#releaseReplica();
    if (!this.#isFetching || this.#supervisor.mailStore?.hasReadRelay !== true) return;
    this.#isFetching = false;
    this.#report();
  }

  /** Ends the replica's wait for mail at startup. Called once the backlog is applied, or on timeout. */
  #releaseReplica(): void {
    if (this.#backlogTimer === null) return;
    clearTimeout(this.#backlogTimer);
    this.#backlogTimer = null;
    this.#deps.runner.queueAndSchedule({ kind: 'mail', mail: { kind: 'read' } });
  }

  /** Emits the status and the deliveries, each only if it has changed. */
  #report(): void {
    const { group, lifecycle, status } = this.#deps;
    if (this.#supervisor.isClosed) return;
    const { deliveries, ...due } = this.#deliveryReport();
    this.#status = this.#currentStatus(due);
    const before = this.#reported;
    this.#reported = {
      status: JSON.stringify(this.#status),
      deliveries: JSON.stringify(deliveries),
    };
    if (this.#reported.deliveries !== before.deliveries)
      lifecycle.emit({ kind: 'mail-deliveries', deliveries });
    if (this.#reported.status === before.status) return;
    status.invalidate();
    // Emit the status directly for a joining peer, which has no replica whose turn would emit it.
    if (group.knownGroup === null) lifecycle.emit({ kind: 'status', status: status.current() });
  }

  #currentStatus(due: Omit<DeliveryReport, 'deliveries'>): MailboxStatus | null {
    const { isOn, mailStore, service, shouldRun, takesPart } = this.#supervisor;
    if (mailStore === null || !(isOn || shouldRun)) return null;
    const parts = { ...this.#deps, topology: this.topology, mailStore, service };
    return mailboxStatusOf({ ...parts, isOn, takesPart, isFetching: this.#isFetching, ...due });
  }
}
