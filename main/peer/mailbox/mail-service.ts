/**
 * The running mailbox of one group. It wires subscription, reader, poster and admitter, and collects envelopes into batches.
 * It is loaded, with its cryptography, only once a group uses the mailbox.
 */
import { type Letter, recipientOf } from '../../../shared/mailbox/letter.ts';
import type { RelayView } from '../../../shared/mailbox/planner.ts';
import { BACKLOG_MS, type RelayStatus } from '../../../shared/mailbox/status.ts';
import type { PeerKey, Seq } from '../../../shared/model.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import { encodeMailKeys } from '../../../shared/record/mailbox.ts';
import { MAILBOX_KEY } from '../../../shared/record/record-types.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { Alarm, monotonicNow } from '../../util/clock.ts';
import type { GroupIdentity } from '../keys/group-id.ts';
import type { ParsedInviteLink } from '../keys/invite.ts';
import type { Greetings } from '../replica-host/commands/greetings.ts';
import type { ServiceParts } from '../replica-host/service-parts.ts';
import { BanNotices } from './ban-notice.ts';
import { Sealer } from './envelope.ts';
import { BlobService, type BlobServiceDeps } from './file-servers/blob-service.ts';
import { LetterAssembler, type ReceivedLetter } from './fragments.ts';
import { welcomeTagOf } from './joining/join-request.ts';
import { LetterComposer } from './letter-composer.ts';
import { MailAdmitter } from './joining/mail-admitter.ts';
import { type MailIdentity, mailIdentityOf, signedMailKeys } from './mail-identity.ts';
import { groupOfWelcome, type JoinStage, MailJoiner } from './joining/mail-joiner.ts';
import { MailPoster } from './mail-poster.ts';
import { MailReader } from './mail-reader.ts';
import type { MailTopology } from './mail-topology.ts';
import type { MailStore } from './mail-store.ts';
import { MailSubscription } from './mail-subscription.ts';
import { NoticePoster } from './notice-poster.ts';
import { now } from './now.ts';
import { RefusalNotices } from './joining/refusal-notice.ts';
import type { RelayItem, Relays } from '../network/nostr-relays.ts';
import { MailSignalling } from './signalling/mail-signalling.ts';
import { directoryOf } from './signalling/signalling-directory.ts';
import type { Ringing } from './ringing.ts';
import { SubscriptionStore } from './subscription-store.ts';
import { InvitePreviewPoster } from './invite-preview/preview-poster.ts';
import { WelcomeSightings } from './welcome-sightings.ts';
import { composeWelcome } from './welcome.ts';

/** Changes of the group, and envelopes that arrive live, are batched for this long. */
const REFRESH_MS = 50;
/** With this many letters the batch is applied at once, which bounds its memory. */
const BATCH_LETTERS_MAX = 1_000;

export interface MailServiceDeps
  extends Omit<ServiceParts, 'options'>, Pick<BlobServiceDeps, 'folder' | 'options'> {
  readonly greetings: Greetings;
  /** The invite link with which this peer was started. */
  readonly invite: ParsedInviteLink | null;
  /** Binds this peer to the group of a welcome, and starts its replica. */
  readonly join: (group: GroupIdentity) => Promise<void>;
}

export interface MailServiceOwner {
  readonly relays: Relays;
  readonly topology: MailTopology;
  readonly state: MailStore;
  readonly ringing: Ringing;
  /** This device's push subscription: null if it has none, and undefined until the page has reported which is the case. */
  readonly subscription: () => Subscription | null | undefined;
  /** The status or the deliveries may have changed. */
  readonly onChange: () => void;
  /** Called once the mail that was waiting on the relays at startup has been applied. */
  readonly onRead: () => void;
}

export class MailService {
  readonly blobs: BlobService;
  readonly #deps: MailServiceDeps;
  readonly #owner: MailServiceOwner;
  readonly #keys: MailIdentity;
  readonly #sealer: Sealer;
  readonly #assembler = new LetterAssembler();
  readonly #relaySubscription: MailSubscription;
  readonly #pushSubscriptions: SubscriptionStore;
  readonly #reader: MailReader;
  readonly #poster: MailPoster;
  readonly #admitter: MailAdmitter;
  readonly #notices: NoticePoster;
  readonly #bans: BanNotices;
  readonly #refusals: RefusalNotices;
  readonly #previewPoster: InvitePreviewPoster;
  readonly #signalling: MailSignalling | null;
  readonly #alarm = new Alarm(() => void this.#refresh());
  readonly #welcomes: WelcomeSightings;
  #joiner: MailJoiner | null = null;
  #inbox: ReceivedLetter[] = [];
  /** Until when the current backlog is collected; null while none is. */
  #collectUntil: number | null = monotonicNow() + BACKLOG_MS;
  #refreshing: Promise<void> = Promise.resolve();
  #hasUnapplied = false;
  /** The user's read marks of pending messages at the start, or when they last changed, as JSON. */
  #pendingReads: string | undefined;
  #hasPublishedKeys = false;
  #hasRecoveredSeqs = false;
  #isClosed = false;
  /** The members that the replica has been told of. */
  readonly #introduced = new Set<PeerKey>();
  /** The commit index in each peer's last heartbeat, as last applied. */
  readonly #heartbeats = new Map<PeerKey, Seq>();

  constructor(deps: MailServiceDeps, owner: MailServiceOwner) {
    const { forkOffers, group, identity, network, readReceipts } = deps;
    const { onChange, relays, ringing, topology, state } = owner;
    [this.#deps, this.#owner] = [deps, owner];
    this.#welcomes = new WelcomeSightings({ group, machine: state.machine, topology });
    this.#pushSubscriptions = new SubscriptionStore({ ...deps, state });
    const keys = (this.#keys = mailIdentityOf(identity));
    const sealer = (this.#sealer = new Sealer(keys));
    this.#pendingReads = JSON.stringify(readReceipts.own.pending);
    const composer = new LetterComposer({ ...deps, topology, state });
    this.#relaySubscription = new MailSubscription({
      machine: state.machine,
      relays,
      onItem: (item) => this.#receive(item),
      onSynced: () => this.#joiner?.resume(),
      onChange: () => this.wake(),
    });
    this.#reader = new MailReader({
      ...deps,
      topology,
      state,
      onLetter: (letter, isNewest, postedAt) => this.#onLetter(letter, isNewest, postedAt),
    });
    this.blobs = new BlobService({
      ...deps,
      composer,
      reader: this.#reader,
      topology,
      state,
      onChange: () => this.wake(),
    });
    this.#poster = new MailPoster({
      blobs: this.blobs,
      composer,
      keys,
      relays,
      ringing,
      topology,
      sealer,
      state,
      composeWelcome: (who, snapshot) => composeWelcome({ ...deps, composer }, who, snapshot),
      viewOf: (relay) => this.#viewOf(relay),
      onStored: () => this.#signalling?.trackActivity(),
      onChange,
    });
    const notices = new NoticePoster({ keys, relays, topology, state });
    this.#notices = notices;
    this.#bans = new BanNotices({
      group,
      notices,
      topology,
      state,
      groupId: () => group.id,
      isLearner: network.isLearner,
      lifecycle: deps.lifecycle,
    });
    this.#refusals = new RefusalNotices({ group, notices, topology });
    this.#admitter = new MailAdmitter({
      ...deps,
      topology,
      sealer,
      state,
      onAdmitted: ({ admission, signed, subscription }, isByThisPeer) => {
        if (signed !== undefined) this.#pushSubscriptions.merge([signed]);
        if (isByThisPeer) ringing.onAdmitted(admission.who, subscription);
      },
      onBanned: () => this.#bans.post(),
      onRefused: ({ admission, keys }) => {
        this.#refusals.add(admission);
        group.turnedAway.track(admission, keys.member.name);
      },
    });
    const { joinPushes } = ringing;
    this.#previewPoster = new InvitePreviewPoster({ ...deps, joinPushes, relays, topology, state });
    this.#signalling = this.#startSignalling();
    const stage = topology.relays.length === 0 ? joinStageOf(deps) : null;
    this.#joiner = stage && new MailJoiner({ ...deps, ...owner, joinPushes, keys, stage });
    if (state.data.fork !== '') forkOffers.receive(bytesOfHex(state.data.fork));
    this.#subscribe();
    this.renewSubscription();
    this.wake();
  }

  #onLetter(letter: Letter, isNewest: boolean, postedAt: number): void {
    if (isNewest) this.#deps.readReceipts.onLetter(letter, postedAt);
    this.#pushSubscriptions.merge(letter.push?.subscriptions ?? []);
    this.#owner.ringing.onLetter(letter);
    this.blobs.onLetter(letter, isNewest);
  }

  /** A relay counts as read only once its mail is applied: that mail may meet the need that a post is planned for. */
  #viewOf(relay: string): RelayView {
    const view = this.#relaySubscription.viewOf(relay);
    return view.state === 'read' && this.#hasUnapplied ? { ...view, state: 'unread' } : view;
  }

  #startSignalling(): MailSignalling | null {
    const { webRtc } = this.#deps.network;
    if (webRtc === null) return null;
    const { relays, topology } = this.#owner;
    const directory = directoryOf({ ...this.#deps, topology });
    const deps = { directory, keys: this.#keys, relays, sealer: this.#sealer };
    const signalling = new MailSignalling(deps, webRtc.role);
    webRtc.slot.plug(signalling);
    return signalling;
  }

  get relays(): readonly RelayStatus[] {
    return this.#relaySubscription.relays.map((relay) => this.#owner.relays.statusOf(relay));
  }

  /** Null unless this peer is joining. */
  get joiner(): MailJoiner | null {
    return this.#joiner;
  }

  /** The group or the relays may have changed. */
  wake(): void {
    if (!this.#isClosed) this.#alarm.set(monotonicNow() + REFRESH_MS);
  }

  /**
   * The user's read mark has advanced. Without a quorum, reading a pending message makes a receipt due here. With one, the message soon
   * gets a seq, and the state machine makes the receipt due.
   */
  trackReadMark(): void {
    const { topology, state } = this.#owner;
    const reads = JSON.stringify(this.#deps.readReceipts.own.pending);
    if (reads !== this.#pendingReads && !topology.hasQuorum) state.requireReceipt('due');
    this.#pendingReads = reads;
    this.wake();
  }

  /** Sends what waits for a timer, since a hidden page may be stopped before that fires. */
  onHidden(): void {
    void this.#joiner?.flush();
    this.#owner.ringing.onHidden();
  }

  /** Signs this device's push subscription if it has changed, so that a letter or the join request carries it. */
  renewSubscription(): void {
    const subscription = this.#owner.subscription();
    if (subscription === undefined || !this.#pushSubscriptions.setOwn(subscription)) return;
    void this.#joiner?.requester.post();
    this.wake();
  }

  /** Posts what is due. It waits for the rate limit, so the caller needs a timeout. */
  async flush(): Promise<void> {
    await this.#flushLetters();
    if (await this.blobs.flush()) await this.#flushLetters();
  }

  async #flushLetters(): Promise<void> {
    await this.#deps.outbox.whenDrained();
    // After this, a sole voter's own records are final, so they are posted once as entries, and not first as pending records.
    await this.#deps.core.durable();
    this.#deps.core.drain();
    await this.#joiner?.flush();
    await this.#refresh(true);
    // A post may wait for the rate limit until the caller gives up.
    await Promise.all([this.#owner.ringing.flush(), this.#poster.flush()]);
    await this.#owner.ringing.flush();
    if ((await this.#owner.ringing.duty()) === 'own') await this.#poster.flush();
    await Promise.all([this.#notices.flush(), this.#previewPoster.flush()]);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#alarm.clear();
    this.#joiner?.close();
    this.blobs.close();
    this.#poster.close();
    this.#notices.close();
    this.#previewPoster.close();
    this.#signalling?.close();
    this.#deps.network.webRtc?.slot.plug(null);
    this.#relaySubscription.close();
    await this.#owner.state.save();
  }

  get #welcomeTag(): string | null {
    const { id } = this.#deps.group;
    return this.#owner.state.data.joining === null || id === null
      ? null
      : welcomeTagOf(id, this.#keys.box);
  }

  #subscribe(): void {
    const { topology, state } = this.#owner;
    const welcomeTag = this.#welcomeTag;
    const wasSynced = this.#relaySubscription.isSynced;
    state.machine.group = topology.view;
    this.#relaySubscription.update({
      relays: [...new Set([...state.machine.relays, ...(state.data.joining?.relays ?? [])])],
      authors: [...new Set(topology.devices.map(({ nostr }) => nostr))],
      tags: [
        ...this.#admitter.tags(),
        ...this.#bans.tags(),
        ...[welcomeTag, this.#joiner?.refusalTag ?? null].filter((tag) => tag !== null),
      ],
      invites: this.#admitter.openTags,
      welcome: welcomeTag,
    });
    this.#signalling?.refresh();
    if (wasSynced && !this.#relaySubscription.isSynced)
      this.#collectUntil ??= monotonicNow() + BACKLOG_MS;
  }

  #receive(item: RelayItem): void {
    this.#hasUnapplied = true;
    this.wake();
    if (this.#admitter.receive(item) || this.#bans.receive(item)) return;
    if (this.#joiner?.receive(item) === true) return;
    const { machine } = this.#owner.state;
    const opened = this.#sealer.open(item.content);
    if (!opened.ok) {
      if (opened.error !== 'not-for-us') return;
      if (item.tag === null) this.#onUnreadable(item);
      else this.#welcomes.add(item, null);
      return;
    }
    // Events under this device's welcome tag hold no cursor back: that tag is always read from its beginning, and any stranger can post
    // under it.
    if (item.tag === null || item.tag !== this.#welcomeTag) machine.cursors.hold(item);
    const received = this.#assembler.add(item, opened.value);
    if (received === null) return;
    machine.cursors.release(received.events);
    const { recipients, sender, sentAt, welcome } = received.letter;
    // A welcome must have a tag, and any other letter must have none.
    if ((welcome === null) !== (item.tag === null)) return;
    if (sender.key === this.#deps.group.self && this.#poster.hasWritten(sentAt)) return;
    const isSought = welcome === null || item.tag === this.#welcomeTag;
    if (!isSought && !recipients.includes(recipientOf(this.#deps.group.self))) {
      if (this.#reader.isFromMember(received)) this.#welcomes.add(item, received);
      return;
    }
    // A welcome for this device after it has joined counts as an ordinary letter: its sender has missed the join.
    const letter = isSought ? received.letter : { ...received.letter, welcome: null };
    this.#signalling?.trackActivity();
    if (this.#inbox.push({ ...received, letter }) === BATCH_LETTERS_MAX) void this.#refresh(true);
  }

  /** Handles a member's envelope that was not sealed for this device, because the sender did not know its keys yet. */
  #onUnreadable({ author, createdAt }: RelayItem): void {
    const { topology, state } = this.#owner;
    const sender = topology.others.find(({ nostr }) => nostr === author);
    const own = this.#deps.directories.mail.deviceOf(this.#deps.group.self);
    if (sender !== undefined && own !== null && createdAt > own.publishedAt)
      state.trackUnreadableEnvelope(createdAt);
  }

  #refresh(isForced = false): Promise<void> {
    this.#refreshing = this.#refreshing.then(() =>
      this.#isClosed ? undefined : this.#refreshNow(isForced),
    );
    return this.#refreshing;
  }

  async #refreshNow(isForced: boolean): Promise<void> {
    const { onChange, onRead, state } = this.#owner;
    this.#subscribe();
    onChange();
    const until = this.#collectUntil;
    if (
      until !== null &&
      !isForced &&
      !this.#relaySubscription.isSynced &&
      monotonicNow() < until
    ) {
      this.#alarm.set(until);
      return;
    }
    this.#collectUntil = null;
    await this.#recoverSeqs();
    await this.#applyInbox();
    if (this.#isClosed) return;
    this.#subscribe();
    if (this.#inbox.length === 0) {
      state.machine.cursors.save();
      state.scheduleSave();
    }
    this.#welcomes.report(this.#relaySubscription.isSynced);
    this.#hasUnapplied = this.#inbox.length > 0;
    if (!this.#hasUnapplied) this.#bans.report();
    if (this.#owner.topology.relays.length > 0) {
      this.#joiner?.close();
      this.#joiner = null;
    }
    this.#joiner?.trackUnanswered(this.#relaySubscription.isSynced);
    if (this.#deps.core.replica === null) return;
    // New keys have widened the subscription, so wait for their mail. It may revoke an invite, or hold messages that must be ordered
    // before this peer assigns any seq.
    if (this.#collectUntil !== null && !isForced) {
      this.wake();
      return;
    }
    onRead();
    this.#reader.adopt();
    this.#syncWithGroup();
    this.#bans.trackBan();
    const admitAt = await this.#admitter.admit(isForced || state.machine.pacing.isPageHidden);
    if (admitAt !== null && !this.#isClosed) this.#alarm.set(admitAt);
    this.#refusals.post();
    this.blobs.wake();
    this.#poster.wake();
    this.#previewPoster.wake();
    onChange();
  }

  /** Once per run, looks up the seqs of the user's records that became final after the state was last saved. */
  async #recoverSeqs(): Promise<void> {
    const { core, history } = this.#deps;
    const { replica } = core;
    if (this.#hasRecoveredSeqs || replica === null) return;
    this.#hasRecoveredSeqs = true;
    const { data, machine } = this.#owner.state;
    const { commitIndex } = replica.inspect();
    // The log has no index on ids. An author's records are in order, so each search begins at the previous one.
    let from = 1;
    for (const record of data.own.slice()) {
      if (this.#isClosed || replica.pendingMessage(record.id) !== undefined) return;
      if (record.seq === null)
        for await (const entries of history.all({ message: record.id }, commitIndex, from))
          for (const entry of entries) machine.deliveries.committed(entry);
      // If this record is not final, no later one is.
      if (record.seq === null) return;
      from = record.seq;
    }
  }

  async #applyInbox(): Promise<void> {
    const { core, group, join } = this.#deps;
    const sought = group.id;
    const inbox = this.#inbox;
    if (inbox.length === 0 || sought === null || (group.known !== null && core.replica === null))
      return;
    this.#inbox = [];
    const welcomes = inbox.flatMap((one) => {
      const learned = groupOfWelcome(one.letter, sought);
      return learned === null ? [] : [{ one, learned }];
    });
    if (group.known === null && welcomes[0] !== undefined) await join(welcomes[0].learned);
    if (core.replica === null) return;
    const letters = inbox.filter(
      (one) =>
        one.letter.welcome === null &&
        this.#reader.isFromMember(one) &&
        !this.#owner.topology.isForbiddenBrowser(one.letter.sender.key),
    );
    await this.#reader.apply([...welcomes.map(({ one }) => one), ...letters]);
  }

  /** Publishes this device's mail keys, and updates the mailbox's state from the log and the peers' heartbeats. */
  #syncWithGroup(): void {
    const { core, directories, group, network, outbox, status } = this.#deps;
    const { topology, state } = this.#owner;
    const { peers, progress } = status.current();
    const own = directories.mail.deviceOf(group.self);
    if (topology.relays.length === 0) return;
    this.#pushSubscriptions.prune();
    // A letter may have brought back a version of this device's own push subscription that it had lost, which the current one must
    // supersede.
    this.renewSubscription();
    if (own !== null) state.endJoin();
    else if (!this.#hasPublishedKeys && progress === null && !state.data.isOut) {
      this.#hasPublishedKeys = true;
      void outbox.trySendAutomatic(
        MAILBOX_KEY,
        encodeMailKeys(signedMailKeys(this.#keys, network.member)),
      );
    }
    if (group.known?.roots.fork?.by === group.self) state.announceForkOnce();
    const unknownMembers = topology.others
      .map(({ member }) => member)
      .filter(({ key }) => !core.known.has(key) && !this.#introduced.has(key));
    for (const { key } of unknownMembers) this.#introduced.add(key);
    if (unknownMembers.length > 0)
      core.input({ kind: 'mail', mail: { kind: 'members', members: unknownMembers } });
    for (const { commit, key } of peers) {
      if (this.#heartbeats.get(key) === commit || directories.mail.deviceOf(key) === null) continue;
      this.#heartbeats.set(key, commit);
      state.machine.heartbeat(key, commit, now());
    }
    // Receipts are applied again, because one may cover records whose seqs this peer has learned only after reading it.
    for (const [key, { commit }] of Object.entries(state.data.members)) {
      state.machine.deliveries.received(key, commit, null);
    }
    state.scheduleSave();
  }
}

/** Null for a peer that has nothing to put into a join request, such as one that came with a join code. */
function joinStageOf({ group, invite }: MailServiceDeps): JoinStage | null {
  const { admission, known } = group;
  if (known === null) return invite && { kind: 'invited', invite };
  return admission && { kind: 'admitted', admission, group: known };
}
