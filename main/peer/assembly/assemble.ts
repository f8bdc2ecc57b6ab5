/**
 * The composition root of one peer. Components are created in dependency order, and each depends directly only on earlier ones.
 * An earlier component reaches a later one through callbacks, which are not called before the assembly is complete.
 */
import { pushTransport } from '#platform/push';
import { OWN_FEATURES } from '../../../shared/features.ts';
import type { PeerEvent } from '../peer-event.ts';
import { FileSharing } from '../files/file-sharing.ts';
import { InfoCommands } from '../group-info/info-commands.ts';
import { InfoIndex } from '../group-info/info-index.ts';
import { createNonce, identityFromPrivateKey } from '../keys/identity.ts';
import { openInviteStore } from '../keys/invite-store.ts';
import { Mailbox } from '../mailbox/mailbox.ts';
import { Notes } from '../notes/notes.ts';
import { Push } from '../push/push.ts';
import type { BaseParts } from '../replica-host/base-parts.ts';
import type { GroupParts } from '../replica-host/group-parts.ts';
import type { ServiceParts } from '../replica-host/service-parts.ts';
import type { FolderMetadata, LogStore } from '../storage/log-store.ts';
import { DeviceCommands } from '../replica-host/commands/device-commands.ts';
import { DeviceDeletions } from '../replica-host/commands/device-deletions.ts';
import { DirectCommands } from '../replica-host/commands/direct-commands.ts';
import { Greetings } from '../replica-host/commands/greetings.ts';
import { ListCommands } from '../replica-host/commands/list-commands.ts';
import { ListIndex } from '../replica-host/list-index.ts';
import { MembershipCommands } from '../replica-host/commands/membership-commands.ts';
import { MessageCommands } from '../replica-host/commands/message-commands.ts';
import { CLOSED_BEFORE_STORED } from '../replica-host/commands/command-errors.ts';
import { Outbox } from '../replica-host/commands/outbox.ts';
import { OwnAdditions } from '../replica-host/commands/own-additions.ts';
import { ReducedPictures } from '../replica-host/commands/reduced-pictures.ts';
import { TopicCommands } from '../replica-host/commands/topic-commands.ts';
import { Directories } from '../replica-host/directories.ts';
import { MetadataStore } from '../replica-host/folder-metadata.ts';
import { History } from '../replica-host/history.ts';
import { AccessEnforcer } from '../replica-host/membership/access-enforcer.ts';
import { ConnectionAuthoriser } from '../replica-host/membership/connection-authoriser.ts';
import { ForkOffers } from '../replica-host/membership/fork-offers.ts';
import { GroupState } from '../replica-host/membership/group-state.ts';
import { InviteCredentials } from '../replica-host/membership/invite-credentials.ts';
import { LearnerEnforcer } from '../replica-host/membership/learner-enforcer.ts';
import { MemberDescriber } from '../replica-host/membership/member-describer.ts';
import type { CheckedOptions, PeerOptions } from '../replica-host/peer-options.ts';
import { DetachedMessages } from '../replica-host/recent/detached-messages.ts';
import { RecentExchange } from '../replica-host/recent/recent-exchange.ts';
import { RecentSource } from '../replica-host/recent/recent-source.ts';
import { ClockMonitor } from '../replica-host/runtime/clock-monitor.ts';
import type { FeatureParts } from './parts.ts';
import { ReadyDispatcher } from './ready-dispatcher.ts';
import { CoreRunner } from '../replica-host/runtime/core-runner.ts';
import { Diagnostics } from '../replica-host/runtime/diagnostics.ts';
import { routeIncoming } from './incoming.ts';
import { Lifecycle } from '../replica-host/runtime/lifecycle.ts';
import { PeerNetwork } from '../replica-host/runtime/network.ts';
import { OnlinePeers } from '../replica-host/runtime/online-peers.ts';
import { ReadReceipts } from '../replica-host/runtime/read-receipts.ts';
import { RefusalHandler } from '../replica-host/runtime/refusal-handler.ts';
import { Shutdown } from './shutdown.ts';
import { StatusReporter } from '../replica-host/runtime/status-reporter.ts';
import { Startup } from './startup.ts';

export interface PeerInputs {
  readonly options: PeerOptions;
  readonly checkedOptions: CheckedOptions;
  readonly metadata: FolderMetadata;
  /** Must be open. The peer takes ownership, and closes it. */
  readonly store: LogStore;
  readonly onEvent: (event: PeerEvent) => void;
}

/** The components behind a `Peer`. */
export interface AssembledPeer extends FeatureParts {
  readonly shutdown: Shutdown;
  readonly startup: Startup;
}

// oxlint-disable-next-line max-lines-per-function -- one list in dependency order is easier to follow than several
export function assemble(inputs: PeerInputs): AssembledPeer {
  const { checkedOptions, onEvent, options, store } = inputs;
  const { data: folder, holdCatchUp, logger, sessionHooks } = options;
  const identity = identityFromPrivateKey(inputs.metadata.privateKey);
  const nonce = createNonce();
  const metadata = new MetadataStore(inputs.metadata, store);
  const inviteStore = options.inviteStore ?? openInviteStore();
  const invite = new InviteCredentials(identity, checkedOptions, inviteStore);

  // The replica's driver
  const lifecycle: Lifecycle = new Lifecycle(logger, {
    onEvent,
    close: () => void shutdown.close(),
    stopAsRemoved: () => shutdown.stopAsRemoved(),
  });
  const runner: CoreRunner = new CoreRunner(store, metadata, {
    beforeTurn: () => outbox.flush(),
    send: (ready) => network.send(ready),
    apply: (ready) => dispatcher.apply(ready),
    accepted: (message) => outbox.onStored(message),
    dropped: (id) => outbox.reject(id, CLOSED_BEFORE_STORED),
  });
  const outbox: Outbox = new Outbox({
    rejectsCommands: () => lifecycle.rejectsCommands,
    onQueued: () => runner.schedule(),
    personOf: (device) => group.personOf(device),
    submit: (submission) => {
      dispatcher.applySubmitted(submission);
      runner.queue(submission);
    },
    onAccepted: (message) => lifecycle.emit({ kind: 'accepted', message }),
  });
  const base: BaseParts = {
    checkedOptions,
    runner,
    identity,
    lifecycle,
    logger,
    metadata,
    nonce,
    options,
    outbox,
    store,
  };

  // The group
  const group: GroupState = new GroupState({
    ...base,
    invite,
    inviteStore,
    onTurnedAway: () => status.invalidate(),
    wouldBeRefused: (peer) => authoriser.refusalFor(peer) !== null,
  });
  const authoriser: ConnectionAuthoriser = new ConnectionAuthoriser({ runner, group, invite });
  const detached: DetachedMessages = new DetachedMessages({
    ...base,
    folder,
    group,
    onAdded: (message) => dispatcher.applyDetached(message),
  });
  const history = new History({ ...base, detached, group });
  const network: PeerNetwork = new PeerNetwork({
    ...base,
    authoriser,
    group,
    holdCatchUp: holdCatchUp && ((progress) => holdCatchUp(progress) ?? recent.headStart()),
    previousHost: store.stored.metadata?.host ?? null,
    events: () => incoming,
  });
  const { features = OWN_FEATURES } = options;
  const directories = new Directories(group);
  const online = new OnlinePeers(network);
  const memberDescriber = new MemberDescriber({ directories, features, group, online, outbox });
  const status: StatusReporter = new StatusReporter({
    ...base,
    directories,
    group,
    memberDescriber,
    network,
    mailbox: () => mailbox.status,
    withInfo: (plain) => infoIndex.extend(plain),
  });
  const groupParts: GroupParts = {
    ...base,
    authoriser,
    detached,
    directories,
    group,
    history,
    memberDescriber,
    network,
    online,
    status,
  };

  // What reacts to the log and the connections
  const learnerEnforcer = new LearnerEnforcer({
    ...groupParts,
    isLearner: options.learner === true,
  });
  const access = new AccessEnforcer({ ...groupParts, learnerEnforcer });
  const recentSource = new RecentSource(groupParts);
  const recent = new RecentExchange({ ...groupParts, source: recentSource });
  const files: FileSharing = new FileSharing({
    self: identity.publicKey,
    options,
    connections: () => network.connections,
    emit: lifecycle.emit,
    isStopping: () => lifecycle.isClosingOrFailed,
    hasValidSignature: group.hasValidSignature,
    isLearner: (key) => memberDescriber.isLearner(key),
    isOwnDevice: (key) => group.isOwnPerson(key),
    isTrusted: (key) => runner.replica?.isNewVoter(key) === false,
    onPicture: () => status.invalidate(),
  });
  const services: ServiceParts = {
    ...groupParts,
    access,
    files,
    recent,
    recentSource,
    clockMonitor: new ClockMonitor(groupParts),
    diagnostics: new Diagnostics({ ...groupParts, seeds: checkedOptions.seeds }),
    forkOffers: new ForkOffers(groupParts),
    readReceipts: new ReadReceipts(group.self, sessionHooks),
    refusalHandler: new RefusalHandler({ ...groupParts, invite }),
  };

  // The user's commands and the features
  const infoIndex = new InfoIndex(services);
  const listIndex = new ListIndex(services);
  const additions = new OwnAdditions(services);
  const greetings = new Greetings({ ...services, early: options.early });
  const topics = new TopicCommands(services);
  const membership = new MembershipCommands(services);
  const reduced = new ReducedPictures({
    ...services,
    additions,
    isMailedWhole: (message) => mailbox.carriesFile(message),
  });
  const mailbox: Mailbox = new Mailbox({
    ...services,
    folder,
    greetings,
    invite: checkedOptions.invite,
    options: options.mailbox ?? null,
    join: (learned) => startup.joinByMail(learned),
    openRinging: (ringingHost) => push.openRinging(ringingHost),
  });
  const transport = options.pushTransport === undefined ? pushTransport() : options.pushTransport;
  const push: Push = new Push({ ...services, mailbox, transport });
  const parts: FeatureParts = {
    ...services,
    additions,
    greetings,
    infoIndex,
    listIndex,
    mailbox,
    membership,
    push,
    topics,
    deviceDeletions: new DeviceDeletions(services),
    devices: new DeviceCommands({ ...services, membership }),
    direct: new DirectCommands({ ...services, membership }),
    info: new InfoCommands({ ...services, info: infoIndex.info }),
    lists: new ListCommands({ ...services, additions, listIndex }),
    messages: new MessageCommands({ ...services, additions, listIndex, reduced, topics }),
    notes: new Notes(services),
  };

  // Coordinators
  const shutdown = new Shutdown(parts);
  const dispatcher = new ReadyDispatcher({ ...parts, shutdown });
  const startup = new Startup({ ...parts, dispatcher });
  const incoming = routeIncoming({ ...parts, startup });
  return { ...parts, shutdown, startup };
}
