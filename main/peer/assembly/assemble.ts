/**
 * The composition root of one peer. Components are created in dependency order, and each depends directly only on earlier ones.
 * An earlier component reaches a later one through callbacks, which are not called before the assembly is complete.
 */
import { pushTransport } from '#platform/push';
import { OWN_FEATURES } from '../../../shared/features.ts';
import type { PeerEvent } from '../../../shared/model.ts';
import { FileSharing } from '../files/file-sharing.ts';
import { InfoCommands } from '../group-info/info-commands.ts';
import { InfoDirectory } from '../group-info/info-directory.ts';
import { createNonce, identityFromPrivateKey } from '../keys/identity.ts';
import { openInviteStore } from '../keys/invite-store.ts';
import { Mailbox } from '../mailbox/mailbox.ts';
import { Notes } from '../notes/notes.ts';
import { Push } from '../push/push.ts';
import type { FolderMetadata, LogStore } from '../storage/log-store.ts';
import { DeviceCommands } from '../replica-host/commands/device-commands.ts';
import { DeviceDeletions } from '../replica-host/commands/device-deletions.ts';
import { DirectCommands } from '../replica-host/commands/direct-commands.ts';
import { Greetings } from '../replica-host/commands/greetings.ts';
import { ListCommands } from '../replica-host/commands/list-commands.ts';
import { ListDirectory } from '../replica-host/commands/list-directory.ts';
import { MembershipCommands } from '../replica-host/commands/membership-commands.ts';
import { MessageCommands } from '../replica-host/commands/message-commands.ts';
import { CLOSED_BEFORE_STORED } from '../replica-host/commands/command-errors.ts';
import { Outbox } from '../replica-host/commands/outbox.ts';
import { OwnAdditions } from '../replica-host/commands/own-additions.ts';
import { ReducedPictures } from '../replica-host/commands/reduced-pictures.ts';
import { TopicCommands } from '../replica-host/commands/topic-commands.ts';
import { MetadataStore } from '../replica-host/folder-metadata.ts';
import { History } from '../replica-host/history.ts';
import { AccessEnforcer } from '../replica-host/membership/access-enforcer.ts';
import { ForkOffers } from '../replica-host/membership/fork-offers.ts';
import { GroupState } from '../replica-host/membership/group-state.ts';
import { InviteCredentials } from '../replica-host/membership/invite-credentials.ts';
import { Learners } from '../replica-host/membership/learners.ts';
import { Members } from '../replica-host/membership/members.ts';
import type { CheckedOptions, PeerOptions } from '../replica-host/peer-options.ts';
import { DetachedMessages } from '../replica-host/recent/detached-messages.ts';
import { RecentExchange } from '../replica-host/recent/recent-exchange.ts';
import { RecentSource } from '../replica-host/recent/recent-source.ts';
import { ClockMonitor } from '../replica-host/runtime/clock-monitor.ts';
import { ReadyDispatcher } from './ready-dispatcher.ts';
import { CoreRunner } from '../replica-host/runtime/core-runner.ts';
import { Diagnostics } from '../replica-host/runtime/diagnostics.ts';
import { routeIncoming } from './incoming.ts';
import { Lifecycle } from '../replica-host/runtime/lifecycle.ts';
import { PeerNetwork } from '../replica-host/runtime/network.ts';
import { Refusals } from '../replica-host/runtime/refusals.ts';
import { Shutdown } from './shutdown.ts';
import { StatusReporter } from '../replica-host/runtime/status-reporter.ts';
import { Startup } from './startup.ts';

export interface PeerInputs {
  readonly options: PeerOptions;
  readonly checked: CheckedOptions;
  readonly metadata: FolderMetadata;
  /** Must be open. The peer takes ownership, and closes it. */
  readonly store: LogStore;
  readonly onEvent: (event: PeerEvent) => void;
}

/** The components that `Peer` exposes or calls. */
export interface AssembledPeer {
  readonly clocks: ClockMonitor;
  readonly core: CoreRunner;
  readonly detached: DetachedMessages;
  readonly devices: DeviceCommands;
  readonly diagnostics: Diagnostics;
  readonly direct: DirectCommands;
  readonly files: FileSharing;
  readonly greetings: Greetings;
  readonly group: GroupState;
  readonly history: History;
  readonly info: InfoCommands;
  readonly lists: ListCommands;
  readonly mailbox: Mailbox;
  readonly membership: MembershipCommands;
  readonly messages: MessageCommands;
  readonly network: PeerNetwork;
  readonly notes: Notes;
  readonly outbox: Outbox;
  readonly push: Push;
  readonly shutdown: Shutdown;
  readonly startup: Startup;
  readonly status: StatusReporter;
  readonly topics: TopicCommands;
}

// oxlint-disable-next-line max-lines-per-function -- one list in dependency order is easier to follow than several
export function assemble(inputs: PeerInputs): AssembledPeer {
  const { checked, onEvent, options, store } = inputs;
  const { log, onFinal, presence } = options;
  const identity = identityFromPrivateKey(inputs.metadata.privateKey);
  const nonce = createNonce();
  const metadata = new MetadataStore(inputs.metadata, store);
  const inviteStore = options.inviteStore ?? openInviteStore();
  const invite = new InviteCredentials(identity, checked, inviteStore);

  // The replica and its surroundings
  const lifecycle: Lifecycle = new Lifecycle(log, {
    onEvent,
    close: () => void shutdown.close(),
    stopAsRemoved: () => shutdown.stopAsRemoved(),
  });
  const core: CoreRunner = new CoreRunner(store, metadata, {
    beforeTurn: () => outbox.flush(),
    send: (ready) => network.send(ready),
    apply: (ready) => {
      dispatcher.apply(ready);
      mailbox.afterTurn(ready);
      push.afterTurn(ready);
    },
    accepted: (message) => outbox.onStored(message),
    dropped: (id) => outbox.reject(id, CLOSED_BEFORE_STORED),
  });
  const outbox: Outbox = new Outbox({
    isEnding: () => lifecycle.isEnding,
    onQueued: () => core.schedule(),
    personOf: (device) => group.personOf(device),
    submit: (submission) => {
      additions.track(submission);
      access.applyRemovals([{ ...submission, author: identity.publicKey }]);
      core.queue(submission);
    },
    onAccepted: (message, correlationId) =>
      lifecycle.emit({ kind: 'accepted', message, correlationId }),
    onRejected: (error, correlationId) => lifecycle.emit({ kind: 'error', error, correlationId }),
  });
  const group: GroupState = new GroupState({
    core,
    identity,
    invite,
    inviteStore,
    log,
    metadata,
    outbox,
    store,
    onTurnedAway: () => {
      status.invalidate();
      core.schedule();
    },
  });
  const detached: DetachedMessages = new DetachedMessages({
    core,
    folder: options.data,
    group,
    log,
    store,
    onAdded: (message) => dispatcher.applyDetached(message),
  });
  const history = new History({ core, detached, group, store });
  const { holdCatchUp } = options;
  const network: PeerNetwork = new PeerNetwork({
    checked,
    core,
    group,
    holdCatchUp: holdCatchUp && ((progress) => holdCatchUp(progress) ?? recent.headStart()),
    identity,
    lifecycle,
    metadata,
    nonce,
    options,
    previousHost: store.stored.metadata?.host ?? null,
    events: () => incoming,
  });

  // State that is derived from the log and the connections
  const members = new Members({
    group,
    network,
    outbox,
    features: options.features ?? OWN_FEATURES,
  });
  const status: StatusReporter = new StatusReporter({
    mailbox: () => mailbox.status,
    withInfo: (base) => infoDirectory.extend(base),
    core,
    group,
    lifecycle,
    members,
    network,
  });
  const isLearner = options.learner === true;
  const learners = new Learners({ core, group, isLearner, members, network, outbox });
  const access = new AccessEnforcer({ core, group, learners, lifecycle, members, network, status });
  const forkOffers = new ForkOffers({ group, lifecycle, status });
  const clocks = new ClockMonitor({ group, lifecycle, network, status });
  const refusals = new Refusals({ checked, core, group, invite, lifecycle, status });
  const diagnostics = new Diagnostics({ network, seeds: checked.seeds, status });
  const recentSource = new RecentSource({ group, store });
  const recent: RecentExchange = new RecentExchange({
    core,
    detached,
    group,
    network,
    source: recentSource,
  });
  const files: FileSharing = new FileSharing({
    self: identity.publicKey,
    options,
    connections: () => network.connections,
    emit: lifecycle.emit,
    isOver: () => lifecycle.isOver,
    isSigned: group.isSigned,
    isLearner: (key) => members.isLearner(key),
    isOwnDevice: (key) => group.isSelf(key),
    isTrusted: (key) => core.replica?.isNewVoter(key) === false,
    onPicture: () => {
      status.invalidate();
      core.schedule();
    },
  });
  const infoDirectory: InfoDirectory = new InfoDirectory({ files, group, members });
  const listDirectory = new ListDirectory({ group, history, status });

  // The user's commands
  const additions = new OwnAdditions({ group, history, outbox, status });
  const deviceDeletions = new DeviceDeletions({ detached, files, group, history, store });
  const lists = new ListCommands({ additions, group, history, listDirectory, outbox });
  const greetings = new Greetings({ early: options.early, identity, outbox });
  const topics = new TopicCommands({ group, history, members, outbox });
  const notes = new Notes({ core, detached, history, identity, lifecycle, log, outbox });
  const info = new InfoCommands({
    files,
    group,
    history,
    info: infoDirectory.info,
    members,
    metadata,
    outbox,
    status,
  });
  const messages = new MessageCommands({
    additions,
    files,
    group,
    history,
    lifecycle,
    listDirectory,
    outbox,
    reduced: new ReducedPictures({
      additions,
      history,
      lifecycle,
      outbox,
      status,
      isMailedWhole: (message) => mailbox.carriesFile(message),
    }),
    status,
    topics,
  });
  const membership = new MembershipCommands({
    members,
    clocks,
    core,
    group,
    identity,
    network,
    outbox,
    status,
  });
  const devices = new DeviceCommands({
    core,
    group,
    identity,
    membership,
    network,
    outbox,
    status,
  });
  const direct = new DirectCommands({ group, identity, members, membership, outbox });

  // Coordinators
  const mailbox: Mailbox = new Mailbox({
    access,
    core,
    detached,
    files,
    folder: options.data,
    forkOffers,
    greetings,
    group,
    history,
    identity,
    invite: checked.invite,
    lifecycle,
    log,
    members,
    network,
    options: options.mailbox ?? null,
    outbox,
    presence,
    status,
    store,
    join: (learned) => startup.joinByMail(learned),
    onReadMark: (who, readTo) => push.onReceipt(who, readTo),
    openRinging: (host) => push.openRinging(host),
  });
  const push: Push = new Push({
    core,
    group,
    history,
    identity,
    lifecycle,
    log,
    mailbox,
    members,
    outbox,
    presence,
    status,
    transport: options.pushTransport === undefined ? pushTransport() : options.pushTransport,
  });
  const staysReadable = options.staysReadable === true;
  const shutdown = new Shutdown({
    mailbox,
    core,
    detached,
    files,
    group,
    lifecycle,
    metadata,
    network,
    outbox,
    staysReadable,
    status,
    store,
  });
  const dispatcher: ReadyDispatcher = new ReadyDispatcher({
    infoDirectory,
    access,
    additions,
    clocks,
    detached,
    deviceDeletions,
    files,
    forkOffers,
    group,
    history,
    lifecycle,
    listDirectory,
    members,
    notes,
    onFinal,
    outbox,
    recentSource,
    shutdown,
    status,
  });
  const startup: Startup = new Startup({
    mailbox,
    access,
    checked,
    core,
    detached,
    dispatcher,
    files,
    greetings,
    group,
    history,
    identity,
    info,
    lifecycle,
    members,
    metadata,
    network,
    nonce,
    options,
    outbox,
    status,
    store,
  });
  const incoming = routeIncoming({
    access,
    clocks,
    core,
    diagnostics,
    files,
    forkOffers,
    group,
    members,
    network,
    presence,
    push,
    recent,
    refusals,
    startup,
    status,
  });

  return {
    clocks,
    core,
    detached,
    devices,
    diagnostics,
    direct,
    files,
    greetings,
    group,
    history,
    info,
    lists,
    mailbox,
    membership,
    messages,
    network,
    notes,
    outbox,
    push,
    shutdown,
    startup,
    status,
    topics,
  };
}
