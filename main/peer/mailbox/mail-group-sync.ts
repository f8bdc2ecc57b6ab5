/** Publishes this device's mail keys, introduces members to the replica, and tracks which records the connected peers hold. */
import type { PeerKey, Seq } from '../../../shared/model.ts';
import { MAILBOX_KEY } from '../../../shared/record/record-types.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { GroupParts } from '../group/parts.ts';
import { type MailIdentity, signedMailKeys } from '../sealing/mail-identity.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';
import { now } from './now.ts';

/** How many of the newest entries are searched for the user's records that a kill has kept from the state. */
const RECOVERED_MAX = 64;

export interface MailGroupSyncDeps extends Pick<
  GroupParts,
  'directories' | 'group' | 'history' | 'network' | 'onlinePeers' | 'outbox' | 'runner' | 'status'
> {
  readonly keys: MailIdentity;
  readonly mailStore: MailStore;
  readonly topology: MailTopology;
}

export class MailGroupSync {
  readonly #deps: MailGroupSyncDeps;
  /** The members that the replica has been told of. */
  readonly #introduced = new Set<PeerKey>();
  /** The commit index in each peer's last heartbeat, as last applied. */
  readonly #heartbeats = new Map<PeerKey, Seq>();
  #hasPublishedKeys = false;
  #hasRecovered = false;
  #hasSettledInFork = false;

  constructor(deps: MailGroupSyncDeps) {
    this.#deps = deps;
  }

  /** Once after each start, catches up with the user's records that became durable or final after the state was last saved. */
  async recoverOwnRecords(closed: AbortSignal): Promise<void> {
    const { group, history, runner } = this.#deps;
    const { replica } = runner;
    if (this.#hasRecovered || replica === null) return;
    this.#hasRecovered = true;
    const { data, machine } = this.#deps.mailStore;
    const { commitIndex } = replica.inspect();
    const pending = history.snapshot()?.uncommitted ?? [];
    const recent = await history.entries(
      Math.max(1, commitIndex + 1 - RECOVERED_MAX),
      RECOVERED_MAX,
    );
    // A sole voter's record is final at once. Those before the newest known one are older than the state, or were dropped from it.
    const knownTo = Math.max(0, ...data.own.map(({ seq }) => seq ?? 0));
    const keysAt = this.#deps.directories.mail.deviceOf(group.self)?.seq ?? Infinity;
    const final = recent.filter(
      ({ kind, seq }) =>
        kind === 'message' && seq > Math.max(knownTo, keysAt) && seq <= commitIndex,
    );
    machine.deliveries.restore(
      [...final, ...pending].filter(({ author }) => author === group.self),
    );
    // The log has no index on ids. An author's records are in order, so each search begins at the previous one.
    let from = 1;
    for (const record of data.own.slice()) {
      if (closed.aborted || replica.pendingMessage(record.id) !== undefined) return;
      if (record.seq === null)
        for await (const entries of history.all({ message: record.id }, commitIndex, from))
          for (const entry of entries) machine.deliveries.trackCommitted(entry);
      // If this record is not final, no later one is.
      if (record.seq === null) return;
      from = record.seq;
    }
  }

  /** Whether a connected device has yet to report that its log has this device's mail keys. */
  get awaitsHeartbeat(): boolean {
    const { directories, group, onlinePeers } = this.#deps;
    const keysAt = directories.mail.deviceOf(group.self)?.seq ?? 0;
    for (const key of onlinePeers.connected.values())
      if ((this.#heartbeats.get(key) ?? Infinity) < keysAt) return true;
    return false;
  }

  update(): void {
    const { mailStore, status } = this.#deps;
    const { peers, progress } = status.current();
    this.#publishKeysOnce(progress === null);
    this.#settleInFork();
    this.#introduceMembers();
    this.#trackHolders(peers);
    mailStore.scheduleSave();
  }

  /** Once after each start: the author of a fork announces it, and a follower that mail has not brought into it asks for a refill. */
  #settleInFork(): void {
    const { group, mailStore, runner } = this.#deps;
    if (this.#hasSettledInFork || !group.knownGroup?.roots.fork || !mailStore.hasReadRelay) return;
    const { by, from } = group.knownGroup.roots.fork;
    this.#hasSettledInFork = true;
    mailStore.setGroup(group.knownGroup.id);
    if (by === group.self) mailStore.announceForkOnce();
    else if (Math.max(runner.commitIndex, mailStore.data.coveredTo) < from)
      mailStore.requireReceipt('refill');
  }

  #publishKeysOnce(isCaughtUp: boolean): void {
    const { directories, group, keys, mailStore, network, outbox } = this.#deps;
    const { isOptingOut = false, isOut } = mailStore.data;
    const published = directories.mail.deviceOf(group.self);
    if (published !== null) mailStore.endJoin();
    // Without a weekly key in that record, a newcomer would seal for the lasting one.
    const isDue = published?.weeklyBox === undefined && !this.#hasPublishedKeys;
    if (isDue && isCaughtUp && !isOut && !isOptingOut) {
      this.#hasPublishedKeys = true;
      if (published === null) mailStore.machine.onKeysPublished(group.self);
      const signed = signedMailKeys(keys, network.member, mailStore.weeklyKeys.current.box);
      void outbox.sendWithoutEvent(MAILBOX_KEY, { keys: signed });
    }
  }

  /** Tells the replica of the members that it has never been connected to. */
  #introduceMembers(): void {
    const { runner, topology } = this.#deps;
    const members = topology.otherDevices
      .map(({ member }) => member)
      .filter(({ key }) => !runner.knownPeers.has(key) && !this.#introduced.has(key));
    for (const { key } of members) this.#introduced.add(key);
    if (members.length > 0)
      runner.queueAndSchedule({ kind: 'mail', mail: { kind: 'members', members } });
  }

  #trackHolders(peers: PeerStatus['peers']): void {
    const { directories, mailStore } = this.#deps;
    for (const { commit, connected, key } of peers) {
      const device = directories.mail.deviceOf(key);
      if (this.#heartbeats.get(key) === commit || device === null) continue;
      // A member that has missed the mailbox needs a welcome, although it was connected earlier.
      const mayAwaitWelcome =
        device.publishedBy !== key && mailStore.data.members[key]?.hasJoined !== true;
      if (mayAwaitWelcome && !connected) continue;
      this.#heartbeats.set(key, commit);
      mailStore.machine.onHeartbeat(key, commit, now());
    }
    // Receipts are applied again, because one may cover records whose seqs this peer has learned only after reading it.
    for (const [key, { commit }] of Object.entries(mailStore.data.members))
      mailStore.machine.deliveries.applyReceipt(key, commit, null);
  }
}
