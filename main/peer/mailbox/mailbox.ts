/**
 * A peer's mailbox: sealed envelopes on Nostr relays for members that are offline (docs/mailbox.md). This class is its API and reports its
 * status; `MailboxLifecycle` turns it on and off.
 */
import type { MailDevice } from '../../../shared/mailbox/directory.ts';
import type { DeliveryStatus } from '../../../shared/mailbox/machine.ts';
import { holdsChange } from '../../../shared/mailbox/overlap.ts';
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import { mailKeysSignedBytes } from '../../../shared/record/mailbox.ts';
import { decodeValue, encodeValue, MAILBOX_KEY } from '../../../shared/record/record-types.ts';
import type { Situation } from '../../../shared/recovery/stance.ts';
import type { MailboxStatus, MailDelivery, ServerProbe } from '../../../shared/status/mailbox.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { must } from '../../../shared/util/assert.ts';
import { wallNow } from '../../util/clock.ts';
import type { ApprovalNews } from '../commands/approvals.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import { verifySignature } from '../keys/identity.ts';
import type { SentRecord } from '../services/handoffs.ts';
import type { RunningMailbox } from './running-mailbox.ts';
import { type MailboxDeps, MailboxLifecycle } from './mailbox-lifecycle.ts';
import { MailTopology } from './mail-topology.ts';
import { mailboxStatusOf } from './mailbox-status.ts';
import { ServerCommands } from './server-commands.ts';

/** See `MailboxStatus.numberedAt`. */
const NUMBERED_LATELY_MS = 10 * 60_000;

export class Mailbox implements StatusExtension {
  readonly servers: ServerCommands;
  readonly topology: MailTopology;
  readonly #deps: MailboxDeps;
  readonly #mailboxLifecycle: MailboxLifecycle;
  #pushSubscription: Subscription | null | undefined;
  /** Null while the group does not use the mailbox. */
  #status: MailboxStatus | null = null;
  #reported = { status: 'null', deliveries: '[]' };

  constructor(deps: MailboxDeps) {
    this.#deps = deps;
    this.topology = new MailTopology(deps);
    this.servers = new ServerCommands(deps, this.topology);
    this.#mailboxLifecycle = new MailboxLifecycle(deps, {
      servers: this.servers,
      topology: this.topology,
      subscription: () => this.#pushSubscription,
      onChange: () => this.#report(),
    });
  }

  extend(status: PeerStatus): PeerStatus {
    if (this.#status === null) return status;
    const numberedAt = this.#running?.numberedAt ?? 0;
    const isLately = !status.established && wallNow() - numberedAt < NUMBERED_LATELY_MS;
    const approval = this.#running?.joiner?.approval;
    const mailbox = isLately ? { ...this.#status, numberedAt } : this.#status;
    return { ...status, mailbox, ...(approval && { approval }) };
  }

  /** Null while the mailbox does not run. */
  get #running(): RunningMailbox | null {
    return this.#mailboxLifecycle.running;
  }

  /** Whether the group uses the mailbox, whether or not this peer takes part. */
  get isOn(): boolean {
    return this.#mailboxLifecycle.isOn;
  }

  /** See `MailboxLifecycle.isParticipating`. */
  get isParticipating(): boolean {
    return this.#mailboxLifecycle.isParticipating;
  }

  /** See `MailboxLifecycle.isWilling`. */
  get isWilling(): boolean {
    return this.#mailboxLifecycle.isWilling;
  }

  /** See `MailboxLifecycle.awaitsConsent`. */
  get awaitsConsent(): boolean {
    return this.#mailboxLifecycle.awaitsConsent;
  }

  /** Those of these devices that had the mailbox before it was last off, and are not known to have heard that it is on again. */
  mayThinkItOff(keys: readonly PeerKey[]): readonly PeerKey[] {
    const state = this.#mailboxLifecycle.mailStore?.data;
    const [oldest] = keys.length === 0 ? [] : this.topology.replaced;
    if (state === undefined || oldest?.relays.length !== 0) return [];
    return keys.filter((key) => {
      const device = this.#deps.directories.mail.deviceOf(key);
      return oldest.by.some(
        (on) =>
          device !== null && device.publishedAt < on.sentAt && !holdsChange(state, device, on),
      );
    });
  }

  /** False until the settings are loaded. */
  get isOptedOut(): boolean {
    return this.#mailboxLifecycle.mailStore?.data.isOut === true;
  }

  get hasSettings(): boolean {
    return this.#mailboxLifecycle.mailStore !== null;
  }

  async loadSettings(): Promise<void> {
    await this.#mailboxLifecycle.loadMailStore();
  }

  /** This device's signed mail keys, for a member that it can't reach in this group: see {@link introduce}. */
  async ownKeys(): Promise<Uint8Array> {
    const { mailIdentityOf, signedMailKeys } = await import('../sealing/mail-identity.ts');
    const { identity, network } = this.#deps;
    const mailStore = must(await this.#mailboxLifecycle.loadMailStore(), 'the group is known');
    await this.#mailboxLifecycle.createWeeklyKey(mailStore);
    const { box } = mailStore.weeklyKeys.current;
    return encodeValue(MAILBOX_KEY, {
      keys: signedMailKeys(mailIdentityOf(identity), network.member, box),
    });
  }

  /** Whether these are the first mail keys of a member, as that member has signed them. */
  areNewKeys(encoded: Uint8Array): boolean {
    const { directories, group } = this.#deps;
    const keys = decodeValue(MAILBOX_KEY, encoded)?.keys ?? null;
    if (keys === null) return false;
    const { key } = keys.member;
    if (!group.roster.isCurrentMember(key) || directories.mail.hasKeys(key)) return false;
    return verifySignature(key, mailKeysSignedBytes(keys), keys.signature);
  }

  /** Publishes another member's {@link ownKeys}, if they are new. */
  async introduce(encoded: Uint8Array): Promise<void> {
    const value = this.areNewKeys(encoded) ? decodeValue(MAILBOX_KEY, encoded) : null;
    if (value !== null) await this.#deps.outbox.sendWithoutEvent(MAILBOX_KEY, value);
  }

  /** Whether every device can get this file of the user from the file servers. False while the mailbox is off. */
  async reachesAllDevices(messageId: MessageId): Promise<boolean> {
    return (await this.#running?.transfers.reachesAllDevices(messageId)) === true;
  }

  /** Keeps this peer out of the mailbox, or lets it take part again, also after a restart. */
  setOptedOut({ isOut }: { readonly isOut: boolean }): Promise<void> {
    return this.#mailboxLifecycle.setOptedOut(isOut);
  }

  /** Call when {@link isParticipating} may have changed. */
  async startOrStop(): Promise<void> {
    await this.#mailboxLifecycle.startOrStop();
  }

  /** Sets the push subscription that this device's letters carry; null withdraws it. */
  setSubscription(subscription: Subscription | null): void {
    this.#pushSubscription = subscription;
    this.#running?.renewSubscription();
  }

  tellApplicants(news: ApprovalNews): void {
    this.#running?.tellApplicants(news);
  }

  /** The user has written an early message. It goes out with the join request if it fits. */
  postGreetings(): void {
    this.#running?.postGreetings();
  }

  /** Tests whether each of the group's relays keeps what it is given. Empty unless this peer takes part. */
  async probeRelays(): Promise<readonly ServerProbe[]> {
    const urls = this.#running?.relays.map(({ url }) => url) ?? [];
    const relays = urls.length === 0 ? undefined : await this.#deps.mailboxOptions?.relays();
    return relays === undefined ? [] : Promise.all(urls.map((url) => relays.probe(url)));
  }

  /** Like {@link probeRelays}, for the group's file servers. */
  async probeFileServers(): Promise<readonly ServerProbe[]> {
    const urls = this.#running === null ? [] : this.topology.fileServers;
    if (urls.length === 0) return [];
    const { probeFileServer } = await import('./file-servers/blossom-client.ts');
    const { allowed = [], dial } = this.#deps.mailboxOptions?.fileServers ?? {};
    const uplink = (await this.#deps.mailboxOptions?.relays())?.uplink;
    return Promise.all(
      urls.map((url) => probeFileServer(url, allowed, this.topology.relays, { dial, uplink })),
    );
  }

  deliveries(): readonly MailDelivery[] {
    return this.#deliveryStatus().deliveries;
  }

  /** A hidden browser tab may be stopped at any moment, so its messages are posted without the usual delays. */
  setHidden(isHidden: boolean): void {
    this.#mailboxLifecycle.mailStore?.machine.setHidden(isHidden);
    if (isHidden) this.#running?.onHidden();
    this.#running?.wake();
  }

  /** The members, their mail keys and the relays, as signed records. A peer that keeps them can reconnect after losing its log. */
  async bootstrapRecords(): Promise<readonly Message[]> {
    const { bootstrapRecordsOf } = await import('./joining/welcome.ts');
    const { detachedMessages, history } = this.#deps;
    const log = history.snapshot();
    if (log === null) return [];
    const pending = [...detachedMessages.all(), ...log.uncommitted];
    return bootstrapRecordsOf(this.#deps, { commit: log.commit, pending });
  }

  /** When a device last wrote a letter, was connected or got its mail keys, milliseconds since 1970; 0 without the mailbox. */
  activeAt(key: PeerKey): number {
    const progress = this.#mailboxLifecycle.mailStore?.data.members[key];
    const publishedAt = this.#deps.directories.mail.deviceOf(key)?.publishedAt ?? 0;
    return Math.max(
      progress?.activeAt ?? progress?.heardAt ?? 0,
      publishedAt > wallNow() ? 0 : publishedAt,
    );
  }

  get reading(): Situation['mail'] {
    return this.#mailboxLifecycle.reading;
  }

  /** See `MailMachine.lastContactAt`; 0 without the mailbox. */
  get lastContactAt(): number {
    return this.#mailboxLifecycle.mailStore?.machine.lastContactAt ?? 0;
  }

  get wasUnconfirmed(): boolean {
    return this.#mailboxLifecycle.mailStore?.wasUnconfirmed === true;
  }

  /** Call when a restored sole voter goes on from its commit index. */
  forgetLaterSeqs(): void {
    this.#mailboxLifecycle.mailStore?.forgetAfter(this.#deps.runner.commitIndex);
  }

  introduceVoters(): void {
    this.#mailboxLifecycle.introduceVoters();
  }

  /** Whether a device has reported that it stores the log, apart from what mail can still bring it. */
  hasHistoryAt(key: PeerKey): boolean {
    const { commit = 0, coveredTo = 0 } = this.#mailboxLifecycle.mailStore?.data.members[key] ?? {};
    return commit > 0 && commit >= coveredTo;
  }

  /** Whether the relays are unread, or the log has a gap that only a history or a connection can fill. */
  get lacksHistory(): boolean {
    const { isFetching, mailStore, running } = this.#mailboxLifecycle;
    if (isFetching) return true;
    return (
      running !== null &&
      (!running.hasReadMail || (mailStore?.data.coveredTo ?? 0) > this.#deps.runner.commitIndex)
    );
  }

  /** Called when the user's read mark has advanced. The next receipt reports it. */
  onReadMarkAdvanced(): void {
    this.#running?.onReadMarkAdvanced();
  }

  /** Has a letter posted soon, also if it has no records. */
  onLetterDue(): void {
    this.#mailboxLifecycle.mailStore?.requireReceipt('due');
    this.#running?.wake();
  }

  /** Resolves once each upload that is due has succeeded or failed. */
  async finishUploads(): Promise<void> {
    if (this.topology.fileServers.length === 0) return;
    await this.flush();
    await this.#running?.transfers.flush();
  }

  /** Posts what the rate limit allows, by default for at most two seconds. */
  async flush(timeoutMs?: number): Promise<void> {
    if (await this.#mailboxLifecycle.flush(timeoutMs)) this.#report();
  }

  /** Called after the log is replayed and before the replica starts. */
  open(): Promise<void> {
    return this.#mailboxLifecycle.open();
  }

  /** Called once the replica has started and the outbox is open. */
  afterStart(): void {
    this.#mailboxLifecycle.afterStart();
  }

  /** Called after each turn of the replica. It needs `hasStatusChanged`, because `Ready.status` covers only the replica. */
  afterTurn(ready: Ready, hasStatusChanged: boolean): void {
    // Report the change from `joining` to `on` at once, not at the running mailbox's next refresh, because commands check `status.state`.
    if (this.#status?.state === 'joining' && this.isOn) this.#report();
    this.#mailboxLifecycle.afterTurn(ready, hasStatusChanged);
  }

  close(): Promise<void> {
    // A removed peer stays open for reading, and this status is its last.
    if (this.#status !== null) {
      const { isFetching: _fetching, isTransferring: _transferring, ...idle } = this.#status;
      this.#status = idle;
    }
    return this.#mailboxLifecycle.close();
  }

  /** See `MailMachine.hasLeft`. */
  hasLeft(record: SentRecord, staying: readonly PeerKey[]): boolean {
    const machine = this.#mailboxLifecycle.mailStore?.machine;
    return machine?.hasLeft(record, staying, this.topology.mailGroup, wallNow()) === true;
  }

  #deliveryStatus(): DeliveryStatus {
    const machine = this.#mailboxLifecycle.mailStore?.machine;
    if (machine === undefined)
      return { deliveries: [], reposting: 0, unposted: 0, unsent: [], unwelcomed: 0 };
    return machine.deliveryStatus(this.topology.mailGroup, wallNow());
  }

  #statusWith(
    due: Omit<DeliveryStatus, 'deliveries' | 'unsent'>,
    absent: readonly MailDevice[],
  ): MailboxStatus | null {
    const { isFetching, isOn, mailStore, running, shouldRun, isParticipating } =
      this.#mailboxLifecycle;
    if (mailStore === null || !(isOn || shouldRun)) return null;
    const parts = { ...this.#deps, topology: this.topology, absent, mailStore, running };
    return mailboxStatusOf({ ...parts, isFetching, isOn, isParticipating, ...due });
  }

  /** Emits the status and the deliveries, each only if it has changed. */
  #report(): void {
    const { group, lifecycle, status } = this.#deps;
    if (this.#mailboxLifecycle.isClosed) return;
    const { deliveries, unsent, ...due } = this.#deliveryStatus();
    const running = this.#running;
    const { absent } = this.topology;
    const hasAbsent = absent.length > 0;
    // A fork is no record. Every letter names it.
    const owesFork =
      this.#deps.options.fork?.kind === 'create' &&
      (running === null
        ? this.#mailboxLifecycle.isFetching
        : hasAbsent && !running.hasPostedLetter);
    this.#deps.onDebts({
      unsent: running !== null && hasAbsent ? unsent : null,
      other:
        owesFork || (running !== null && due.unwelcomed > 0) ? 'actions' : (running?.debt ?? null),
    });
    this.#status = this.#statusWith(due, absent);
    const before = this.#reported;
    this.#reported = {
      // `lacksHistory` shows in `PeerStatus.succession`.
      status: JSON.stringify(
        this.#status && [this.#status, this.lacksHistory, running?.joiner?.approval],
      ),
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
