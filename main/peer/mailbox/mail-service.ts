/**
 * The running mailbox of one group. It wires subscription, reader, poster and admitter, and collects envelopes into batches.
 * It is loaded, with its cryptography, only once a group uses the mailbox.
 */
import type { Deliveries } from '../../../shared/mailbox/deliveries.ts';
import {
  type Letter,
  type Receipt,
  recipientOf,
  recordsIn,
} from '../../../shared/mailbox/letter.ts';
import { BACKLOG_MS, type RelayStatus } from '../../../shared/mailbox/status.ts';
import type { MessageId, PeerKey, Seq } from '../../../shared/model.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import { encodeMailKeys } from '../../../shared/record/mailbox.ts';
import { MAILBOX_KEY } from '../../../shared/record/record.ts';
import { bytesOfHex } from '../bytes.ts';
import { Alarm, monotonicNow, wallNow } from '../clock.ts';
import type { Group } from '../keys/group-id.ts';
import type { Identity } from '../keys/identity.ts';
import type { Invitation } from '../keys/invite.ts';
import type { Greetings } from '../node/commands/greetings.ts';
import type { Outbox } from '../node/commands/outbox.ts';
import type { History } from '../node/history.ts';
import type { AccessEnforcer } from '../node/membership/access-enforcer.ts';
import type { ForkOffers } from '../node/membership/fork-offers.ts';
import type { GroupState } from '../node/membership/group-state.ts';
import type { Members } from '../node/membership/members.ts';
import type { PeerOptions } from '../node/peer-options.ts';
import type { DetachedMessages } from '../node/recent/detached-messages.ts';
import type { CoreRunner } from '../node/runtime/core-runner.ts';
import type { Lifecycle } from '../node/runtime/lifecycle.ts';
import type { PeerNetwork } from '../node/runtime/network.ts';
import type { StatusReporter } from '../node/runtime/status-reporter.ts';
import type { LogStore } from '../storage/log-store.ts';
import { BanNotices } from './ban-notice.ts';
import { Sealer } from './envelope.ts';
import { LetterAssembler, type ReceivedLetter } from './fragments.ts';
import { welcomeTagOf } from './join-request.ts';
import { LetterComposer } from './letter-composer.ts';
import { MailAdmitter } from './mail-admitter.ts';
import { type MailIdentity, mailIdentityOf, signedMailKeys } from './mail-identity.ts';
import { groupOfWelcome, MailJoiner } from './mail-joiner.ts';
import { MailPoster } from './mail-poster.ts';
import { MailReader } from './mail-reader.ts';
import type { MailRoster } from './mail-roster.ts';
import type { MailStore } from './mail-store.ts';
import { MailSubscription } from './mail-subscription.ts';
import { NoticePoster } from './notice-poster.ts';
import { RefusalNotices } from './refusal-notice.ts';
import type { RelayItem, Relays } from './relays.ts';
import { MailSignalling } from './signalling/mail-signalling.ts';
import { directoryOf } from './signalling/signalling-directory.ts';
import { composeWelcome } from './welcome.ts';

/** Changes of the group, and envelopes that arrive live, are batched for this long. */
const REFRESH_MS = 50;
/** With this many letters the batch is applied at once, which bounds its memory. */
const BATCH_LETTERS_MAX = 1_000;

export interface MailServiceDeps {
  readonly access: AccessEnforcer;
  readonly core: CoreRunner;
  readonly detached: DetachedMessages;
  readonly forkOffers: ForkOffers;
  readonly greetings: Greetings;
  readonly group: GroupState;
  readonly history: History;
  readonly identity: Identity;
  /** The invite link with which this peer was started. */
  readonly invite: Invitation | null;
  readonly lifecycle: Lifecycle;
  readonly members: Members;
  readonly network: PeerNetwork;
  readonly outbox: Outbox;
  readonly presence: PeerOptions['presence'];
  readonly status: StatusReporter;
  readonly store: LogStore;
  /** Binds this peer to the group of a welcome, and starts its replica. */
  readonly join: (group: Group) => Promise<void>;
  /** Tells a browser that this peer has admitted it by mail. */
  readonly notifyAdmitted: (subscription: Subscription) => void;
}

export interface MailServiceOwner {
  readonly deliveries: Deliveries;
  readonly relays: Relays;
  readonly roster: MailRoster;
  readonly state: MailStore;
  /** The push subscription for this peer's join request. */
  readonly subscription: () => Subscription | undefined;
  /** The status or the deliveries may have changed. */
  readonly onChange: () => void;
  /** The backlog of the start has been applied. */
  readonly onRead: () => void;
}

export class MailService {
  readonly #deps: MailServiceDeps;
  readonly #owner: MailServiceOwner;
  readonly #keys: MailIdentity;
  readonly #sealer: Sealer;
  readonly #assembler = new LetterAssembler();
  readonly #subscription: MailSubscription;
  readonly #reader: MailReader;
  readonly #poster: MailPoster;
  readonly #admitter: MailAdmitter;
  readonly #notices: NoticePoster;
  readonly #bans: BanNotices;
  readonly #refusals: RefusalNotices;
  readonly #signalling: MailSignalling | null;
  readonly #alarm = new Alarm(() => void this.#refresh());
  readonly #startedAt = wallNow();
  #joiner: MailJoiner | null = null;
  #inbox: ReceivedLetter[] = [];
  /** Until when the current backlog is collected; null while none is. */
  #collectUntil: number | null = monotonicNow() + BACKLOG_MS;
  #refreshing: Promise<void> = Promise.resolve();
  #hasPublishedKeys = false;
  #isClosed = false;
  /** The members that the replica has been told of. */
  readonly #introduced = new Set<PeerKey>();
  /** The commit index in each peer's last heartbeat, as last applied. */
  readonly #heartbeats = new Map<PeerKey, Seq>();

  constructor(deps: MailServiceDeps, owner: MailServiceOwner) {
    const { access, core, detached, forkOffers, group, identity, invite, members } = deps;
    const { network, notifyAdmitted, outbox, presence, store } = deps;
    const { onChange, relays, roster, state, subscription } = owner;
    [this.#deps, this.#owner] = [deps, owner];
    const keys = (this.#keys = mailIdentityOf(identity));
    const sealer = (this.#sealer = new Sealer(keys));
    const readTo = (): Seq => presence?.readTo() ?? 0;
    const composer = new LetterComposer({
      core,
      detached,
      group,
      identity,
      network,
      readTo,
      roster,
      state,
      store,
    });
    this.#subscription = new MailSubscription({
      relays,
      state,
      onItem: (item) => this.#receive(item),
      onChange: () => this.wake(),
    });
    this.#reader = new MailReader({
      access,
      core,
      detached,
      forkOffers,
      group,
      members,
      state,
      store,
      onReceipt: (from, receipt) => this.#onReceipt(from, receipt),
    });
    this.#poster = new MailPoster({
      ...{ composer, keys, relays, roster, sealer, state },
      composeWelcome: (who, snapshot) => composeWelcome({ ...deps, composer }, who, snapshot),
      onStored: (letter, copies) => this.#onStored(letter, copies),
    });
    const notices = new NoticePoster({ keys, relays, roster });
    this.#notices = notices;
    this.#bans = new BanNotices({
      ...{ group, notices, roster, state },
      groupId: () => group.current?.id ?? invite?.group,
      isLearner: network.isLearner,
      lifecycle: deps.lifecycle,
    });
    this.#refusals = new RefusalNotices({ group, notices, roster });
    this.#admitter = new MailAdmitter({
      ...{ core, group, notifyAdmitted, outbox, roster, sealer },
      onBanned: () => this.#bans.post(),
      onRefused: (admission) => this.#refusals.add(admission),
    });
    this.#signalling = this.#plugSignalling();
    const joining = { keys, network, relays, state, subscription, onChange };
    if (group.current === null && invite !== null)
      this.#joiner = new MailJoiner({ ...joining, greetings: deps.greetings, invite });
    if (state.data.fork !== '') forkOffers.receive(bytesOfHex(state.data.fork));
    this.#subscribe();
    this.wake();
  }

  #plugSignalling(): MailSignalling | null {
    const { webRtc } = this.#deps.network;
    if (webRtc === null) return null;
    const { relays, roster } = this.#owner;
    const directory = directoryOf({ ...this.#deps, roster });
    const deps = { directory, keys: this.#keys, relays, sealer: this.#sealer };
    const signalling = new MailSignalling(deps, webRtc.role);
    webRtc.slot.plug(signalling);
    return signalling;
  }

  get relays(): readonly RelayStatus[] {
    return this.#subscription.relays.map((relay) => this.#owner.relays.statusOf(relay));
  }

  get isFetching(): boolean {
    return !this.#subscription.isSynced;
  }

  /** See `MailboxStatus.isUnanswered`. */
  get isUnanswered(): boolean {
    return this.#joiner?.isUnanswered === true;
  }

  /** The group or the relays may have changed. */
  wake(): void {
    if (!this.#isClosed) this.#alarm.set(monotonicNow() + REFRESH_MS);
  }

  /** Does nothing unless this peer is joining. */
  repostJoinRequest(): void {
    void this.#joiner?.post();
  }

  /** Posts what is due. It waits for the rate limit, so the caller needs a timeout. */
  async flush(): Promise<void> {
    await this.#deps.outbox.settled();
    await this.#joiner?.flush();
    await this.#refresh(true);
    await this.#poster.flush();
    await this.#notices.flush();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#alarm.clear();
    this.#joiner?.close();
    this.#poster.close();
    this.#notices.close();
    this.#signalling?.close();
    this.#deps.network.webRtc?.slot.plug(null);
    this.#subscription.close();
    await this.#owner.state.save();
  }

  get #welcomeTag(): string | null {
    const id = this.#deps.group.current?.id ?? this.#deps.invite?.group;
    return this.#owner.state.data.joining === null || id === undefined
      ? null
      : welcomeTagOf(id, this.#keys.box);
  }

  #subscribe(): void {
    const { roster, state } = this.#owner;
    const { current, previous } = roster.relays;
    const welcomeTag = this.#welcomeTag;
    const wasSynced = this.#subscription.isSynced;
    this.#subscription.update({
      relays: [...new Set([...current, ...previous, ...(state.data.joining?.relays ?? [])])],
      authors: [...new Set(roster.devices.map(({ nostr }) => nostr))],
      tags: [
        ...this.#admitter.tags(),
        ...this.#bans.tags(),
        ...(welcomeTag === null ? [] : [welcomeTag]),
        ...(this.#joiner === null ? [] : [this.#joiner.refusalTag]),
      ],
    });
    this.#signalling?.refresh();
    if (wasSynced && !this.#subscription.isSynced)
      this.#collectUntil ??= monotonicNow() + BACKLOG_MS;
  }

  #receive(item: RelayItem): void {
    this.wake();
    if (this.#admitter.receive(item) || this.#bans.receive(item)) return;
    if (this.#joiner?.receive(item) === true) return;
    const opened = this.#sealer.open(item.content);
    if (!opened.ok) {
      if (opened.error === 'not-for-us' && item.tag === null) this.#onLeftOut(item);
      return;
    }
    const received = this.#assembler.add(item, opened.value);
    // A welcome is valid under this peer's tag only, and nothing else is valid there.
    if (received === null || (received.letter.welcome === null) !== (item.tag === null)) return;
    const { sender, sentAt } = received.letter;
    // An echo proves nothing: the poster reads its own letters back.
    if (sender.key === this.#deps.group.self && sentAt >= this.#startedAt) return;
    this.#signalling?.noteActivity();
    if (this.#inbox.push(received) === BATCH_LETTERS_MAX) void this.#refresh(true);
  }

  /** The sender did not know this device's keys yet. Each such envelope asks for one refill. */
  #onLeftOut({ author, createdAt }: RelayItem): void {
    const { roster, state } = this.#owner;
    const sender = roster.others.find(({ nostr }) => nostr === author);
    const own = this.#deps.members.mail.deviceOf(this.#deps.group.self);
    if (
      sender === undefined ||
      own === null ||
      createdAt <= Math.max(own.publishedAt, state.data.leftOutAt)
    )
      return;
    Object.assign(state.data, { leftOutAt: createdAt, receipt: 'refill' });
    state.changed();
  }

  #refresh(isForced = false): Promise<void> {
    this.#refreshing = this.#refreshing.then(() =>
      this.#isClosed ? undefined : this.#refreshNow(isForced),
    );
    return this.#refreshing;
  }

  async #refreshNow(isForced: boolean): Promise<void> {
    const { onChange, onRead } = this.#owner;
    this.#subscribe();
    onChange();
    const until = this.#collectUntil;
    if (until !== null && !isForced && !this.#subscription.isSynced && monotonicNow() < until) {
      this.#alarm.set(until);
      return;
    }
    this.#collectUntil = null;
    await this.#applyInbox();
    if (this.#isClosed) return;
    this.#subscribe();
    if (this.#inbox.length === 0) this.#subscription.saveCursors();
    this.#bans.report();
    if (this.#deps.core.replica === null) {
      this.#joiner?.noteUnanswered(this.#subscription.isSynced);
      return;
    }
    // New keys have widened the subscription. Their mail may revoke an invite, or belong before a number is given.
    if (this.#collectUntil !== null && !isForced) {
      this.wake();
      return;
    }
    onRead();
    this.#reader.adopt();
    this.#syncWithGroup();
    this.#bans.noteBan();
    await this.#admitter.admit();
    this.#refusals.post();
    this.#poster.wake();
    onChange();
  }

  async #applyInbox(): Promise<void> {
    const { core, group, invite, join } = this.#deps;
    const sought = group.current?.id ?? invite?.group;
    const inbox = this.#inbox;
    if (
      inbox.length === 0 ||
      sought === undefined ||
      (group.current !== null && core.replica === null)
    )
      return;
    this.#inbox = [];
    const welcomes = inbox.flatMap((one) => {
      const learned = groupOfWelcome(one.letter, sought);
      return learned === null ? [] : [{ one, learned }];
    });
    if (group.current === null && welcomes[0] !== undefined) await join(welcomes[0].learned);
    if (core.replica === null) return;
    const letters = inbox.filter(
      (one) =>
        one.letter.welcome === null &&
        this.#reader.isFromMember(one) &&
        !this.#owner.roster.isShutOut(one.letter.sender.key),
    );
    const applied = await this.#reader.apply([...welcomes.map(({ one }) => one), ...letters]);
    for (const received of applied) {
      const { letter } = received;
      if (letter.sender.key !== group.self)
        this.#owner.deliveries.postedBy(letter.sender.key, idsIn(letter));
      void this.#confirm(received);
    }
  }

  /** Another peer has posted records of this user. They count as left only once they are read back. */
  async #confirm({ events, letter }: ReceivedLetter): Promise<void> {
    const { relays, roster } = this.#owner;
    const absent = roster.absent
      .map(({ member }) => recipientOf(member.key))
      .filter((one) => letter.recipients.includes(one));
    if (!this.#owner.deliveries.isAnyOpen(idsIn(letter), absent)) return;
    const holders = await Promise.all(
      events.map((id) => Promise.all(roster.relays.current.map((url) => relays.holds(url, id)))),
    );
    const copies = Math.min(...holders.map((answers) => answers.filter(Boolean).length));
    if (copies > 0 && !this.#isClosed) this.#onStored(letter, copies);
  }

  #onStored(letter: Letter, copies: number): void {
    this.#signalling?.noteActivity();
    const { onChange, roster, state } = this.#owner;
    if (
      this.#owner.deliveries.stored(idsIn(letter), letter.recipients, {
        copies,
        relays: roster.relays.current.length,
      })
    )
      state.changed();
    onChange();
  }

  #onReceipt(from: PeerKey, { commit, heads, readTo }: Receipt): void {
    const { group, presence } = this.#deps;
    this.#owner.deliveries.received(
      from,
      commit,
      heads.find(({ author }) => author === group.self) ?? null,
    );
    if (readTo > 0) presence?.seen(from, { kind: 'has-read', seq: readTo });
  }

  /** Publishes this device's keys, and carries what the log and the heartbeats say into the mailbox's state. */
  #syncWithGroup(): void {
    const { core, group, members, network, outbox, status } = this.#deps;
    const { roster, state } = this.#owner;
    const { peers, progress } = status.current();
    const own = members.mail.deviceOf(group.self);
    this.#joiner?.close();
    this.#joiner = null;
    if (roster.relays.current.length === 0) return;
    if (own !== null) state.data.joining = null;
    else if (!this.#hasPublishedKeys && progress === null && !state.data.isOut) {
      this.#hasPublishedKeys = true;
      void outbox.sendSilently(
        MAILBOX_KEY,
        encodeMailKeys(signedMailKeys(this.#keys, network.member)),
      );
    }
    if (group.current?.roots.branch?.by === group.self && !state.data.hasAnnouncedFork)
      Object.assign(state.data, { hasAnnouncedFork: true, receipt: 'due' });
    const strangers = roster.others
      .map(({ member }) => member)
      .filter(({ key }) => !core.known.has(key) && !this.#introduced.has(key));
    for (const { key } of strangers) this.#introduced.add(key);
    if (strangers.length > 0)
      core.input({ kind: 'mail', mail: { kind: 'members', members: strangers } });
    for (const { commit, key } of peers) {
      if (this.#heartbeats.get(key) === commit || members.mail.deviceOf(key) === null) continue;
      this.#heartbeats.set(key, commit);
      const member = state.member(key, commit);
      Object.assign(member, {
        commit,
        seen: Math.max(member.seen, commit),
        hasConnected: member.hasConnected || commit > 0,
      });
    }
    // A receipt may cover records whose numbers this peer has learnt only since.
    for (const [key, { commit }] of Object.entries(state.data.members)) {
      this.#owner.deliveries.received(key, commit, null);
    }
    state.changed();
  }
}

function idsIn(letter: Letter): ReadonlySet<MessageId> {
  return new Set(recordsIn(letter).map(({ id }) => id));
}
