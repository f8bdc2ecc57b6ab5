/**
 * A peer's mailbox: sealed envelopes on Nostr relays for members that are offline (docs/mailbox.md). This class is its API and reports its
 * status; `MailSupervisor` turns it on and off.
 */
import type { DeliveryReport } from '../../../shared/mailbox/machine.ts';
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import type { MailboxStatus, MailDelivery, ServerProbe } from '../../../shared/status/mailbox.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { wallNow } from '../../util/clock.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import type { MailService } from './mail-service.ts';
import { type MailboxDeps, MailSupervisor } from './mail-supervisor.ts';
import { MailTopology } from './mail-topology.ts';
import { mailboxStatusOf } from './mailbox-status.ts';
import { ServerCommands } from './server-commands.ts';

export class Mailbox implements StatusExtension {
  readonly servers: ServerCommands;
  readonly topology: MailTopology;
  readonly #deps: MailboxDeps;
  readonly #supervisor: MailSupervisor;
  #pushSubscription: Subscription | null | undefined;
  /** Null while the group does not use the mailbox. */
  #status: MailboxStatus | null = null;
  #reported = { status: 'null', deliveries: '[]' };

  constructor(deps: MailboxDeps) {
    this.#deps = deps;
    this.topology = new MailTopology(deps);
    this.servers = new ServerCommands(deps, this.topology);
    this.#supervisor = new MailSupervisor(deps, {
      servers: this.servers,
      topology: this.topology,
      subscription: () => this.#pushSubscription,
      onChange: () => this.#report(),
    });
  }

  extend(status: PeerStatus): PeerStatus {
    return this.#status === null ? status : { ...status, mailbox: this.#status };
  }

  /** Null while the mailbox does not run. */
  get #service(): MailService | null {
    return this.#supervisor.service;
  }

  /** Whether the group uses the mailbox, whether or not this peer takes part. */
  get isOn(): boolean {
    return this.#supervisor.isOn;
  }

  /** Whether every device can get this file of the user from the file servers. False while the mailbox is off. */
  async reachesAllDevices(message: MessageId): Promise<boolean> {
    return (await this.#service?.transfers.reachesAllDevices(message)) === true;
  }

  /** Keeps this peer out of the mailbox, or lets it take part again, also after a restart. */
  setOptedOut({ isOut }: { readonly isOut: boolean }): Promise<void> {
    return this.#supervisor.setOptedOut(isOut);
  }

  /** Sets the push subscription that this device's letters carry; null withdraws it. */
  setSubscription(subscription: Subscription | null): void {
    this.#pushSubscription = subscription;
    this.#service?.renewSubscription();
  }

  /** The user has written an early message. It goes out with the join request if it fits. */
  postGreetings(): void {
    this.#service?.postGreetings();
  }

  /** Tests whether each of the group's relays keeps what it is given. Empty unless this peer takes part. */
  async probeRelays(): Promise<readonly ServerProbe[]> {
    const urls = this.#service?.relays.map(({ url }) => url) ?? [];
    const relays = urls.length === 0 ? undefined : await this.#deps.mailboxOptions?.relays();
    return relays === undefined ? [] : Promise.all(urls.map((url) => relays.probe(url)));
  }

  /** Like {@link probeRelays}, for the group's file servers. */
  async probeFileServers(): Promise<readonly ServerProbe[]> {
    const urls = this.#service === null ? [] : this.topology.fileServers;
    if (urls.length === 0) return [];
    const { probeFileServer } = await import('./file-servers/blossom-client.ts');
    const allowed = this.#deps.mailboxOptions?.fileServers?.allowed ?? [];
    return Promise.all(urls.map((url) => probeFileServer(url, allowed)));
  }

  deliveries(): readonly MailDelivery[] {
    return this.#deliveryReport().deliveries;
  }

  /** A hidden browser tab may be stopped at any moment, so its messages are posted without the usual delays. */
  setHidden(isHidden: boolean): void {
    this.#supervisor.mailStore?.machine.setHidden(isHidden);
    if (isHidden) this.#service?.onHidden();
    this.#service?.wake();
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
  onReadMarkAdvanced(): void {
    this.#service?.onReadMarkAdvanced();
  }

  /** Resolves once each upload that is due has succeeded or failed. */
  async finishUploads(): Promise<void> {
    if (this.topology.fileServers.length === 0) return;
    await this.flush();
    await this.#service?.transfers.flush();
  }

  /** Posts what the rate limit allows, for at most two seconds. */
  async flush(): Promise<void> {
    if (await this.#supervisor.flush()) this.#report();
  }

  /** Called after the log is replayed and before the replica starts. Resolves with whether the replica has to wait for its mail. */
  open(): Promise<boolean> {
    return this.#supervisor.open();
  }

  /** Called once the replica has started and the outbox is open. */
  afterStart(): void {
    this.#supervisor.afterStart();
  }

  /** Called after each turn of the replica. It needs `hasStatusChanged`, because `Ready.status` covers only the replica. */
  afterTurn(ready: Ready, hasStatusChanged: boolean): void {
    // Report the change from `joining` to `on` at once, not at the service's next refresh, because commands check `status.state`.
    if (this.#status?.state === 'joining' && this.isOn) this.#report();
    this.#supervisor.afterTurn(ready, hasStatusChanged);
  }

  close(): Promise<void> {
    return this.#supervisor.close();
  }

  #deliveryReport(): DeliveryReport {
    const machine = this.#supervisor.mailStore?.machine;
    if (machine === undefined) return { deliveries: [], reposting: 0, unposted: 0, unwelcomed: 0 };
    return machine.deliveryReport(this.topology.mailGroup, wallNow());
  }

  #statusWith(due: Omit<DeliveryReport, 'deliveries'>): MailboxStatus | null {
    const { isFetching, isOn, mailStore, service, shouldRun, takesPart } = this.#supervisor;
    if (mailStore === null || !(isOn || shouldRun)) return null;
    const parts = { ...this.#deps, topology: this.topology, mailStore, service };
    return mailboxStatusOf({ ...parts, isFetching, isOn, takesPart, ...due });
  }

  /** Emits the status and the deliveries, each only if it has changed. */
  #report(): void {
    const { group, lifecycle, status } = this.#deps;
    if (this.#supervisor.isClosed) return;
    const { deliveries, ...due } = this.#deliveryReport();
    this.#status = this.#statusWith(due);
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
}
