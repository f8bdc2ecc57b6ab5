/** Startup: founds a group in a fresh folder without seeds, resumes the folder's group, or dials the group of an invite. */
import { network as platformNetwork } from '#platform/network';
import { firstDeviceOf, type PeerInfo, type PeerError } from '../../../shared/model.ts';
import { isSameName, isStoredCutOf } from '../../../shared/names.ts';
import { knownPeersAtStart } from '../../../shared/protocol/membership/known-peers.ts';
import { foundGroup } from '../../../shared/protocol/membership/membership.ts';
import type { DurableState } from '../../../shared/protocol/ready.ts';
import { Replica } from '../../../shared/protocol/replica.ts';
import { EPOCH_ZERO, type Message, POSITION_ZERO } from '../../../shared/protocol/types.ts';
import { groupHash } from '../../../shared/protocol/wire/codec.ts';
import { votersIn } from '../../../shared/protocol/wire/entry-codec.ts';
import { MEMBER_NAME } from '../../../shared/record/record-types.ts';
import { recordId } from '../../../shared/record/record.ts';
import { must } from '../../../shared/util/assert.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { orderBacklog } from '../../../shared/view/backlog-order.ts';
import { isLoopbackHost, isOwnAddress, parseAddress } from '../../util/addresses.ts';
import { hexOf } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { NO_PORT } from '../data-folder/folder-metadata.ts';
import { uncommittedOnDisk } from '../group/history.ts';
import type { GroupIdentity } from '../keys/group-id.ts';
import { createNonce, secureRandomBytes, sha256 } from '../keys/identity.ts';
import { DEFAULT_HOST } from '../peer-options.ts';
import { RecordWriter } from '../record/record-writer.ts';
import { chainHash } from '../record/verification.ts';
import { HAS_LEFT } from '../services/refusal-handler.ts';
import type { TopLayerParts } from './parts.ts';
import type { RecordApplier } from './record-applier.ts';
import type { Shutdown } from './shutdown.ts';

export interface StartupDeps extends TopLayerParts {
  readonly applier: Pick<RecordApplier, 'replay'>;
  readonly shutdown: Pick<Shutdown, 'becomeReadOnly'>;
}

export class Startup {
  readonly #deps: StartupDeps;

  constructor(deps: StartupDeps) {
    this.#deps = deps;
  }

  async start(): Promise<Result<null, PeerError>> {
    const { checkedOptions, applier, files, group, lifecycle, metadata, network, options, store } =
      this.#deps;
    const { durable } = store.stored;
    // A firewall may be open for the stored port alone, so a substitute for it lasts for this run only.
    const keepsPort = options.port === null && (store.stored.metadata?.port ?? NO_PORT) !== NO_PORT;
    // The identity is persisted before any peer sees it, since an id is bound to it for good. The address is persisted only
    // once listening has succeeded, or a mistyped one would break later starts.
    if (store.stored.metadata === null) {
      await store.saveMetadata({ ...metadata.current, host: DEFAULT_HOST, port: NO_PORT });
    }
    const isFounder = await this.#isFounder();
    if (isFounder) await group.create(this.#deps.options.isDirect === true);
    // The log is replayed before the peer listens, because admission control needs the roster.
    const first = durable === null ? undefined : await applier.replay(durable);
    if (lifecycle.isClosingOrFailed) return ok(null);
    // The app takes back a leave that was interrupted, but not one that an old copy has learnt of.
    const mayReturn =
      options.staysOpenIfExcluded === true &&
      options.neverRejoins !== true &&
      !metadata.current.stale;
    if (store.stored.recovery.hasLeft || (group.roster.departed.has(group.self) && !mayReturn))
      return err(HAS_LEFT);
    const isReadOnly = options.startsReadOnly?.() === true;
    if (!isReadOnly) await this.#deps.reach.open();
    const listening = await network.listen();
    if (!listening.ok) return listening;
    if (isReadOnly) await network.close();
    const { port } = keepsPort
      ? metadata.current
      : must(network.listening, 'the peer is listening');
    await metadata.update({ port });
    await (isReadOnly ? this.#deps.mailbox.close() : this.#deps.mailbox.open());
    await this.#deps.stance.open();
    // Files load in the background: there may be thousands, and no message depends on them.
    const records = durable === null ? [] : this.#fileRecords(durable);
    this.#deps.guard(() => files.load(records, this.#deps.missingRecords.mayBeAny));
    const { knownGroup } = group;
    if (knownGroup === null) {
      // Search by mDNS too, because the inviter's address may have changed. Don't announce this peer before it has joined.
      if (checkedOptions.parsedLink !== null)
        network.discover(checkedOptions.parsedLink.groupId, null);
    } else if (isFounder) {
      await this.#foundGroup(knownGroup);
    } else if (durable !== null) {
      // The local invite is renewed at each start: the stored invite's maker may have left, and a fork changes the group's id.
      void group.saveLocalInvite(knownGroup);
      this.#startReplica(
        knownGroup,
        first === undefined ? durable : { ...durable, founderId: first.epoch.leader },
      );
    }
    if (isReadOnly) this.#deps.shutdown.becomeReadOnly();
    return ok(null);
  }

  /** Binds the data folder of a joining peer to the group whose identity it has received from a member. */
  async join(learned: GroupIdentity): Promise<void> {
    const { group } = this.#deps;
    group.initialise(learned);
    await group.save(learned, null);
    await group.saveLocalInvite(learned);
    this.#startReplica(learned, emptyState(groupHash(sha256, learned.origin)));
  }

  /** Like {@link join}, after a welcome from the mailbox. The connections restart, since they were made for a peer without a group. */
  async joinByMail(learned: GroupIdentity): Promise<void> {
    const { group, lifecycle, network } = this.#deps;
    // `join` persists these credentials.
    if (group.knownGroup === null) group.createJoinCredentials(learned.id);
    const closed = network.close();
    await Promise.all([closed, this.join(learned)]);
    const listening = lifecycle.isClosingOrFailed ? ok(null) : await network.listen();
    if (!listening.ok) lifecycle.fail(listening.error);
    // The welcome mail carries a receipt that acknowledges the greetings (the messages sent with the join request). A receipt applies
    // only to messages that are already durable on this peer, so wait for that first.
    await this.#deps.greetings.whenStored();
  }

  /** True in a fresh folder without an invite, a code, or a seed to join through (see `PeerOptions.areSeedsTyped`). */
  async #isFounder(): Promise<boolean> {
    const { checkedOptions, group, metadata, options } = this.#deps;
    const { code, parsedLink, seeds } = checkedOptions;
    if (group.knownGroup !== null || parsedLink !== null || code !== null) return false;
    const { host, port } = metadata.current;
    // If the default port is taken, this peer will listen elsewhere, so a seed at that port is another peer.
    const mayMove = seeds.length > 0 && options.port === null;
    if (mayMove && (await platformNetwork.nextFreePort(host, port)) !== port) return false;
    return !seeds.some((seed) => {
      const parsed = parseAddress(seed);
      if (!parsed.ok) return false;
      if (options.areSeedsTyped === true && parsed.value.id !== metadata.current.selfId)
        return true;
      return !isOwnAddress(parsed.value, metadata.current, platformNetwork.machineHosts());
    });
  }

  async *#fileRecords(durable: DurableState): AsyncIterable<readonly Message[]> {
    yield* this.#deps.history.all('files', durable.commitIndex);
    yield uncommittedOnDisk(durable);
    yield this.#deps.detachedMessages.all();
  }

  /** Writes entry 1: a voter set with the founder alone. */
  async #foundGroup(created: GroupIdentity): Promise<void> {
    const { group, info, network, options } = this.#deps;
    const hash = groupHash(sha256, created.origin);
    const self = network.member;
    const first = foundGroup(self, {
      id: recordId(wallNow(), secureRandomBytes(32)),
      sentAt: wallNow(),
      chainHash,
      groupHash: hash,
    });
    await group.save(created, first);
    const voterSets = [{ seq: 1, voters: votersIn(first) }];
    this.#startReplica(created, {
      ...emptyState(hash),
      promised: first.epoch,
      tail: [first],
      voterSets,
    });
    const { groupName = null } = options;
    if (groupName !== null) void info.renameGroup({ name: groupName });
  }

  /** Starts the replica and opens the outbox. */
  #startReplica(group: GroupIdentity, durable: DurableState): void {
    const {
      accessEnforcer,
      checkedOptions,
      identity,
      lifecycle,
      metadata,
      network,
      nonce,
      outbox,
    } = this.#deps;
    // The peer or its store may have failed during the startup.
    if (lifecycle.isClosingOrFailed) return;
    this.#deps.ownExclusion.askIfNotFinal();
    const self = network.member;
    this.#deps.runner.start(
      new Replica({
        self,
        nonce,
        seed: createNonce(),
        config: checkedOptions.config,
        chainHash,
        isLearner: network.isLearner || this.#deps.options.asksForNoVote !== undefined,
        awaitsMail: this.#deps.stance.hold !== null,
        orderBacklog: (messages) => this.#orderBacklog(messages),
        durable: {
          ...durable,
          // They were read before the replay repeated the erasures that a crash had lost.
          tail: this.#deps.erasures.allErased(durable.tail),
          pending: this.#deps.erasures.allErased(durable.pending),
          known: knownPeersAtStart(durable),
          voterSetsFrom: group.roots.fork?.from ?? 1,
        },
      }),
    );
    this.#deps.greetings.submit(durable.lastOwn !== null, group.origin);
    const listening = network.listening;
    if (listening !== null)
      network.discover(group.id, isLoopbackHost(listening) ? null : listening.port);
    const { host, port } = listening ?? metadata.current;
    const { id, key } = self;
    const commit = durable.commitIndex;
    const person = this.#deps.group.selfPerson;
    const owner = firstDeviceOf(person) !== key && { person };
    lifecycle.emit({
      kind: 'ready',
      id,
      key,
      ...owner,
      host,
      port,
      origin: hexOf(group.origin),
      commit,
    });
    const writer = new RecordWriter(group.origin, identity, durable.lastOwn);
    outbox.setSigner((requests) => writer.write(requests));
    // Submits the greetings now: the replica must hold them as pending before it receives their entries, which remove them from
    // pending.
    outbox.flush();
    accessEnforcer.enforce();
    if (this.#deps.options.isLeaving?.() !== true) this.#announceName();
    this.#deps.mailbox.afterStart();
  }

  /** With a mailbox, a new leader assigns sequence numbers to its pending messages in the order in which the UI displays them. */
  #orderBacklog(messages: readonly Message[]): readonly Message[] {
    const { group, mailbox } = this.#deps;
    return mailbox.isOn
      ? orderBacklog(messages, { self: group.self, now: wallNow(), personOf: group.personOf })
      : messages;
  }

  /**
   * Writes a name record if the log has an outdated name for this device, or has its departure from an interrupted leave. The record
   * corrects the name and cancels the departure. A name that another of the user's devices has set since is kept, unless this device's
   * configured name has changed.
   */
  #announceName(): void {
    const { directories, group, metadata, outbox, runner, status } = this.#deps;
    const { name } = metadata.current;
    const isSelf = ({ key }: PeerInfo): boolean => key === group.self;
    // The replica lists a learner under its configured name, whatever the log says.
    const listed =
      group.learners.memberOf(group.self) ?? runner.replica?.status().members.find(isSelf);
    // A further device keeps its person's name, until it is renamed itself.
    const isAsLinked =
      firstDeviceOf(group.selfPerson) !== group.self && isSameName(listed?.name ?? name, name);
    const self = status.current().members.find(isSelf);
    const announcedName =
      directories.profiles.announcedBy(group.self) ?? (isAsLinked ? name : (listed ?? self)?.name);
    const isAnnounced = [announcedName, directories.profiles.nameOf(group.selfPerson)].some(
      (logged) => logged === name || isStoredCutOf(name, logged ?? ''),
    );
    if (!isAnnounced) void outbox.send(MEMBER_NAME, { name });
    else if (self?.departed === true) void outbox.send(MEMBER_NAME, { name: self.name });
  }
}

/** The durable state of an empty log. */
function emptyState(hash: Uint8Array): DurableState {
  return {
    promised: EPOCH_ZERO,
    commitIndex: 0,
    tail: [],
    tailPrev: { position: POSITION_ZERO, hash },
    voterSets: [],
    pending: [],
    lastOwn: null,
    known: [],
  };
}
