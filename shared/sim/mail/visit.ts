/**
 * One online session of a simulated device. Like `RunningMailbox`, it drives the mailbox's state machine, but without cryptography.
 */
import { isBare, recordsIn } from '../../mailbox/letter.ts';
import {
  type DeliveryStatus,
  type LetterSummary,
  MailMachine,
  type PostedEvent,
} from '../../mailbox/machine.ts';
import type { PlannerDecision, PostJob, RelayAvailability } from '../../mailbox/planner.ts';
import { ackRangesOf, withRepeats } from '../../mailbox/select-records.ts';
import type { MailGroup } from '../../mailbox/state.ts';
import type { PeerInfo, PeerKey, Seq } from '../../model.ts';
import { type Entry, type Message, messageOf, POSITION_ZERO } from '../../protocol/types.ts';
import { shortKeyOf } from '../../short-key.ts';
import { isPremature } from '../../record/expiry.ts';
import { hasTrait, MAILBOX, MAILBOX_KEY, REMOVAL } from '../../record/record-types.ts';
import { isControlRecord, recordTypeOf } from '../../record/record.ts';
import { must } from '../../util/assert.ts';
import { DAY_MS, type Now } from '../../util/durations.ts';
import { TokenBucket } from '../../util/token-bucket.ts';
import type { SimEvent, SimRelay } from './relays.ts';
import type { MailWorld, SimDevice } from './world.ts';

const INVITE_TAG = 'invite';
/** Small, so that a backlog takes several letters. */
const ROOM_BYTES = 2_000;
/** Repeats fill a letter up to this size. */
const PADDED_BYTES = 500;
const STALL_EVENTS = 5;
const NO_BYTES = new Uint8Array(0);
const { epoch } = POSITION_ZERO;

export const welcomeTagOf = (key: PeerKey): string => `welcome ${key}`;

/** A connection to a relay. One that `stalls` delivers only the first {@link STALL_EVENTS} events of a read. */
export interface Link {
  readonly relay: SimRelay;
  readonly stalls: boolean;
}

export class Visit {
  readonly device: SimDevice;
  readonly machine: MailMachine;
  /** The reachable relays, including those that the device does not use. */
  readonly #reachable: readonly Link[];
  readonly #world: MailWorld;
  readonly #tokens = new Map<SimRelay, TokenBucket>();
  /** The authors and tags that each relay in use has been asked for. */
  readonly #subscriptionsByRelay = new Map<string, Set<string>>();
  /** The URLs of the relays that the device has used in this visit. */
  readonly #usedRelays = new Set<string>();
  readonly #seen = new Set<string>();
  readonly #entriesAwaitingCommit = new Map<Seq, Entry>();
  #inbox: SimEvent[] = [];
  /** Called before an event is stored. */
  onPost: (event: SimEvent) => void = () => undefined;

  constructor(world: MailWorld, device: SimDevice, links: readonly Link[]) {
    [this.#world, this.device, this.#reachable] = [world, device, links];
    this.machine = new MailMachine(device.state);
    for (const { relay } of links)
      this.#tokens.set(relay, new TokenBucket({ capacity: 10, rate: 10 / 60 }, world.time));
    this.#inbox = [...device.held];
    this.read();
  }

  get now(): Now {
    return { wall: this.#world.time + this.device.offsetMs, monotonic: this.#world.time };
  }

  get isMember(): boolean {
    return this.device.replica.devices.has(this.device.member.key);
  }

  get links(): readonly Link[] {
    return this.#reachable.filter(({ relay }) => this.#subscriptionsByRelay.has(relay.url));
  }

  get hasReadAll(): boolean {
    return [...this.#usedRelays].every((url) => this.machine.cursors.isSynced(url));
  }

  write(type: number, subject?: PeerInfo, lifetimeMs?: number): void {
    const record = this.#world.write(this.device, type, subject, lifetimeMs);
    this.#trackContent([record]);
    if (type === MAILBOX) this.#world.replaceRelays(record);
    this.machine.deliveries.trackDurable(record);
    this.#commitAndReportGroup();
  }

  /** As in `MailStore.trackTurn`: a letter with these records may be sealed for the newest key. */
  #trackContent(records: readonly Message[]): void {
    const { keys } = this.device;
    if (records.some(({ body }) => !hasTrait(recordTypeOf(body), 'bookkeeping')))
      keys.mark(keys.current.box, 'isUsed');
  }

  #commitAndReportGroup(): void {
    const { member, replica } = this.device;
    replica.expire(this.now.wall);
    for (const message of this.#world.hasVoter && member.id === 1 ? replica.pending : [])
      this.#commit({
        ...message,
        kind: 'message',
        seq: replica.log.length + 1,
        epoch,
        hash: NO_BYTES,
      });
    const devices = [...replica.devices.values()];
    this.machine.onGroup({
      self: member.key,
      commit: replica.log.length,
      devices,
      absent: devices.filter((one) => one.member.key !== member.key),
      addressOf: (url) => url,
      ...this.#relays(),
    });
  }

  get deliveryStatus(): DeliveryStatus {
    return this.machine.deliveryStatus(this.machine.group, this.now.wall);
  }

  #relays(): Pick<MailGroup, 'invitedAt' | 'oldestInviteAt' | 'relays' | 'replaced'> {
    const { choices, devices, firstRelays } = this.#world;
    const { link, replica } = this.device;
    const knownChoices = choices.filter(({ record }) => replica.has(record.id));
    const replaced = knownChoices.map(({ madeAt, record: { author, id } }, index) => {
      const authorPendingIds = replica.pending
        .filter((message) => message.author === author)
        .map((message) => message.id);
      const ids = authorPendingIds.includes(id)
        ? authorPendingIds.slice(authorPendingIds.indexOf(id))
        : [id];
      const seq = replica.log.find((entry) => entry.id === id)?.seq ?? null;
      const by = [{ author, sentAt: madeAt, seq, ids }];
      return { relays: knownChoices[index - 1]?.relays ?? firstRelays, by };
    });
    const invited = devices.filter(
      ({ member: { key } }) => !replica.devices.has(key) && !replica.removed.has(key),
    );
    return {
      relays: this.isMember ? (knownChoices.at(-1)?.relays ?? firstRelays) : link.relays,
      replaced,
      invitedAt: (key) => devices.find(({ member }) => member.key === key)?.link.madeAt ?? 0,
      oldestInviteAt: Math.min(...invited.map((device) => device.link.madeAt)),
    };
  }

  #commit(entry: Entry): void {
    this.device.replica.commit(entry);
    this.#trackContent([entry]);
    this.machine.deliveries.trackCommitted(entry);
  }

  /** Fetches and applies events, until they reveal no new author to subscribe to. */
  read(): void {
    do {
      this.#commitAndReportGroup();
      this.#subscribe();
    } while (this.#apply());
    const { cursors } = this.machine;
    const { device, links } = this;
    const isRead = links.length > 0 && links.every(({ relay }) => cursors.isSynced(relay.url));
    if (isRead) this.machine.onBacklogRead(this.#hasGap);
    // As in `MailInbox`, the events whose effect is only in memory are kept for the next visit.
    const isAhead = ({ letter }: SimEvent): boolean =>
      (letter?.segment?.entries.at(-1)?.seq ?? 0) > device.replica.log.length;
    device.held = device.held.filter((event) => (event.tag !== null && !isRead) || isAhead(event));
    cursors.store(cursors.snapshot());
    for (const { relay } of this.links) this.#check(relay);
    if (!this.isMember) return;
    // As in `LetterSealer.keepSchedule`.
    if (device.keys.current.isUsed) this.#replaceKeyIfOld();
    device.keys.eraseDue(this.now.wall, isRead ? this.now.wall : 0);
  }

  #replaceKeyIfOld(): void {
    this.device.keys.replaceIfOld(this.now.wall, () => this.#world.nextId());
  }

  get #hasGap(): boolean {
    return this.device.replica.detached.length > 0 || this.#entriesAwaitingCommit.size > 0;
  }

  #check({ events, url }: SimRelay): void {
    const { machine, now } = this;
    for (let ids = machine.toCheck(url, now); ids.length > 0; ids = machine.toCheck(url, now))
      for (const id of ids) if (!events.some((one) => one.id === id)) machine.onLost(url, id);
  }

  #subscribe(): void {
    const { member, replica } = this.device;
    const authors = [...replica.devices.keys()];
    const welcome = this.isMember ? null : welcomeTagOf(member.key);
    const invites = this.isMember ? [INVITE_TAG] : [];
    const tags = welcome === null ? invites : [welcome];
    const { cursors, relays } = this.machine;
    cursors.watch({ relays, authors, tags, invites, endedInvites: [], welcome });
    for (const url of this.#subscriptionsByRelay.keys())
      if (!relays.includes(url)) this.#subscriptionsByRelay.delete(url);
    for (const url of relays) {
      this.#usedRelays.add(url);
      this.#subscriptionsByRelay.set(url, this.#subscriptionsByRelay.get(url) ?? new Set());
    }
    for (const { relay, stalls } of this.links) {
      const keys = must(this.#subscriptionsByRelay.get(relay.url), 'in use');
      const added = [...authors, ...tags].filter((key) => !keys.has(key));
      if (added.length === 0) continue;
      if (keys.size === 0) cursors.beginRead(relay.url);
      for (const key of added) keys.add(key);
      this.#fetch(relay, added, stalls ? STALL_EVENTS : Infinity);
      if (!stalls) this.machine.onSynced(relay.url, this.now.wall);
    }
  }

  /** Reads the newest ranges first, until `limit` events have come. */
  #fetch(relay: SimRelay, keys: readonly string[], limit: number): void {
    const { cursors } = this.machine;
    const { wall } = this.now;
    const queries = keys.flatMap((key) =>
      cursors
        .unread(relay.url, key, wall)
        .toReversed()
        .map((range) => ({ key, range })),
    );
    let left = limit;
    for (const { key, range } of queries) {
      const events = relay.query(key, range);
      for (const event of events.slice(0, left)) this.serve(relay, event);
      left -= events.length;
      if (left < 0) return;
      cursors.trackRead(relay.url, key, range, wall);
    }
  }

  serve(relay: SimRelay, event: SimEvent): void {
    const keys = this.#subscriptionsByRelay.get(relay.url);
    if (!keys?.has(event.author) && !keys?.has(event.tag ?? '')) return;
    if (!this.#seen.has(event.id)) this.#inbox.push(event);
    this.#seen.add(event.id);
    this.machine.onServed(relay.url, event, this.now);
  }

  /** Returns whether there was anything to apply. */
  #apply(): boolean {
    const { member, replica } = this.device;
    const inbox = this.#inbox;
    const wasMember = this.isMember;
    this.#inbox = [];
    this.device.held = [...new Set([...this.device.held, ...inbox])];
    const isOwnWelcome = ({ tag }: SimEvent): boolean => tag === welcomeTagOf(member.key);
    const opened = inbox.filter(
      (event) => this.#open(event) && (event.tag === null || isOwnWelcome(event)),
    );
    // As in `LetterApplier`, the removals of a batch come first.
    const removed = opened
      .flatMap(({ letter }) => (letter === null ? [] : recordsIn(letter)))
      .flatMap(({ body, id }) => (body[0] === REMOVAL ? [this.#world.subjects.get(id)?.key] : []));
    const letters = opened
      .filter(({ author }) => !replica.removed.has(author) && !removed.includes(author))
      .map(({ id, letter }) => ({ id, letter: must(letter, 'a sealed event is a letter') }))
      .map(({ id, letter }) => ({ id, letter: wasMember ? { ...letter, welcome: null } : letter }))
      .sort((a, b) => a.letter.sentAt - b.letter.sentAt);
    const fresh = letters
      .flatMap(({ letter }) => recordsIn(letter))
      .filter(({ id }) => !replica.has(id));
    for (const { letter } of letters) this.#store(letter);
    this.#trackContent(fresh);
    this.#commitAndReportGroup();
    for (const { id, letter } of letters) this.machine.onLetter(letter, [id], Infinity, this.now);
    if (fresh.length > 0) this.machine.requireReceipt('due');
    if (fresh.length > 0 && this.#hasGap) this.machine.onGap();
    for (const event of inbox) if (event.tag !== null && this.isMember) this.#handleTagged(event);
    return inbox.length > 0;
  }

  /** As in `MailInbox`: learns the sender's weekly key, and returns whether this device can open the event. */
  #open(event: SimEvent): boolean {
    const { author, createdAt, letter, sealedFor, tag } = event;
    const { keys, member, refused, replica } = this.device;
    if (letter === null) return false;
    const opener = keys.openerOf(event);
    const sender = author === member.key ? undefined : replica.devices.get(author);
    const announces = tag === null || (opener !== undefined && !this.isMember);
    if (announces && keys.learnFrom(event) && sender !== undefined)
      this.machine.onOutdatedKey(sender);
    if (opener !== undefined) {
      if (!isBare(letter)) keys.mark(opener, 'isUsed');
      return true;
    }
    if (sealedFor.includes(member.key)) {
      this.#world.counts.unreadable++;
      for (const { id } of recordsIn(letter)) refused.add(id);
    }
    const publishedAt = replica.devices.get(member.key)?.publishedAt ?? Infinity;
    if (tag === null && sender !== undefined && createdAt > Math.max(publishedAt, keys.leftOutAt)) {
      keys.leftOutAt = createdAt;
      this.machine.requireReceipt('refill');
    }
    return false;
  }

  #store(letter: LetterSummary): void {
    const { refused, replica } = this.device;
    // As in `GroupState.isWithheld`. A final entry is taken in any form.
    const withheld = letter.messages.filter(
      ({ author, body }) => author !== letter.sender.key && isPremature(body, this.now.wall),
    );
    for (const { id } of withheld) refused.add(id);
    replica.add(
      recordsIn(letter)
        .filter((one) => !withheld.includes(one))
        .map(messageOf),
    );
    for (const entry of letter.segment?.entries ?? [])
      if (entry.seq > replica.log.length) this.#entriesAwaitingCommit.set(entry.seq, entry);
    for (let next; (next = this.#entriesAwaitingCommit.get(replica.log.length + 1));) {
      this.#entriesAwaitingCommit.delete(next.seq);
      this.#commit(next);
    }
  }

  #handleTagged(event: SimEvent): void {
    const { member, replica } = this.device;
    const isAbout = ({ key }: PeerInfo): boolean =>
      event.letter === null ? key === event.author : welcomeTagOf(key) === event.tag;
    const subject = must(
      this.#world.devices.find((device) => isAbout(device.member)),
      'a device',
    ).member;
    if (event.letter === null) {
      if (!replica.devices.has(subject.key) && !replica.removed.has(subject.key))
        this.write(MAILBOX_KEY, subject);
    } else if (subject.key === member.key) {
      // This device's own welcome was already applied as a letter.
    } else if (this.device.keys.openerOf(event) !== undefined) {
      this.machine.onOthersWelcome(event.letter, [event.id], this.now);
    } else {
      this.machine.onSealedWelcome(subject.key, event.id);
    }
  }

  /** Posts one event if one is due and a relay's rate limit allows it. Returns the time at which to try again. */
  step(isFlushing: boolean): number {
    const { monotonic, wall } = this.now;
    const ready = (urls: readonly string[]): readonly SimRelay[] =>
      this.links
        .map(({ relay }) => relay)
        .filter((relay) => urls.includes(relay.url) && this.#tokensOf(relay) > 0);
    if (!this.isMember) {
      const targets = ready(this.machine.group.relays);
      if (Math.abs(wall - this.device.requestedAt) < 2 * DAY_MS) return Infinity;
      const { storedAt } = this.#post(targets, INVITE_TAG, null);
      if (storedAt.length > 0) this.device.requestedAt = wall;
      return Infinity;
    }
    const job = this.#decide(isFlushing);
    if (job.kind === 'wait') return job.until;
    const targets = ready(job.relays);
    if (targets.length === 0) return this.links.length === 0 ? Infinity : monotonic + 6_000;
    const { keys } = this.device;
    const isForAll = job.task !== 'welcome' && job.task !== 'copy';
    if (isForAll) this.#replaceKeyIfOld();
    const letter = this.#compose(job);
    const tag = job.kind === 'welcome' ? welcomeTagOf(job.device.member.key) : null;
    const event = this.#post(targets, tag, letter);
    const isStored = this.machine.finish(job, letter, [event], this.now);
    if (isStored && isForAll) keys.mark(keys.current.box, 'isAnnounced');
    return isStored ? monotonic : monotonic + 1_000;
  }

  #tokensOf(relay: SimRelay): number {
    return Math.floor(this.#tokens.get(relay)?.left(this.#world.time) ?? 0);
  }

  #decide(isFlushing: boolean): PlannerDecision {
    const { detached, log, pending } = this.device.replica;
    const viewOf = (relay: SimRelay): RelayAvailability => {
      const isRead = this.machine.cursors.isSynced(relay.url);
      const state = this.#tokens.has(relay) ? (isRead ? 'synced' : 'syncing') : 'unavailable';
      return { url: relay.url, state, tokens: this.#tokensOf(relay) };
    };
    const planning = this.machine.plan({
      now: this.now,
      pending,
      hasQuorum: false,
      isPoster: true,
      isFlushing,
      roomBytes: ROOM_BYTES,
      detached: new Set(detached.map(({ id }) => id)),
      committed: new Set(log.map(({ id }) => id)),
      relays: this.#world.relays
        .filter(({ url }) => this.#subscriptionsByRelay.has(url))
        .map(viewOf),
      canWelcome: true,
      claimUrgency: 'none',
      hasBlobNews: false,
      owesKey: !this.device.keys.current.isAnnounced,
      readTo: 0,
    });
    let step = planning.next([]);
    while (step.done !== true) step = planning.next(log.slice(step.value - 1, step.value + 40));
    return step.value;
  }

  #compose(job: PostJob): LetterSummary {
    const { member, replica } = this.device;
    const { sentAt, wantsRefill } = this.machine.begin(job, this.now);
    const commit = replica.log.length;
    const ackRanges = ackRangesOf(replica.pending, [], false);
    const isWelcome = job.kind === 'welcome';
    const context = replica.detached.filter(({ body }) => isControlRecord(body));
    const all = { entries: [...replica.log], messages: [...replica.pending, ...context] };
    const { entries, messages } =
      job.kind === 'records'
        ? withRepeats(job.selection, PADDED_BYTES - job.selection.dueBytes)
        : isWelcome
          ? all
          : { entries: [], messages: [] };
    const prev = { epoch, seq: (entries[0]?.seq ?? 1) - 1 };
    return {
      sender: member,
      sentAt,
      messages,
      recipients: (isWelcome ? [job.device.member.key] : [...replica.devices.keys()]).map(
        shortKeyOf,
      ),
      receipt: { commit, promised: epoch, coveredTo: commit, ackRanges, wantsRefill, readTo: 0 },
      segment: entries.length === 0 ? null : { prev, prevHash: NO_BYTES, entries },
      welcome: isWelcome ? { credentials: NO_BYTES, hasHistory: true, members: [] } : null,
    };
  }

  /** As in `LetterSealer.prepare`. */
  #seal(letter: LetterSummary | null): Pick<SimEvent, 'boxes' | 'sealedFor' | 'senderBox'> {
    const { keys, replica } = this.device;
    const senderBox = keys.current.box;
    const sealedFor = letter === null ? [] : [...replica.devices.keys()];
    if (letter === null || isBare(letter)) return { sealedFor, senderBox, boxes: sealedFor };
    keys.mark(senderBox, 'isUsed');
    keys.sealedAt = this.now.wall;
    return { sealedFor, senderBox, boxes: sealedFor.map((key) => keys.weeklyKeyOf(key)) };
  }

  /** Posts an event like the real relay pool: to two relays, trying one more for each that rejects it. */
  #post(
    targets: readonly SimRelay[],
    tag: string | null,
    letter: LetterSummary | null,
  ): PostedEvent {
    const world = this.#world;
    const author = this.device.member.key;
    const id = world.nextId();
    const createdAt = this.machine.nextEventTime(this.now.wall);
    const event = {
      ...this.#seal(letter),
      tag,
      letter,
      id,
      author,
      createdAt,
      postedAt: world.time,
    };
    const first = world.random.below(Math.max(1, targets.length));
    const storedAt: string[] = [];
    this.#seen.add(id);
    this.onPost(event);
    for (const relay of [...targets.slice(first), ...targets.slice(0, first)]) {
      if (storedAt.length === 2) break;
      const tokens = must(this.#tokens.get(relay), 'a link');
      tokens.tryTake(1, world.time);
      if (relay.store(event, world.time)) storedAt.push(relay.url);
      // Model the backoff after a refusal by emptying the token bucket.
      else tokens.drain(tokens.left(world.time));
    }
    if (storedAt.length > 0) {
      this.machine.onStored(createdAt);
      world.trackStored(event);
    }
    return { id, createdAt, storedAt };
  }
}
