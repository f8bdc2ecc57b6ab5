/**
 * Computes what must be posted at one moment. For each absent device, it compares what the device's newest receipt lacks with the stored
 * envelopes that the device can fetch and open.
 */
import type { MessageId, PeerKey, Seq } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { shortIdOf, type SignedSubscription, subscriptionIdOf } from '../push/section.ts';
import { shortKeyOf } from '../short-key.ts';
import { areClubRelays } from './club-server.ts';
import { isOnRelay, LIFETIME_MS } from './deposits.ts';
import type { AckRange } from './letter.ts';
import { relayListsOf } from './overlap.ts';
import {
  CLOCK_ERROR_MS,
  type DeviceProgress,
  COPIES,
  type Deposit,
  type MailDeviceInfo,
  type MailGroup,
  ensureProgressFor,
  type MailState,
  type OwnRecord,
  RETENTION_MS,
} from './state.ts';

/** Unless a device asks for a refill, only this many of the newest entries are posted: relays are not meant to store long histories. */
const WINDOW_ENTRIES = 2_048;
/** A device that lacks more entries than this is not sent them in letters. */
export const REFILL_ENTRIES_MAX = 10_000;
/** Expired mail is reposted only for devices that were active within this window. Other devices get it after their next letter. */
const REPOST_WINDOW_MS = 2 * RETENTION_MS;

/**
 * What must be posted for one record:
 * - `acknowledged`: no absent device lacks it.
 * - `fetchable`: each device that lacks it can fetch it, or has been silent for too long.
 * - `unposted`: it was never posted.
 * - `resend`: it was posted, but a device that lacks it can't fetch it.
 * - `under-replicated`: a copy on one of `relays` is missing. `isResponsible`: this peer has written or posted the record.
 */
export type PostingNeed =
  | { readonly kind: 'acknowledged' | 'fetchable' | 'unposted' | 'resend' }
  | {
      readonly kind: 'under-replicated';
      readonly relays: readonly string[];
      readonly isResponsible: boolean;
    };

/**
 * An absent device, paired with one list of relays that it may be reading. After relays were replaced, one device can have several
 * of these.
 */
interface AbsentRecipient {
  readonly device: MailDeviceInfo;
  readonly relays: readonly string[];
  readonly progress: DeviceProgress;
  readonly recipient: number;
  /** The deposits that were sealed for the device, including expired and lost ones. */
  readonly sealedDeposits: ReadonlySet<Deposit>;
  /** The deposits that the device would get if it read its relays now. */
  readonly fetchableDeposits: ReadonlySet<Deposit>;
  /** The device fetches this peer's letters. */
  readonly knowsSelf: boolean;
  /** The deposits that need no repost: `fetchableDeposits`, plus live welcomes and this peer's live letters. */
  readonly sufficientDeposits: ReadonlySet<Deposit>;
  /** This peer has heard from the device within {@link REPOST_WINDOW_MS}. */
  readonly wasHeardLately: boolean;
  /** The device was heard, or its keys were published, within {@link REPOST_WINDOW_MS}. This peer then reposts its own letters. */
  readonly wasActiveLately: boolean;
  /**
   * The lists of relays on which to post the device's welcome: first those that served its join request, then `relays`. Empty if it
   * needs no welcome.
   */
  readonly welcomeLists: readonly (readonly string[])[];
}

const hasSeq = ({ seqRanges }: Deposit, seq: Seq | null): boolean =>
  seq !== null && seqRanges.some(([first, last]) => first <= seq && seq <= last);

const isOnList = ({ relay }: Deposit, relays: readonly string[]): boolean =>
  relay !== null && relays.includes(relay);

/** The authors whose pending records form no single chain, because an old copy of the device has written. */
function branchedAuthors(pending: readonly Message[]): ReadonlySet<PeerKey> {
  const [newest, branched] = [new Map<PeerKey, MessageId>(), new Set<PeerKey>()];
  for (const { after, author, id } of pending) {
    if (newest.has(author) && newest.get(author) !== after) branched.add(author);
    newest.set(author, id);
  }
  return branched;
}

/** A device with its `shortKeyOf`. */
interface Sender extends MailDeviceInfo {
  readonly shortKey: number;
}

/**
 * The senders whose mail keys `reader` may lack, so that it may not fetch their letters. It is known to have them if its log reaches the
 * sender's key record, or it has addressed a letter to the sender.
 */
function unknownTo(
  reader: MailDeviceInfo,
  progress: DeviceProgress,
  senders: readonly Sender[],
): readonly Sender[] {
  // A device that was admitted by mail may have no log yet, so trust its `coveredTo` only after it has reported a commit index above 0.
  const hasLog = reader.publishedBy === reader.member.key || progress.commit > 0;
  let addressed: ReadonlySet<number> | undefined;
  const isKnown = (sender: Sender): boolean =>
    (hasLog && (sender.seq ?? Infinity) <= progress.coveredTo) ||
    sender.member.key === reader.member.key ||
    (addressed ??= new Set(progress.knownSenders)).has(sender.shortKey);
  return senders.filter((sender) => !isKnown(sender));
}

/** Whether a device still needs this push subscription. False if its letters have no push section: its app can't use it. */
export function lacksSubscription(
  { letterAt, push }: DeviceProgress,
  subscription: SignedSubscription,
): boolean {
  return push === null
    ? letterAt === 0
    : !push.held.includes(shortIdOf(subscriptionIdOf(subscription)));
}

export class PostingNeeds {
  readonly #state: MailState;
  readonly #group: MailGroup;
  readonly #self: number;
  readonly #wall: number;
  /** The group's current devices, by `shortKeyOf`. Letters of other senders, such as former members, are not read and so don't count. */
  readonly #senders: ReadonlySet<number | null>;
  /** This device and those with a deposit. It makes no difference whether a reader knows the others. */
  readonly #posters: readonly Sender[];
  readonly #introduced = new Map<Deposit, ReadonlySet<Sender>>();
  readonly #byId = new Map<MessageId, Deposit[]>();
  /** Each relay's address: see `MailGroup.addressOf`. */
  readonly #addresses: ReadonlyMap<string | null, string>;
  readonly #absent: readonly AbsentRecipient[];

  constructor(state: MailState, group: MailGroup, wall: number) {
    this.#state = state;
    this.#group = group;
    this.#self = shortKeyOf(group.self);
    this.#wall = wall;
    this.#senders = new Set(group.devices.map(({ member }) => shortKeyOf(member.key)));
    const posters = new Set([this.#self, ...state.deposits.map(({ from }) => from)]);
    this.#posters = group.devices
      .map((device) => ({ ...device, shortKey: shortKeyOf(device.member.key) }))
      .filter(({ shortKey }) => posters.has(shortKey));
    for (const deposit of state.deposits) {
      for (const id of deposit.ids) this.#byId.set(id, [...(this.#byId.get(id) ?? []), deposit]);
    }
    const all = [...group.relays, ...group.replaced.flatMap(({ relays }) => relays)];
    this.#addresses = new Map(all.map((relay) => [relay, group.addressOf(relay)]));
    this.#absent = group.absent.flatMap((device) =>
      relayListsOf(state, group, device).map((relays) => this.#absentOn(device, relays, wall)),
    );
  }

  #absentOn(device: MailDeviceInfo, relays: readonly string[], wall: number): AbsentRecipient {
    const { key } = device.member;
    const progress = ensureProgressFor(this.#state, this.#group, device);
    const recipient = shortKeyOf(key);
    const sealedDeposits = this.#state.deposits.filter(({ to }) => to.includes(recipient));
    const isJoining = device.publishedBy !== key && !progress.hasJoined;
    const askedOn = isJoining && progress.askedOn.length > 0 ? progress.askedOn : relays;
    const live = sealedDeposits.filter(
      (deposit) =>
        isOnRelay(deposit, wall) &&
        (isOnList(deposit, relays) || (deposit.isWelcome && isOnList(deposit, askedOn))) &&
        deposit.sentAt > progress.missedUpTo &&
        (deposit.from === null
          ? deposit.isWelcome
          : deposit.from === this.#self || this.#senders.has(deposit.from)),
    );
    const hasWelcomeOn = (list: readonly string[]): boolean =>
      live.some((deposit) => deposit.isWelcome && isOnList(deposit, list));
    const lacksWelcome = isJoining && !hasWelcomeOn(askedOn);
    const { fetched, knowsSelf } = this.#fromKnownSenders(device, progress, live, wall);
    const fetchableDeposits = new Set(lacksWelcome ? [] : fetched);
    const sufficientDeposits = new Set(
      live.filter(
        (deposit) =>
          fetchableDeposits.has(deposit) || deposit.isWelcome || deposit.from === this.#self,
      ),
    );
    const wasHeardLately = progress.heardAt > 0 && wall - progress.heardAt < REPOST_WINDOW_MS;
    const wasActiveLately = wasHeardLately || wall - device.publishedAt < REPOST_WINDOW_MS;
    return {
      device,
      relays,
      progress,
      recipient,
      sealedDeposits: new Set(sealedDeposits),
      fetchableDeposits,
      knowsSelf,
      sufficientDeposits,
      wasHeardLately,
      wasActiveLately,
      welcomeLists:
        lacksWelcome && wasActiveLately
          ? [askedOn, relays].filter((list) => !hasWelcomeOn(list))
          : [],
    };
  }

  /** A device fetches the letters of the senders that it knows, and those letters may introduce further senders. */
  #fromKnownSenders(
    device: MailDeviceInfo,
    progress: DeviceProgress,
    live: readonly Deposit[],
    wall: number,
  ): { readonly fetched: readonly Deposit[]; readonly knowsSelf: boolean } {
    // A device accepts a welcome from an unknown sender only while joining. Assume that it is still joining only if its join request is
    // recent: otherwise it may have joined, and its first letter may have expired before this peer read it.
    const isWaiting = !progress.hasJoined && wall - progress.askedAt < CLOCK_ERROR_MS;
    const isIntroduced = progress.introducedAt > 0 && wall - progress.introducedAt < RETENTION_MS;
    let unknownSenders = unknownTo(device, progress, this.#posters).filter(
      ({ member }) => !(isIntroduced && member.key === this.#group.self),
    );
    for (;;) {
      const unknown = new Set<number | null>(unknownSenders.map(({ shortKey }) => shortKey));
      const fetched = live.filter(
        ({ from, isWelcome }) =>
          (isWelcome && isWaiting) || (this.#senders.has(from) && !unknown.has(from)),
      );
      let remaining = unknownSenders;
      for (const deposit of remaining.length === 0 ? [] : fetched) {
        const introduced = this.#introducedBy(deposit);
        if (introduced.size > 0) remaining = remaining.filter((sender) => !introduced.has(sender));
      }
      if (remaining.length === unknownSenders.length)
        return { fetched, knowsSelf: !unknown.has(this.#self) };
      unknownSenders = remaining;
    }
  }

  /** The posters whose key records a deposit holds. Cached, since every absent device asks. */
  #introducedBy(deposit: Deposit): ReadonlySet<Sender> {
    const introduced =
      this.#introduced.get(deposit) ??
      new Set(
        this.#posters.filter(
          ({ record, seq }) => deposit.ids.includes(record) || hasSeq(deposit, seq),
        ),
      );
    this.#introduced.set(deposit, introduced);
    return introduced;
  }

  #needOf(
    lacking: readonly AbsentRecipient[],
    deposits: readonly Deposit[],
    isOwn: boolean,
  ): PostingNeed {
    if (lacking.length === 0) return { kind: 'acknowledged' };
    if (deposits.length === 0) return { kind: 'unposted' };
    const isResponsible =
      isOwn || deposits.some(({ from, relay }) => from === this.#self && relay !== null);
    const hasPosted = deposits.some(({ from }) => from === this.#self);
    const relaysLackingCopy = new Set<string>();
    for (const absent of lacking) {
      const { relays, sealedDeposits, sufficientDeposits } = absent;
      const addresses = this.#addressesOf(deposits, sufficientDeposits);
      const isRenewed = absent.wasHeardLately || (absent.wasActiveLately && hasPosted);
      // Plan only copies for replaced relays, never a resend: those relays may be gone permanently, and a resend would wait for them.
      const isCurrent = relays === this.#group.relays;
      if (isCurrent && addresses.length === 0) {
        if (isRenewed || !deposits.some((deposit) => sealedDeposits.has(deposit)))
          return { kind: 'resend' };
      } else if (addresses.length < (isResponsible ? COPIES : 1) && (isCurrent || isRenewed)) {
        for (const relay of relays)
          if (!addresses.includes(this.#addresses.get(relay) ?? '')) relaysLackingCopy.add(relay);
      }
    }
    return relaysLackingCopy.size === 0
      ? { kind: 'fetchable' }
      : { kind: 'under-replicated', relays: [...relaysLackingCopy], isResponsible };
  }

  /**
   * The need of each message of `pending`, which must be in author order. `committed` holds the last ids of the receipts' ranges, if they are
   * in this peer's committed log. A last id that is neither committed nor pending here is newer than anything that this peer has,
   * unless it is this peer's own: an old copy may have written since it lost that record.
   */
  ofMessages(
    pending: readonly Message[],
    committed: ReadonlySet<MessageId>,
  ): readonly PostingNeed[] {
    const indexes = new Map(pending.map(({ id }, index) => [id, index]));
    const indexOf = (id: MessageId): number =>
      indexes.get(id) ?? (committed.has(id) ? -1 : Infinity);
    const branched = branchedAuthors(pending);
    const heldIn = ({ author, first, last }: AckRange): ((index: number) => boolean) => {
      const [from, to] = [first === null ? -1 : indexOf(first), indexOf(last)];
      if (to === Infinity && author === this.#group.self) return () => false;
      if (to === Infinity || !branched.has(author)) return (index) => index >= from && index <= to;
      const branch = new Set<number>();
      for (let at = to; at >= Math.max(0, from); at = indexes.get(pending[at]?.after ?? '') ?? -1)
        branch.add(at);
      return (index) => branch.has(index);
    };
    const held = this.#absent.map(({ progress }) => {
      const byAuthor = new Map<PeerKey, ((index: number) => boolean)[]>();
      for (const range of progress.ackRanges)
        byAuthor.set(range.author, [...(byAuthor.get(range.author) ?? []), heldIn(range)]);
      return byAuthor;
    });
    return pending.map(({ author, id }, index) => {
      const lacking = this.#absent.filter(
        (_, position) => held[position]?.get(author)?.some((holds) => holds(index)) !== true,
      );
      return this.#needOf(lacking, this.#byId.get(id) ?? [], author === this.#group.self);
    });
  }

  ofSubscription(subscription: SignedSubscription): PostingNeed {
    const id = subscriptionIdOf(subscription);
    const lacking = this.#absent.filter((absent) =>
      lacksSubscription(absent.progress, subscription),
    );
    return this.#needOf(lacking, this.#byId.get(id) ?? [], false);
  }

  /** The lowest seq that may be posted. */
  get firstSeq(): Seq {
    return Math.min(
      this.#group.commit + 1,
      ...this.#absent.map((absent) => this.#firstSeqOf(absent)),
    );
  }

  #firstSeqOf({ progress: { refillAt, coveredTo } }: AbsentRecipient): Seq {
    const { commit } = this.#group;
    const isRefilled = refillAt > 0 && commit - coveredTo <= REFILL_ENTRIES_MAX;
    return isRefilled ? coveredTo + 1 : Math.max(coveredTo, commit - WINDOW_ENTRIES) + 1;
  }

  /** The need of each entry from {@link firstSeq} to the commit index. */
  ofEntries(): readonly PostingNeed[] {
    const first = this.firstSeq;
    const { commit } = this.#group;
    const own = new Set(this.#state.own.map(({ seq }) => seq));
    const bySeq = Array.from({ length: commit + 1 - first }, (): Deposit[] => []);
    for (const deposit of this.#state.deposits) {
      for (const [from, to] of deposit.seqRanges)
        for (let seq = Math.max(from, first); seq <= Math.min(to, commit); seq++)
          bySeq[seq - first]?.push(deposit);
    }
    return bySeq.map((deposits, index) => {
      const seq = first + index;
      const lacking = this.#absent.filter((absent) => seq >= this.#firstSeqOf(absent));
      const need = this.#needOf(lacking, deposits, own.has(seq));
      // An old entry outside the window counts as a resend, so that the daily budget for resends limits it.
      return need.kind === 'unposted' && seq <= commit - WINDOW_ENTRIES ? { kind: 'resend' } : need;
    });
  }

  /** The devices that were admitted by mail, each with the relays that lack its welcome. A device's best relays come first. */
  get unwelcomed(): readonly Pick<AbsentRecipient, 'device' | 'relays'>[] {
    return this.#absent.flatMap(({ device, welcomeLists }) =>
      welcomeLists.map((relays) => ({ device, relays })),
    );
  }

  /**
   * The devices to which this peer must introduce itself, the one heard last first. That is so if all others are absent, none is known to
   * have this peer's mail keys, and either the user has written something, or the peer has published those keys itself.
   */
  static strangers(state: MailState, group: MailGroup, wall: number): readonly PeerKey[] {
    const hasWritten = state.own.some(
      ({ deliveredTo, isContent }) => isContent && deliveredTo.length === 0,
    );
    const self = group.devices.find(({ member }) => member.key === group.self);
    const mustBeHeard = hasWritten || self?.publishedBy === group.self;
    if (!mustBeHeard || group.absent.length < group.devices.length - 1) return [];
    const absent = new PostingNeeds(state, group, wall).#absent;
    if (absent.some(({ knowsSelf }) => knowsSelf)) return [];
    const heard = absent.filter(({ wasActiveLately }) => wasActiveLately);
    // A device that had no keys until lately could hear nobody, so the others' silence says nothing.
    const hadNoKeys =
      self?.publishedBy === group.self && wall - self.publishedAt < REPOST_WINDOW_MS;
    const active = (heard.length === 0 && hadNoKeys ? absent : heard).toSorted(
      (a, b) => b.progress.heardAt - a.progress.heardAt,
    );
    return [...new Set(active.map(({ device }) => device.member.key))];
  }

  /** Whether an absent device lacks this record of the user, and the record is not on enough relays yet. */
  isUnposted({ deliveredTo, id, seq }: OwnRecord): boolean {
    const lacking = this.#absent.filter(
      (absent) =>
        (seq ?? Infinity) > absent.progress.coveredTo && !deliveredTo.includes(absent.recipient),
    );
    if (lacking.length === 0) return false;
    const asEntry = this.#state.deposits.filter((deposit) => hasSeq(deposit, seq));
    // A message can be on the relays as a pending record or as a log entry, and either copy delivers it. The message is posted if both
    // kinds of copy together suffice, or if the entry alone needs no further post, since only the entry is ever reposted.
    const either = [...(this.#byId.get(id) ?? []), ...asEntry];
    return [either, asEntry].every((some) => {
      const need = this.#needOf(lacking, some, true);
      // Ignore a missing copy on a replaced relay, because relays are usually replaced after they have stopped working.
      if (need.kind === 'under-replicated')
        return need.relays.some((relay) => this.#group.relays.includes(relay));
      return need.kind !== 'fetchable';
    });
  }

  /** Whether a relay has served this record of the user, and has not lost it since. */
  wasStored({ id, seq }: Pick<OwnRecord, 'id' | 'seq'>): boolean {
    return this.#state.deposits.some(
      (deposit) => deposit.relay !== null && (deposit.ids.includes(id) || hasSeq(deposit, seq)),
    );
  }

  /** See `MailDelivery.isStranded`. */
  isStranded(record: OwnRecord): boolean {
    const deposits = this.#byId.get(record.id) ?? [];
    const waiting = this.#absent.filter(({ recipient }) => !record.deliveredTo.includes(recipient));
    const canFetch = ({ fetchableDeposits }: AbsentRecipient): boolean =>
      deposits.some((deposit) => fetchableDeposits.has(deposit));
    return waiting.length > 0 && !waiting.some(canFetch) && !this.isUnposted(record);
  }

  /** See `MailDelivery.hasExpired`. */
  hasExpired(id: MessageId): boolean {
    return this.#byId.get(id)?.some(({ sentAt }) => this.#wall - sentAt >= LIFETIME_MS) === true;
  }

  /** The absent devices that can fetch a record from two relays, or from a club server, whichever list they read. */
  leftFor(id: MessageId): readonly PeerKey[] {
    const deposits = this.#byId.get(id) ?? [];
    const copiesNeeded = (relays: readonly string[]): number =>
      relays.length === 1 && areClubRelays(relays) ? 1 : COPIES;
    const keys = new Set(this.#group.absent.map(({ member }) => member.key));
    for (const { device, fetchableDeposits, relays } of this.#absent)
      if (this.#addressesOf(deposits, fetchableDeposits).length < copiesNeeded(relays))
        keys.delete(device.member.key);
    return [...keys];
  }

  #addressesOf(deposits: readonly Deposit[], among: ReadonlySet<Deposit>): readonly string[] {
    const addresses: string[] = [];
    for (const deposit of deposits) {
      const address = among.has(deposit) ? this.#addresses.get(deposit.relay) : undefined;
      if (address !== undefined && !addresses.includes(address)) addresses.push(address);
    }
    return addresses;
  }
}
