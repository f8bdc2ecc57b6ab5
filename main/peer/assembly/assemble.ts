/**
 * The composition root of one peer. Components are created in dependency order, and each depends directly only on earlier ones.
 * An earlier component reaches a later one through callbacks, which are not called before the assembly is complete.
 */
import { pushTransport } from '#platform/push';
import { isDecision } from '../../../shared/record/record-types.ts';
import { rightsEndableBy } from '../../../shared/record/roster/listed-rights.ts';
import { wallNow } from '../../util/clock.ts';
import { createGuard } from '../../util/guard.ts';
import { InviteCredentials } from '../admission/invite-credentials.ts';
import { CLOSED_BEFORE_STORED, MEMBERS_UNCONFIRMED } from '../command-errors.ts';
import { ConfirmationCommands } from '../commands/confirmation-commands.ts';
import { DeviceCommands } from '../commands/device-commands.ts';
import { DeviceDeletions } from '../commands/device-deletions.ts';
import { PersonCommands } from '../commands/person-commands.ts';
import { DirectCommands } from '../commands/direct-commands.ts';
import { Greetings } from '../commands/greetings.ts';
import { ListCommands } from '../commands/list-commands.ts';
import { ChangeIndex } from '../commands/change-index.ts';
import { ListIndex } from '../commands/list-index.ts';
import { MembershipCommands } from '../commands/membership-commands.ts';
import { MessageCommands } from '../commands/message-commands.ts';
import { AdminDeletions } from '../commands/admin-deletions.ts';
import { CascadingDeletion } from '../commands/cascading-deletion.ts';
import { ReducedPictures } from '../commands/reduced-pictures.ts';
import { SeatNotices } from '../commands/seat-notices.ts';
import { TopicCommands } from '../commands/topic-commands.ts';
import { MetadataStore } from '../data-folder/folder-metadata.ts';
import { RecoveryStore } from '../data-folder/recovery-store.ts';
import { FileSharing } from '../files/file-sharing.ts';
import { DescriptionEraser } from '../group-info/description-eraser.ts';
import { InfoCommands } from '../group-info/info-commands.ts';
import { InfoIndex } from '../group-info/info-index.ts';
import { ConnectionAuthoriser } from '../group/connection-authoriser.ts';
import { DetachedMessages } from '../group/detached-messages.ts';
import { Directories } from '../group/directories.ts';
import { Erasures } from '../group/erasures.ts';
import { GroupState } from '../group/group-state.ts';
import { History } from '../group/history.ts';
import { MemberDescriber } from '../group/member-describer.ts';
import { MissingRecords } from '../group/missing-records.ts';
import { PeerNetwork } from '../group/network.ts';
import { OnlinePeers } from '../group/online-peers.ts';
import type { GroupParts } from '../group/parts.ts';
import { StatusReporter } from '../group/status-reporter.ts';
import { createNonce, identityFromPrivateKey } from '../keys/identity.ts';
import { openInviteStore } from '../keys/invite-store.ts';
import { Mailbox } from '../mailbox/mailbox.ts';
import { Notes } from '../notes/notes.ts';
import type { PeerEvent } from '../peer-event.ts';
import type { CheckedOptions, PeerOptions } from '../peer-options.ts';
import { LazyPushSender } from '../push/lazy-push-sender.ts';
import { OwnSubscription } from '../push/own-subscription.ts';
import { DhtKeyring } from '../reach/dht-keyring.ts';
import { Reach } from '../reach/reach.ts';
import { Repeater } from '../repeats/repeater.ts';
import { CoreRunner } from '../runtime/core-runner.ts';
import { Lifecycle } from '../runtime/lifecycle.ts';
import { Outbox } from '../runtime/outbox.ts';
import type { RuntimeParts } from '../runtime/parts.ts';
import { AccessEnforcer } from '../services/access-enforcer.ts';
import { ClockMonitor } from '../services/clock-monitor.ts';
import { Debts } from '../services/debts.ts';
import { DepartureProof } from '../services/departure-proof.ts';
import { Diagnostics } from '../services/diagnostics.ts';
import { UndeliveredNotice } from '../group/undelivered-notice.ts';
import { Expiries } from '../services/expiries.ts';
import { FeatureAnnouncer } from '../services/feature-announcer.ts';
import { ForkAnnouncements } from '../services/fork-announcements.ts';
import { Handoffs } from '../services/handoffs.ts';
import { Healing } from '../services/healing.ts';
import { HoleFiller } from '../services/hole-filler.ts';
import { LearnerEnforcer } from '../services/learner-enforcer.ts';
import { LostDeletions } from '../services/lost-deletions.ts';
import { MemberConfirmation } from '../services/member-confirmation.ts';
import { OwnExclusion } from '../services/own-exclusion.ts';
import type { ServiceParts } from '../services/parts.ts';
import { ReadReceipts } from '../services/read-receipts.ts';
import { RecentMessagesExchange } from '../services/recent-exchange.ts';
import { RecentMessagesSource } from '../services/recent-source.ts';
import { RefusalHandler } from '../services/refusal-handler.ts';
import { LogEvidence } from '../services/log-evidence.ts';
import { VoidErasures } from '../services/void-erasures.ts';
import { StorageReceipts } from '../services/storage-receipts.ts';
import type { FolderMetadata, LogStore } from '../storage/log-store.ts';
import { StanceKeeper } from '../succession/stance-keeper.ts';
import { Succession } from '../succession/succession.ts';
import { routeIncoming } from './incoming.ts';
import type { TopLayerParts } from './parts.ts';
import { RecordApplier } from './record-applier.ts';
import { Shutdown } from './shutdown.ts';
import { Startup } from './startup.ts';
import { StateWriter } from '../../util/state-writer.ts';
import { Approvals } from '../commands/approvals.ts';
import { Reminders } from '../push/reminders.ts';

export interface PeerInputs {
  readonly options: PeerOptions;
  readonly checkedOptions: CheckedOptions;
  readonly metadata: FolderMetadata;
  /** Must be open. The peer takes ownership, and closes it. */
  readonly store: LogStore;
  /** The store has refused `options.fork`. */
  readonly hasForkFailed: boolean;
  readonly onEvent: (event: PeerEvent) => void;
}

/** The components behind a `Peer`. */
export interface AssembledPeer extends TopLayerParts {
  readonly shutdown: Shutdown;
  readonly startup: Startup;
}

// oxlint-disable-next-line max-lines-per-function -- one list in dependency order is easier to follow than several
export function assemble(inputs: PeerInputs): AssembledPeer {
  const { checkedOptions, hasForkFailed, onEvent, options, store } = inputs;
  const { data: folder, delayCatchUp, logger } = options;
  const identity = identityFromPrivateKey(inputs.metadata.privateKey);
  const nonce = createNonce();
  const metadata = new MetadataStore(inputs.metadata, store);
  const inviteStore = options.inviteStore ?? openInviteStore();
  const inviteCredentials = new InviteCredentials(identity, checkedOptions, inviteStore);

  // runtime/
  const guard = createGuard((error) => shutdown.onBug(error));
  const lifecycle: Lifecycle = new Lifecycle(logger, {
    guard,
    onEvent,
    close: () => void shutdown.close(),
    stopAsExcluded: () => shutdown.stopAsExcluded(),
  });
  const runner: CoreRunner = new CoreRunner(store, metadata, {
    guard,
    beforeTurn: () => {
      stance.beforeTurn();
      outbox.flush();
      for (const from of runner.replica?.watchedPeers ?? []) {
        if (network.connections?.hasNewBytesFrom(from) === true)
          runner.queue({ kind: 'activity', from });
      }
    },
    takeTapReceipts: () => outbox.takeTapReceipts(),
    withoutDeleted: (ready) => erasures.withoutDeleted(ready),
    mayDeleteSent: (ready) => erasures.sendsUnjudgedTarget(ready),
    send: (ready) => network.send(services.healing.withoutHoles(ready)),
    apply: (ready) => applier.apply(ready),
    onDurableAfterStop: (message) => outbox.markDurable(message),
    onDroppedAfterStop: (id) => outbox.reject(id, CLOSED_BEFORE_STORED),
  });
  const outbox: Outbox = new Outbox(
    {
      rejectsCommands: () => lifecycle.rejectsCommands || ownExclusion.isAsking,
      refusalOf: (type) =>
        missingRecords.areRightsUnknown && isDecision(type) && !confirmation.isCorrecting
          ? MEMBERS_UNCONFIRMED.error
          : null,
      scheduleFlush: () => runner.schedule(),
      expiryFor: (record, now) => expiries.expiryFor(record, now),
      personOf: (device) => group.personOf(device),
      submit: (submission) => {
        applier.applySubmitted(submission);
        runner.queue(submission);
      },
      onDurable: (message) => lifecycle.emit({ kind: 'durable', message }),
    },
    store.stored.taps,
  );
  const runtimeParts: RuntimeParts = {
    checkedOptions,
    guard,
    runner,
    identity,
    inviteCredentials,
    lifecycle,
    logger,
    metadata,
    nonce,
    options,
    outbox,
    recovery: new RecoveryStore(store, () => status.invalidate()),
    store,
    writer: new StateWriter(logger, options.writer),
  };

  // group/
  const missingRecords: MissingRecords = new MissingRecords({
    ...runtimeParts,
    forkedAt: () => group.forks.at(-1)?.from ?? Infinity,
    canTakeRights: () => rightsEndableBy(group.self, group.roster, wallNow()).length > 0,
  });
  const group: GroupState = new GroupState({
    ...runtimeParts,
    missingRecords,
    inviteStore,
    isMailboxFull: () => directories.mail.isFull(group.roster),
    onApplication: (received) => approvals.receive(received),
    onWithdrawal: (received) => approvals.withdraw(received),
    protocol: checkedOptions.protocol,
    onStatusChange: () => status.invalidate(),
    wouldBeRefused: (peer) => authoriser.refusalAfterHandshake(peer) !== null,
  });
  const authoriser: ConnectionAuthoriser = new ConnectionAuthoriser({
    ...runtimeParts,
    group,
    firstMessage: () => greetings.takeFirst(),
  });
  const erasures: Erasures = new Erasures({
    ...runtimeParts,
    group,
    eraseDetached: (id) => detachedMessages.erase(id),
  });
  const detachedMessages: DetachedMessages = new DetachedMessages({
    ...runtimeParts,
    erasures,
    folder,
    group,
    onAdded: (message) => applier.applyDetached(message),
  });
  const history = new History({ ...runtimeParts, detachedMessages, group });
  const network: PeerNetwork = new PeerNetwork({
    ...runtimeParts,
    authoriser,
    group,
    missingRecords,
    delayCatchUp:
      delayCatchUp && ((progress) => delayCatchUp(progress) ?? recentExchange.headStart()),
    events: () => incoming,
    isSparing: (addresses) => reach.isSparing(addresses),
    addressesInDht: (member) => keyring.addressesOf(member),
  });
  const directories = new Directories(group);
  const onlinePeers = new OnlinePeers(network);
  const memberDescriber = new MemberDescriber({ checkedOptions, directories, group, onlinePeers });
  const status: StatusReporter = new StatusReporter({
    ...runtimeParts,
    directories,
    group,
    memberDescriber,
    network,
  });
  const groupParts: GroupParts = {
    ...runtimeParts,
    authoriser,
    detachedMessages,
    directories,
    erasures,
    group,
    history,
    memberDescriber,
    missingRecords,
    network,
    onlinePeers,
    status,
  };

  // services/
  const learnerEnforcer = new LearnerEnforcer(groupParts);
  const ownExclusion: OwnExclusion = new OwnExclusion(groupParts);
  const accessEnforcer = new AccessEnforcer({ ...groupParts, learnerEnforcer, ownExclusion });
  const recentSource = new RecentMessagesSource(groupParts);
  const recentExchange = new RecentMessagesExchange({ ...groupParts, recentSource });
  const logEvidence = new LogEvidence(groupParts);
  const files: FileSharing = new FileSharing({
    guard,
    self: identity.publicKey,
    options,
    connections: () => network.connections,
    emit: lifecycle.emit,
    isClosingOrFailed: () => lifecycle.isClosingOrFailed,
    hasValidSignature: group.hasValidSignature,
    isLearner: (key) => memberDescriber.isBrowser(key),
    isSelfPerson: (key) => group.isSelfPerson(key),
    isLongTimeVoter: (key) => runner.replica?.isNewVoter(key) === false,
    onPicture: () => status.invalidate(),
  });
  const memberConfirmation = new MemberConfirmation(groupParts);
  const lostDeletions = new LostDeletions({ ...groupParts, files });
  const voidErasures: VoidErasures = new VoidErasures({
    ...groupParts,
    files,
    onRestored: () => guard(() => expiries.resume()),
    onLetterDue: () => mailbox.onLetterDue(),
  });
  const holeFiller = new HoleFiller({
    ...groupParts,
    logEvidence,
    lostDeletions,
    memberConfirmation,
    voidErasures,
  });
  const handoffs: Handoffs = new Handoffs({
    ...groupParts,
    files,
    isMailed: (record, holders) => mailbox.hasLeft(record, holders),
    mailDeliveries: () => mailbox.deliveries(),
  });
  const debts = new Debts({ ...groupParts, handoffs });
  const expiries: Expiries = new Expiries({
    ...groupParts,
    files,
    healing: { onErased: () => healing.onErased() },
    voidErasures,
  });
  // It may queue a record at once, whose expiry `expiries` decides.
  const healing = new Healing(groupParts);
  const undeliveredNotice = new UndeliveredNotice({
    ...groupParts,
    isOnlyHere: (record) => handoffs.isOnlyHere(record),
    mailDeliveries: () => (['off', 'read'].includes(mailbox.reading) ? mailbox.deliveries() : null),
  });
  const services: ServiceParts = {
    ...groupParts,
    accessEnforcer,
    debts,
    departureProof: new DepartureProof({ ...groupParts, handoffs }),
    files,
    handoffs,
    ownExclusion,
    recentExchange,
    recentSource,
    clockMonitor: new ClockMonitor(groupParts),
    diagnostics: new Diagnostics(groupParts),
    featureAnnouncer: new FeatureAnnouncer(groupParts),
    forkAnnouncements: new ForkAnnouncements(groupParts),
    healing,
    readReceipts: new ReadReceipts(groupParts),
    refusalHandler: new RefusalHandler(groupParts),
    holeFiller,
    logEvidence,
    memberConfirmation,
    voidErasures,
    expiries,
    undeliveredNotice,
    storageReceipts: new StorageReceipts({ ...groupParts, debts, handoffs }),
  };

  // commands/ and the features
  const changeIndex = new ChangeIndex(services);
  const listIndex = new ListIndex({ ...services, changeIndex });
  const adminDeletions = new AdminDeletions(services);
  const cascadingDeletion = new CascadingDeletion({ ...services, changeIndex });
  const repeater: Repeater = new Repeater({
    ...services,
    cascadingDeletion,
    listIndex,
    isInDoubt: () => stance.hold !== null,
  });
  const infoIndex = new InfoIndex({ ...services, repeater });
  const greetings = new Greetings(services);
  const topics = new TopicCommands({ ...services, changeIndex });
  const membership = new MembershipCommands(services);
  const approvals: Approvals = new Approvals({
    ...services,
    onNews: (news) => mailbox.tellApplicants(news),
  });
  const devices = new DeviceCommands({ ...services, membership });
  const reducedPictures = new ReducedPictures({
    ...services,
    cascadingDeletion,
    reachesAllDevices: (message) => mailbox.reachesAllDevices(message),
  });
  const transport = options.pushTransport === undefined ? pushTransport() : options.pushTransport;
  const { mayEndAbruptly = false } = options;
  const pushSender = new LazyPushSender({ ...services, listIndex, transport, mayEndAbruptly });
  const mailbox: Mailbox = new Mailbox({
    ...services,
    approvals,
    folder,
    greetings,
    parsedLink: checkedOptions.parsedLink,
    mailboxOptions: options.mailbox ?? null,
    join: (learned) => startup.joinByMail(learned),
    commitLimit: () => stance.commitLimit,
    loadPushSender: pushSender.load,
    onFreshLetter: () => reach.wake(),
    onDebts: (mail) => debts.onMail(mail),
  });
  const confirmation: ConfirmationCommands = new ConfirmationCommands({
    ...services,
    devices,
    membership,
    onLetterDue: () => mailbox.onLetterDue(),
  });
  const keyring: DhtKeyring = new DhtKeyring(groupParts);
  const reach: Reach = new Reach({ ...services, keyring, mailbox });
  const stance: StanceKeeper = new StanceKeeper({
    ...services,
    hasForkFailed,
    mailbox,
    onCalm: () => succession.settleAdmins(),
  });
  const succession = new Succession({ ...services, mailbox, stance });
  status.register(debts);
  status.register(expiries);
  status.register(services.healing);
  status.register(missingRecords);
  status.register(memberConfirmation);
  status.register(infoIndex);
  status.register(approvals);
  status.register(mailbox);
  status.register(services.refusalHandler);
  status.register(reach);
  status.register(stance);
  status.register(succession);
  const ownSubscription = new OwnSubscription({ ...services, mailbox, transport });
  const parts: TopLayerParts = {
    ...services,
    approvals,
    adminDeletions,
    cascadingDeletion,
    confirmation,
    changeIndex,
    greetings,
    infoIndex,
    mailbox,
    membership,
    pushSender,
    reach,
    repeater,
    stance,
    succession,
    topics,
    deviceDeletions: new DeviceDeletions(services),
    devices,
    persons: new PersonCommands({ ...services, devices, membership }),
    direct: new DirectCommands({ ...services, membership }),
    info: new InfoCommands({ ...services, cascadingDeletion, info: infoIndex.info }),
    descriptionEraser: new DescriptionEraser({
      ...services,
      cascadingDeletion,
      info: infoIndex.info,
      repeater,
    }),
    lists: new ListCommands({ ...services, cascadingDeletion, listIndex, topics }),
    messages: new MessageCommands({
      ...services,
      adminDeletions,
      cascadingDeletion,
      listIndex,
      reducedPictures,
      topics,
    }),
    notes: new Notes(services),
    seatNotices: new SeatNotices({ ...services, listIndex }),
    ownSubscription,
    reminders: new Reminders({ ...services, listIndex, ownSubscription, pushSender }),
  };

  // assembly/
  const shutdown = new Shutdown(parts);
  const applier = new RecordApplier({ ...parts, shutdown });
  const startup = new Startup({ ...parts, applier, shutdown });
  const incoming = routeIncoming({ ...parts, startup });
  return { ...parts, shutdown, startup };
}
