/**
 * The public API of one peer in one group, as the app and the headless program use it. It contains no protocol logic:
 * assemble.ts wires the components around the replica.
 */
import type { Finding } from '../../../shared/diagnostics/findings.ts';
import type { MessageId, PeerError, PeerId, Seq } from '../../../shared/model.ts';
import type { EphemeralFrame, ReadReceipt } from '../../../shared/protocol/ephemeral.ts';
import type { Rulings } from '../../../shared/record/roster/roster.ts';
import type { Debt } from '../../../shared/status/debt.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';
import { reportBug } from '../../util/guard.ts';
import { effectiveId, metadataFor } from '../data-folder/folder-metadata.ts';
import { badCommand } from '../command-errors.ts';
import { forkGroup } from '../data-folder/fork.ts';
import { finishSwap, healFolder, healingWarning } from '../data-folder/heal.ts';
import { importDoubts } from '../data-folder/recovery-store.ts';
import { repairLog } from '../data-folder/repair.ts';
import { staleWarning } from '../data-folder/stale-folder.ts';
import type { PeerEvent } from '../peer-event.ts';
import { checkOptions, type PeerOptions } from '../peer-options.ts';
import { type PeerTraceListener, Tracer } from '../runtime/tracer.ts';
import type { LogStore, LogStoreOpener } from '../storage/log-store.ts';
import { openSqliteLogStore } from '../storage/sqlite-log-store.ts';
import { assemble, type AssembledPeer } from './assemble.ts';
import type { StopMode } from './shutdown.ts';

export type { PeerTraceListener } from '../runtime/tracer.ts';
export type { StopMode } from './shutdown.ts';
export type { PeerOptions } from '../peer-options.ts';

/**
 * Opens a data folder and starts its peer. A fresh folder founds a group, or joins one if seeds or an invite are given; any other resumes
 * its group. From then on the peer reports through `onEvent`; its `ready` event may come before this promise resolves. Fails with a
 * `FatalCode`.
 */
export async function openPeer(
  options: PeerOptions,
  onEvent: (event: PeerEvent) => void,
): Promise<Result<Peer, PeerError>> {
  const checked = checkOptions(options);
  if (!checked.ok) return checked;
  let peer: AssembledPeer | null = null;
  const { tailEntries, tailBytes } = checked.value.config;
  const openStore = (): ReturnType<LogStoreOpener> =>
    (options.openStore ?? openSqliteLogStore)({
      folder: options.data,
      tail: { entries: tailEntries, bytes: tailBytes },
      handlers: {
        persisted: (upTo) => peer?.guard(() => peer?.runner.onPersisted(upTo)),
        failed: (error) => peer?.shutdown.storeFailed(error),
      },
    });
  const healed = options.damage && (await healFolder(options.data, options.damage));
  if (healed?.ok === false) return healed;
  const swapped = await finishSwap(options.data);
  if (!swapped.ok) return swapped;
  let store = await openStore();
  if (!store.ok) return store;
  const reopen = (outdated: LogStore): ReturnType<LogStoreOpener> =>
    outdated.close().then(openStore);
  if (await importDoubts(store.value, options.data)) store = await reopen(store.value);
  if (!store.ok) return store;
  let hasForkFailed = false;
  if (options.fork !== undefined) {
    const forked = await (options.fork.kind === 'repair'
      ? repairLog(store.value)
      : forkGroup(store.value, options.fork));
    hasForkFailed = !forked.ok;
    if (!forked.ok) onEvent({ kind: 'error', error: forkRejected(forked.error) });
    store = await reopen(store.value);
    if (!store.ok) return store;
  }
  const id = await effectiveId(options.id, store.value);
  const metadata = metadataFor({ ...options, id }, checked.value.seeds, store.value.stored);
  if (!metadata.ok) {
    await store.value.close();
    return metadata;
  }
  const { stale } = metadata.value;
  if (stale === 'damaged') onEvent({ kind: 'error', error: healingWarning(options.data) });
  else if (stale) onEvent({ kind: 'error', error: staleWarning(options.data, stale) });
  // Assign `peer` before the startup, because the store's `failed` handler needs it if the store fails during the startup.
  peer = assemble({
    options,
    checkedOptions: checked.value,
    metadata: metadata.value,
    store: store.value,
    hasForkFailed,
    onEvent,
  });
  const outcome = await peer.startup.start().catch((bug: unknown) => err(reportBug(bug)));
  const started = await peer.shutdown.closeIfStartupFailed(outcome);
  return started.ok ? ok(publicApiOf(peer)) : started;
}

function forkRejected(why: string): PeerError {
  return badCommand('fork-refused', `The group stays as it was: ${why}.`).error;
}

export type Peer = Readonly<ReturnType<typeof publicApiOf>>;

type Only<Part extends keyof AssembledPeer, Members extends keyof AssembledPeer[Part]> = Pick<
  AssembledPeer[Part],
  Members
>;

/** The command classes in full, and the subset of each other component that the app or the CLI may call. */
interface PublicParts extends Pick<
  AssembledPeer,
  | 'devices'
  | 'direct'
  | 'info'
  | 'lists'
  | 'membership'
  | 'messages'
  | 'notes'
  | 'persons'
  | 'topics'
> {
  readonly approvals: Only<'approvals', 'answerApplicants' | 'outcomeFor'>;
  readonly confirmation: Only<'confirmation', 'acceptMembers' | 'confirmMembers'>;
  readonly expiries: Only<'expiries', 'setLifetime'>;
  readonly greetings: Only<'greetings', 'whenStored'>;
  readonly history: Only<
    'history',
    | 'all'
    | 'entries'
    | 'find'
    | 'hasValidSignature'
    | 'hiderOf'
    | 'isPermitted'
    | 'mayStillArrive'
    | 'packedEntries'
    | 'pending'
    | 'roots'
  >;
  readonly mailbox: Only<
    'mailbox',
    | 'areNewKeys'
    | 'bootstrapRecords'
    | 'deliveries'
    | 'finishUploads'
    | 'flush'
    | 'hasHistoryAt'
    | 'introduce'
    | 'ownKeys'
    | 'isOn'
    | 'postGreetings'
    | 'probeRelays'
    | 'probeFileServers'
    | 'servers'
    | 'setHidden'
    | 'setOptedOut'
  >;
  readonly outbox: Only<'outbox', 'once' | 'rejectsCommands'>;
  readonly pushSender: Only<'pushSender', 'notifyDirect'>;
  readonly reach: Only<
    'reach',
    | 'choose'
    | 'followConsent'
    | 'inheritNatTraversal'
    | 'setNatTraversal'
    | 'turnSwitchesOff'
    | 'wake'
  >;
  readonly ownSubscription: Only<
    'ownSubscription',
    'isJoinSubscriptionDue' | 'publish' | 'revokedInvites'
  >;
  readonly files: Only<
    'files',
    | 'createTemporaryCopy'
    | 'evict'
    | 'findHolders'
    | 'hasRoom'
    | 'holdForExport'
    | 'loaded'
    | 'markPlayed'
    | 'read'
    | 'releaseExportHold'
    | 'startImport'
    | 'stateOf'
    | 'undelivered'
    | 'setDownloadRequested'
  >;
}

function publicApiOf(parts: AssembledPeer) {
  // Listed one by one: the other parts hold the private key and the secrets of invites.
  const publicParts: PublicParts = {
    messages: parts.messages,
    approvals: parts.approvals,
    expiries: parts.expiries,
    greetings: parts.greetings,
    lists: parts.lists,
    topics: parts.topics,
    info: parts.info,
    membership: parts.membership,
    confirmation: parts.confirmation,
    devices: parts.devices,
    history: parts.history,
    mailbox: parts.mailbox,
    outbox: parts.outbox,
    pushSender: parts.pushSender,
    reach: parts.reach,
    ownSubscription: parts.ownSubscription,
    notes: parts.notes,
    direct: parts.direct,
    persons: parts.persons,
    files: parts.files,
  };
  return {
    ...publicParts,

    /** Sends a frame that is never stored, such as a typing indicator, to one connected peer or to all. */
    sendEphemeral(frame: Exclude<EphemeralFrame, ReadReceipt>, to?: PeerId): void {
      parts.network.sendEphemeral(frame, to);
    },

    /**
     * Tells one connected peer, or all, how far the user has read. Offline members learn it from this peer's next letter in the mailbox.
     */
    sendReadReceipt(receipt: ReadReceipt, to?: PeerId): void {
      if (!parts.recovery.differs) parts.network.sendEphemeral(receipt, to);
      parts.mailbox.onReadMarkAdvanced();
    },

    /** Closes the connections and the mailbox without sending what is pending, and rejects commands. The history stays readable. */
    becomeReadOnly(): void {
      parts.shutdown.becomeReadOnly();
    },

    /** Tests connectivity to and from the other members. It takes a few seconds. */
    diagnose(): Promise<readonly Finding[]> {
      return parts.diagnostics.test();
    },

    /** Traces the replica's inputs and outputs to `onTrace`; null stops that. */
    setTraceListener(onTrace: PeerTraceListener | null): void {
      const { network, runner, status } = parts;
      const extendStatus = status.extend.bind(status);
      const self = () => network.member;
      runner.setTracer(onTrace && new Tracer({ self, extendStatus, onTrace }));
    },

    /** The number of the user's messages that are not durable yet. Callers should apply backpressure when there are many. */
    get notYetDurableCount(): number {
      return parts.outbox.notYetDurableCount;
    },

    /** What the user has done that neither a relay nor another device has yet. A change causes a `debt` event. */
    get debt(): Debt | null {
      return parts.debts.current;
    },

    /** Writes the departure that {@link stop} would, so that the host can wait until {@link isAllDelivered}. Idempotent. */
    depart(mode: Exclude<StopMode, 'graceful'>): Promise<void> {
      return parts.shutdown.depart(mode);
    },

    /** After {@link depart}: whether a relay or a member that stays has all records and files of this device. */
    isAllDelivered(mode: Exclude<StopMode, 'graceful'>): boolean {
      return parts.departureProof.holds(mode === 'depart-as-person', parts.files.mayHaveOnlyCopy);
    },

    /** Whether a relay or another person has a message of this device, with its file. */
    hasLeft(message: MessageId): Promise<boolean> {
      return parts.handoffs.hasMessageLeft(message);
    },

    /** The rulings on the committed records from `seq` on. */
    rulingsFrom(seq: Seq): Rulings {
      return parts.directories.topics.rulingsFrom(seq, parts.group.roster);
    },

    /** The measured clock offsets of the members. */
    get clocks(): Clocks {
      return parts.clockMonitor.clocks;
    },

    status(): PeerStatus {
      return parts.status.current();
    },

    /** Whether a `status` event is about to follow. */
    get isStatusDirty(): boolean {
      return parts.status.isDirty;
    },

    /**
     * Stops gracefully: gives up this peer's vote and closes, within three seconds. Idempotent. The peer stays a member, unless
     * `mode` departs: that also writes a departure record. A sole voter then hands over, and may wait longer for a relay.
     */
    stop(mode: StopMode = 'graceful'): Promise<void> {
      return parts.shutdown.stop(mode);
    },

    /**
     * Stops at once: flushes queued writes, closes connections and files, and emits `closed`. Before that, every message that the user
     * has submitted is either durable or rejected. Idempotent.
     */
    close(): Promise<void> {
      return parts.shutdown.close();
    },

    /**
     * Terminates the storage thread as a crash would, for a process that must exit now. Durable messages are safe.
     * Resolves once the thread is gone, which a hanging disk can delay.
     */
    abandon(): Promise<void> {
      return parts.shutdown.abandon();
    },
  };
}
