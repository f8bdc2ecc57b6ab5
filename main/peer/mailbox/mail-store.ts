/**
 * Persists one group's mailbox state in `mailbox.json`. The file holds ids, times and push subscriptions, but no message content. Losing it
 * causes reposts and a longer first fetch, but loses no message.
 */
import { files } from '#platform/files';
import { runtime, type Timer } from '#platform/runtime';
import type { MailDevice } from '../../../shared/mailbox/directory.ts';
import { MailMachine } from '../../../shared/mailbox/machine.ts';
import {
  CLOCK_ERROR_MS,
  count,
  cursorsRewoundTo,
  type Deposit,
  DEVICE_PROGRESS,
  type DeviceProgress,
  freshState,
  hex,
  id,
  key,
  MAIL_STATE,
  type MailState,
  RETENTION_MS,
  stateAfterFork,
} from '../../../shared/mailbox/state.ts';
import type { InviteKey, MessageId, PeerError, PeerKey, Seq } from '../../../shared/model.ts';
import { UNNAMED_PROTOCOL } from '../../../shared/protocol-number.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { hasTrait } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
import {
  fromFormat,
  mapValues,
  type RenameKeys,
  toFormat,
} from '../../../shared/util/rename-keys.ts';
import { bytesOfHex, hexOf } from '../../util/bytes.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import type { Logger } from '../../util/logger.ts';
import { readLargeStateFile, type StateFile } from '../../util/state-file.ts';
import { BLOB_STATE, blobStateAfterFork } from './blob-state.ts';
import * as v from 'valibot';
import type { Ready } from '../../../shared/protocol/ready.ts';
import { welcomeTagOf } from './joining/join-request.ts';
import { StateWriter } from '../../util/state-writer.ts';
import { readWeeklyKeys, type WeeklyKey, WeeklyKeys } from './keys/weekly-keys.ts';

const FILE = 'mailbox.json';
/** Changes within this time share one write. */
const SAVE_MS = 1_000;

const MEMBER = v.object({
  ...DEVICE_PROGRESS.entries,
  hasJoined: v.optional(v.boolean()),
  /** Older versions have this in place of `hasJoined`. */
  hasConnected: v.optional(v.boolean()),
});

/** Fields with a default are missing in the files of older versions. */
const STATE = v.object({
  /** The user has opted this device out of the mailbox. */
  isOut: v.boolean(),
  /** The user has asked for that, and the other devices have yet to be told. */
  isOptingOut: v.optional(v.boolean()),
  /** The last `MailboxOptions.choose` that was applied. */
  chosen: v.array(v.string()),
  /** The last `FileServerOptions.choose` that was applied. */
  chosenServers: v.optional(v.array(v.string()), []),
  /** Everything below is about the group with this id, and {@link afterFork} adapts it to another. */
  group: hex,
  ...MAIL_STATE.entries,
  claims: v.optional(MAIL_STATE.entries.claims, () => ({ claimed: [], since: wallNow() })),
  members: v.record(key, MEMBER),
  postedAt: v.optional(count, wallNow),
  blobs: v.optional(BLOB_STATE, {}),
  /** Older versions have this in place of `deposits`: each posted record id or seq, with a time. */
  posted: v.optional(v.array(v.tuple([v.union([id, count]), count])), []),
  /** The newest checkpoint that mail has brought. It is forwarded, and given to the replica at each start. */
  checkpoint: v.nullable(v.object({ by: key, seq: count, hash: hex, signature: hex })),
  /** For each signer that has abandoned a history, how far that went. Checkpoints up to there count only with their entries. */
  voidTo: v.optional(v.record(key, count), () => ({})),
  /** See `StorageReceipt.coveredTo`; 0 if mail can fill every gap. */
  coveredTo: count,
  /** The time of the newest envelope that was not encrypted for this device. */
  leftOutAt: count,
  /** The same for each sender, and whether that envelope needs no further introduction. */
  leftOutBy: v.optional(
    v.record(key, v.object({ at: count, isAnswered: v.boolean() })),
    () => ({}),
  ),
  withoutQuorumSince: v.nullable(count),
  /** Set from the join request until the welcome is stored. */
  joining: v.nullable(
    v.object({
      relays: v.array(v.string()),
      requestedAt: count,
      /** The protocol number that the posted request names. */
      protocol: v.optional(count),
      invite: v.optional(v.string()),
      isRefused: v.optional(v.literal(true)),
      isFull: v.optional(v.literal(true)),
      /** What refusal mail has said of a request with an approval invite. */
      approval: v.optional(v.picklist(['recorded', 'declined'])),
      notified: v.optional(v.array(v.string())),
      /** See `JoinRequest.pushedAt`. */
      pushedAt: v.optional(count),
    }),
  ),
  /** When this peer began to join; no welcome for it is older. 0 if that is unknown. It outlasts `joining`, for {@link MailStore.rewind}. */
  joinBegunAt: v.optional(count, 0),
  /** See {@link MailStore.postedJoinPushes}. */
  teasers: v.optional(v.record(key, v.object({ digest: hex, writtenAt: count })), () => ({})),
  /** The evidence of a fork that a member has announced. */
  fork: hex,
  hasAnnouncedFork: v.boolean(),
  /** The time of the oldest letter of such a fork; null if there was none, and 0 if an older version has not noted it. */
  forkMailSince: v.optional(v.nullable(count), 0),
  /** Older versions have this in place of a stored doubt. */
  isUnconfirmed: v.optional(v.boolean(), false),
  /** For each device that has asked to join by mail, the group id in its invite. It awaits its welcome under that id. */
  invitedTo: v.optional(v.record(key, hex), () => ({})),
  /** For each excluded device that this one has told so, when a member last did. */
  toldAt: v.optional(v.record(key, count), () => ({})),
  /** The protocol number of the app that has last read the mail. */
  protocol: v.optional(count, UNNAMED_PROTOCOL),
  /** The highest protocol number in each device's letters. */
  protocols: v.optional(v.record(key, count), () => ({})),
  /** By Nostr key: the weekly key in that device's newest envelope, and the time of its event. */
  announcedKeys: v.optional(v.record(key, v.object({ box: key, at: count })), () => ({})),
  /** When this device has last sealed a letter for weekly keys. */
  sealedAt: v.optional(count, 0),
});

/** Maps field names of the state, a member and a deposit to their keys in the file, which released versions read. */
const STORED_NAMES = {
  ackRanges: 'heads',
  coveredTo: 'seen',
  hasJoined: 'isIn',
  knownSenders: 'knows',
  seqRanges: 'runs',
} as const;

const OUTLINE = v.looseObject({
  members: v.record(v.string(), v.looseObject({})),
  deposits: v.optional(v.array(v.looseObject({})), []),
});

function withRenamedKeys(
  { deposits, members, ...state }: { deposits: readonly object[]; members: Record<string, object> },
  rename: RenameKeys,
): object {
  const renamed = (part: object): object => rename(part, STORED_NAMES);
  return {
    ...renamed(state),
    members: mapValues(members, renamed),
    deposits: deposits.map(renamed),
  };
}

const FILE_CONTENT = v.pipe(
  OUTLINE,
  v.transform((file): unknown => withRenamedKeys(file, fromFormat)),
  STATE,
);

type Stored = v.InferOutput<typeof STATE>;
export type MailData = Omit<Stored, 'posted' | keyof MailState> & MailState;
type JoinState = NonNullable<MailData['joining']>;

function fresh(groupId: string): MailData {
  return {
    isOut: false,
    chosen: [],
    chosenServers: [],
    group: groupId,
    ...freshState(wallNow()),
    blobs: v.parse(BLOB_STATE, {}),
    checkpoint: null,
    voidTo: {},
    coveredTo: 0,
    withoutQuorumSince: null,
    leftOutAt: 0,
    leftOutBy: {},
    joining: null,
    joinBegunAt: 0,
    teasers: {},
    fork: '',
    hasAnnouncedFork: false,
    forkMailSince: null,
    isUnconfirmed: false,
    invitedTo: {},
    toldAt: {},
    protocol: 0,
    protocols: {},
    announcedKeys: {},
    sealedAt: 0,
  };
}

/** The group whose state is loaded. */
interface LoadedGroup {
  readonly id: Uint8Array;
  /** Null unless it is a fork. `commit` is this peer's commit index. */
  readonly fork: { readonly from: Seq; readonly commit: Seq } | null;
}

function afterFork(data: MailData, { fork, id }: LoadedGroup): MailData {
  const lastOldSeq = (fork?.from ?? 1) - 1;
  return {
    ...data,
    ...stateAfterFork(
      data,
      Math.min(lastOldSeq, fork?.commit ?? 0),
      data.forkMailSince ?? Infinity,
    ),
    group: hexOf(id),
    blobs: blobStateAfterFork(data.blobs),
    checkpoint: null,
    voidTo: {},
    coveredTo: Math.min(data.coveredTo, lastOldSeq),
    withoutQuorumSince: null,
    fork: '',
    hasAnnouncedFork: false,
    forkMailSince: null,
  };
}

/**
 * Migrates the file of an older version. The records that it lists as posted are treated as not stored until a relay serves them; the first
 * read requests them from every relay.
 */
function migrated({ posted: times, ...stored }: Stored): MailData {
  const members = Object.entries(stored.members).map(
    ([deviceKey, { hasConnected, hasJoined, ...progress }]): [PeerKey, DeviceProgress] => [
      deviceKey,
      hasJoined === undefined
        ? {
            ...progress,
            hasJoined: hasConnected === true || progress.letterAt > 0,
            heardAt: progress.letterAt,
          }
        : { ...progress, hasJoined },
    ],
  );
  const items = times.map(([item]) => item);
  const posted: Deposit = {
    relay: null,
    event: '',
    createdAt: 0,
    sentAt: 0,
    from: null,
    isWelcome: false,
    to: members.map(([deviceKey]) => shortKeyOf(deviceKey)),
    ids: items.filter((item) => typeof item === 'string'),
    seqRanges: items.filter((item) => typeof item === 'number').map((seq) => [seq, seq]),
  };
  const deposits = items.length === 0 ? stored.deposits : [posted];
  return { ...stored, members: Object.fromEntries(members), deposits };
}

function isContent({ body }: Message): boolean {
  return !hasTrait(recordTypeOf(body), 'bookkeeping');
}

interface LoadOptions {
  readonly fork?: LoadedGroup['fork'];
  readonly writer?: StateWriter;
}

/**
 * {@link machine} writes most fields of `MailState`, `PushSubscriptionStore` writes `subscriptions`, `ClaimLedger` writes `claims`, and
 * file-servers/ writes `blobs`; these rely on a call of {@link scheduleSave}. This class's methods write the rest.
 */
export class MailStore {
  readonly machine: MailMachine;
  readonly weeklyKeys: WeeklyKeys;
  /** Set if the file was damaged. The user's settings are lost then, and the caller has to fall back to cautious ones. */
  readonly damage: PeerError | null;
  /** An older version has left a doubt about the log. */
  readonly wasUnconfirmed: boolean;
  readonly #data: MailData;
  /** Null if the file must not be overwritten. */
  #path: string | null;
  readonly #writer: StateWriter;
  #timer: Timer | null = null;
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(
    folder: string,
    [file, weeklyKeys]: readonly [StateFile<Stored>, readonly WeeklyKey[]],
    group: LoadedGroup,
    writer: StateWriter,
  ) {
    const stored = file.kind === 'read' ? file.data : null;
    this.damage = file.kind === 'damaged' ? file.warning : null;
    this.#path = file.kind === 'damaged' && !file.isSetAside ? null : files.join(folder, FILE);
    this.#writer = writer;
    const data = stored === null ? fresh(hexOf(group.id)) : migrated(stored);
    this.#data = data.group === hexOf(group.id) ? data : afterFork(data, group);
    this.wasUnconfirmed = this.#data.isUnconfirmed;
    this.#data.isUnconfirmed = false;
    this.machine = new MailMachine(this.#data);
    this.weeklyKeys = new WeeklyKeys(folder, weeklyKeys, writer, () => this.#data.stamp);
  }

  static async load(
    folder: string,
    id: Uint8Array,
    logger: Logger,
    { fork = null, writer = StateWriter.withoutRetries(logger) }: LoadOptions = {},
  ): Promise<MailStore> {
    const stored = await Promise.all([
      readLargeStateFile({ folder, name: FILE, schema: FILE_CONTENT, logger }),
      readWeeklyKeys(folder),
    ]);
    return new MailStore(folder, stored, { id, fork }, writer);
  }

  get data(): Readonly<MailData> {
    return this.#data;
  }

  updateSettings(
    settings: Partial<Pick<MailData, 'chosen' | 'chosenServers' | 'isOptingOut' | 'isOut'>>,
  ): void {
    this.#update(settings);
  }

  /** Keeps the newest checkpoint, and the newest one within this peer's log, with which it can pass that log on. */
  saveCheckpoint(checkpoint: NonNullable<MailData['checkpoint']>, commit: Seq): void {
    const { blobs } = this.#data;
    const { seq } = checkpoint;
    if (seq <= commit && seq > (blobs.checkpoint?.seq ?? 0)) blobs.checkpoint = checkpoint;
    if (seq > (this.#data.checkpoint?.seq ?? 0)) this.#update({ checkpoint });
  }

  /** Call once the group is known: the invite may have carried its id from before a fork. */
  setGroup(id: Uint8Array): void {
    this.#update({ group: hexOf(id) });
  }

  /** The log has reached the newest checkpoint. One of another history is not passed on. */
  settleCheckpoint(agrees: boolean): void {
    const { blobs, checkpoint } = this.#data;
    if (agrees) blobs.checkpoint = checkpoint;
    this.#update({ checkpoint: blobs.checkpoint });
  }

  voidCheckpoints(by: PeerKey, to: Seq, commit: Seq): void {
    const { checkpoint, voidTo } = this.#data;
    if (checkpoint?.by === by && checkpoint.seq > commit) this.settleCheckpoint(false);
    this.#update({ voidTo: { ...voidTo, [by]: Math.max(to, voidTo[by] ?? 0) } });
  }

  /** Forgets what mail has said about the seqs above `commit`, which are going to mean other entries. */
  forgetAfter(commit: Seq): void {
    const { blobs, checkpoint, coveredTo, own } = this.#data;
    if ((blobs.checkpoint?.seq ?? 0) > commit) blobs.checkpoint = null;
    if (checkpoint !== null && checkpoint.seq > commit)
      this.voidCheckpoints(checkpoint.by, checkpoint.seq, commit);
    blobs.historyPointers = [];
    const { deposits, members, own: kept } = stateAfterFork(this.#data, commit, Infinity);
    // The machine holds this array.
    own.splice(0, own.length, ...kept);
    this.#update({ deposits, members, coveredTo: Math.min(coveredTo, commit) });
  }

  /** After a healing: a receipt for a later record must not tick one that is lost or detached, and nothing can post that. */
  keepOwnRecords(commit: Seq, uncommitted: ReadonlySet<MessageId>): void {
    const { coveredTo, own } = this.#data;
    const kept = own.flatMap((record) => {
      if (uncommitted.has(record.id)) return { ...record, seq: null };
      return record.seq !== null && record.seq <= commit ? record : [];
    });
    // The machine holds this array.
    own.splice(0, own.length, ...kept);
    this.#update({ coveredTo: Math.min(coveredTo, commit) });
  }

  trackInvitedTo(device: PeerKey, groupId: Uint8Array): void {
    this.#update({ invitedTo: { ...this.#data.invitedTo, [device]: hexOf(groupId) } });
  }

  /** The tag under which a device awaits its welcome. */
  welcomeTagFor({ box, member }: MailDevice): string {
    return welcomeTagOf(bytesOfHex(this.#data.invitedTo[member.key] ?? this.#data.group), box);
  }

  trackProtocol(device: PeerKey, protocol: number): void {
    const { protocols } = this.#data;
    if (protocol > (protocols[device] ?? 0))
      this.#update({ protocols: { ...protocols, [device]: protocol } });
  }

  /** `at` is the time of the event in which the device with this Nostr key has named the key. */
  trackWeeklyKey(nostr: string, box: string, at: number): void {
    const knownAt = this.#data.announcedKeys[nostr]?.at ?? 0;
    // The device's clock may have been far ahead.
    if (at <= knownAt && knownAt <= wallNow() + 2 * CLOCK_ERROR_MS) return;
    this.#data.announcedKeys[nostr] = { box, at };
    this.scheduleSave();
  }

  /** Erases the weekly keys, and those of histories' blobs. */
  async eraseKeys(): Promise<void> {
    const { blobs } = this.#data;
    if (this.weeklyKeys.all.length === 0) return;
    blobs.historyPointers = [];
    for (const history of blobs.histories) Object.assign(history, { pointer: null, to: [] });
    this.scheduleSave();
    await this.weeklyKeys.eraseAll();
  }

  trackSealed(): void {
    this.#update({ sealedAt: wallNow() });
  }

  /** The newest that is known; undefined if the device has named none. */
  weeklyKeyOf({ box, nostr, weeklyBox }: MailDevice): string | undefined {
    const announced = this.#data.announcedKeys[nostr]?.box;
    return announced === undefined || announced === box ? weeklyBox : announced;
  }

  /**
   * Call with this app's protocol number. After an update it reads the latest letters again, and asks for those that the earlier app could
   * not apply.
   */
  readAs(protocol: number): void {
    const before = this.#data.protocol;
    this.#data.protocol = protocol;
    const hasReadMail = Object.keys(this.#data.cursors).length > 0;
    if (before >= protocol || !hasReadMail) return;
    this.#data.cursors = cursorsRewoundTo(this.#data, wallNow() - RETENTION_MS);
    this.requireReceipt('refill');
  }

  trackTold(device: PeerKey, at: number): void {
    this.#update({ toldAt: { ...this.#data.toldAt, [device]: at } });
  }

  /** This peer follows the log from `seq` on, although it lacks earlier entries. */
  skipGapTo(seq: Seq): void {
    this.#update({ coveredTo: Math.max(this.#data.coveredTo, seq) });
  }

  /** Call it once the history up to `commit` is loaded. Resets `coveredTo`, and requests a refill if a part of the gap remains. */
  closeGap(commit: Seq): void {
    if (this.#data.coveredTo > commit) this.requireReceipt('refill');
    this.#update({ coveredTo: 0 });
  }

  requireReceipt(kind: 'due' | 'refill'): void {
    this.machine.requireReceipt(kind);
    this.scheduleSave();
  }

  /** Makes an introduction and a refill request due, once for each envelope that was not sealed for this device. */
  trackUnreadableEnvelope(sender: PeerKey, createdAt: number): void {
    const { leftOutBy } = this.#data;
    if (createdAt > (leftOutBy[sender]?.at ?? 0))
      this.#update({ leftOutBy: { ...leftOutBy, [sender]: { at: createdAt, isAnswered: false } } });
    if (createdAt <= this.#data.leftOutAt) return;
    this.#update({ leftOutAt: createdAt });
    this.requireReceipt('refill');
  }

  trackIntroduced(device: PeerKey): void {
    const envelope = this.#data.leftOutBy[device];
    if (envelope !== undefined) envelope.isAnswered = true;
    this.scheduleSave();
  }

  /** Whether any of the group's relays has been read since the start. */
  get hasReadRelay(): boolean {
    return this.machine.relays.some((url) => this.machine.cursors.isSynced(url));
  }

  /** Tracks the delivery of this device's records, and the quorum. */
  trackTurn({ committed, events, status }: Ready, self: PeerKey): void {
    const { deliveries } = this.machine;
    for (const event of events)
      if (event.kind === 'durable') this.machine.onDurable(event.message, monotonicNow());
    for (const entry of committed)
      if (entry.kind !== 'voters' && entry.author === self) deliveries.trackCommitted(entry);
    // A letter with these records may be sealed for the key, even if no relay ever serves it.
    const [newest] = this.weeklyKeys.all;
    const hasContent = (): boolean =>
      committed.some((entry) => entry.kind === 'message' && isContent(entry)) ||
      events.some((event) => 'message' in event && isContent(event.message));
    if (newest?.isUsed === false && hasContent()) this.weeklyKeys.mark(newest.box, 'isUsed');
    if (status !== null) this.#trackQuorum(status.established);
  }

  /** Schedules no save, so that a group without the mailbox writes no file. A running mailbox saves after each refresh. */
  #trackQuorum(hasQuorum: boolean): void {
    this.#data.withoutQuorumSince = hasQuorum ? null : (this.#data.withoutQuorumSince ?? wallNow());
  }

  saveForkEvidence(evidence: Uint8Array, postedAt: number): void {
    const forkMailSince = Math.min(postedAt, this.#data.forkMailSince ?? Infinity);
    this.#update({ fork: hexOf(evidence), forkMailSince });
  }

  /** Makes one letter due, which tells the other devices of this peer's own fork. */
  announceForkOnce(): void {
    if (!this.#data.hasAnnouncedFork) this.#update({ hasAnnouncedFork: true, receipt: 'due' });
  }

  /** The last join pushes that a relay has stored, by invite. */
  get postedJoinPushes(): Readonly<MailData['teasers']> {
    return this.#data.teasers;
  }

  setPostedJoinPushes(invite: InviteKey, posted: MailData['teasers'][string] | null): void {
    if (posted === null) Reflect.deleteProperty(this.#data.teasers, invite);
    else this.#data.teasers[invite] = posted;
    this.scheduleSave();
  }

  /** Resumes the request with this invite, or begins one. */
  beginJoin(invite: InviteKey, relays: readonly string[]): void {
    const resumed = this.#data.joining?.invite === invite && this.#data.joining;
    this.#data.joinBegunAt ||= wallNow();
    this.#update({ joining: { requestedAt: 0, ...resumed, invite, relays: [...relays] } });
  }

  /** Does nothing once the join has ended. */
  updateJoin(progress: Partial<Omit<JoinState, 'invite' | 'relays'>>): void {
    const { joining } = this.#data;
    if (joining !== null) this.#update({ joining: { ...joining, ...progress } });
  }

  endJoin(): void {
    this.#update({ joining: null });
  }

  /**
   * Rereads the relays from the welcome on, for a peer whose log is empty, such as a browser that keeps it in memory. The relays' URLs are
   * taken from the cursors, because the log's record of them is gone.
   */
  rewind(now: number): void {
    const relays = Object.keys(this.#data.cursors);
    if (relays.length === 0) return;
    this.#data.joining ??= { relays, requestedAt: now };
    this.#data.cursors = {};
    this.scheduleSave();
  }

  #update(fields: Partial<MailData>): void {
    Object.assign(this.#data, fields);
    this.scheduleSave();
  }

  scheduleSave(): void {
    this.#timer ??= runtime.unref(setTimeout(() => void this.save(), SAVE_MS));
  }

  /** Saves for the last time. A post that ends later must not write into a folder that is deleted, or reopened on a fork. */
  close(): Promise<unknown> {
    const saved = Promise.all([this.save(), this.weeklyKeys.close()]);
    this.#path = null;
    return saved;
  }

  /** Resolves once all changes are written, or the write has failed and is left to the writer. */
  save(): Promise<unknown> {
    if (this.#timer === null) return this.#writing;
    clearTimeout(this.#timer);
    this.#timer = null;
    const path = this.#path;
    const text = JSON.stringify(withRenamedKeys(this.#data, toFormat));
    if (path === null) return this.#writing;
    this.#writing = this.#writer.writeAsync(path, () => files.writeAtomically(path, text));
    return this.#writing;
  }
}
