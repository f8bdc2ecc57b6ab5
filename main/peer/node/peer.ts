/**
 * The public API of one peer in one group, as the app and the headless program use it. It contains no protocol logic:
 * assemble.ts wires the components around the replica.
 */
import type { Finding } from '../../../shared/diagnostics/findings.ts';
import type { NodeError, NodeEvent, NodeStatus, PeerId, Seq } from '../../../shared/model.ts';
import type { Presence } from '../../../shared/protocol/presence.ts';
import type { Decisions } from '../../../shared/record/roster.ts';
import { ok, type Result } from '../../../shared/result.ts';
import { NOTHING_DECIDED } from '../../../shared/view/fold.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';
import type { FileSharing } from '../files/file-sharing.ts';
import type { StoreOpener } from '../storage/log-store.ts';
import { openSqliteLogStore } from '../storage/sqlite-log-store.ts';
import { assemble, type AssembledPeer } from './assemble.ts';
import type { ListCommands } from './commands/list-commands.ts';
import type { MembershipCommands } from './commands/membership-commands.ts';
import type { MessageCommands } from './commands/message-commands.ts';
import type { TopicCommands } from './commands/topic-commands.ts';
import { metadataFor, presentId } from './folder-metadata.ts';
import type { History } from './history.ts';
import { forkGroup } from './membership/fork.ts';
import { checkOptions, type PeerOptions } from './peer-options.ts';
import type { Leaving } from './runtime/shutdown.ts';
import { type PeerTraceListener, Tracer } from './runtime/tracer.ts';
import { staleWarning } from './stale-folder.ts';

export type { Leaving } from './runtime/shutdown.ts';
export type { PeerOptions } from './peer-options.ts';

/**
 * Opens a data folder and starts its peer: founds a group in a fresh folder without seeds, joins one
 * through the seeds of a fresh folder, or resumes the folder's. Everything later comes as events,
 * `ready` among them, which may come before this resolves. Fails with a fatal code of model.ts.
 */
export async function openPeer(
  options: PeerOptions,
  onEvent: (event: NodeEvent) => void,
): Promise<Result<Peer, NodeError>> {
  const checked = checkOptions(options);
  if (!checked.ok) return checked;
  let peer: AssembledPeer | null = null;
  const { tailEntries, tailBytes } = checked.value.config;
  const openStore = (): ReturnType<StoreOpener> =>
    (options.openStore ?? openSqliteLogStore)({
      folder: options.data,
      tail: { entries: tailEntries, bytes: tailBytes },
      handlers: {
        persisted: (upTo) => peer?.core.persisted(upTo),
        failed: (error) => peer?.shutdown.storeFailed(error),
      },
    });
  let store = await openStore();
  if (!store.ok) return store;
  if (options.goOn !== undefined) {
    const forked = await forkGroup(store.value, options.goOn);
    if (!forked.ok) onEvent({ kind: 'error', error: forkRefused(forked.error) });
    await store.value.close();
    store = await openStore();
    if (!store.ok) return store;
  }
  const id = await presentId(options.id, store.value);
  const metadata = metadataFor({ ...options, id }, checked.value.seeds, store.value.stored);
  if (!metadata.ok) {
    await store.value.close();
    return metadata;
  }
  const { stale } = metadata.value;
  if (stale) onEvent({ kind: 'error', error: staleWarning(options.data, stale) });
  // Before the start: the store may fail during it.
  peer = assemble({
    options,
    checked: checked.value,
    metadata: metadata.value,
    store: store.value,
    onEvent,
  });
  const started = await peer.shutdown.started(await peer.startup.start());
  return started.ok ? ok(new Peer(peer)) : started;
}

function forkRefused(why: string): NodeError {
  return { code: 'BAD_COMMAND', message: `The group stays as it was: ${why}.`, fatal: false };
}

/** A running peer. */
export class Peer {
  /** What this peer's user says. */
  readonly messages: MessageCommands;
  /** What this peer's user does with lists, and with topics. */
  readonly lists: ListCommands;
  readonly topics: TopicCommands;
  /** What this peer's user does about members and invites. */
  readonly membership: MembershipCommands;
  /** What everybody has said. */
  readonly history: History;
  /** The files that came with it. */
  readonly files: FileSharing;
  readonly #components: AssembledPeer;

  /** For {@link openPeer}. */
  constructor(components: AssembledPeer) {
    this.#components = components;
    this.messages = components.messages;
    this.lists = components.lists;
    this.topics = components.topics;
    this.membership = components.membership;
    this.history = components.history;
    this.files = components.files;
  }

  /** Tells those who are linked now, or one of them, what this peer's user does. Nobody keeps it. */
  sendPresence(presence: Presence, to?: PeerId): void {
    this.#components.network.sendPresence(presence, to);
  }

  /** Finds out why this peer and others do not reach each other. It takes a few seconds. */
  diagnose(): Promise<readonly Finding[]> {
    return this.#components.diagnostics.test();
  }

  /** From now on tells what the core is given and what it decides; null when nobody looks any more. */
  watch(witness: PeerTraceListener | null): void {
    const { core, network, status } = this.#components;
    const namesOf = status.extend.bind(status);
    core.watch(witness && new Tracer({ self: () => network.member, namesOf, witness }));
  }

  /** Messages of this process that are not accepted yet; a program should wait when they are many. */
  get unaccepted(): number {
    return this.#components.outbox.unaccepted;
  }

  /** What the rules of the group have decided about the final messages from this number on. */
  decidedFrom(seq: Seq): Decisions {
    return this.#components.group.roster?.decisionsFrom(seq) ?? NOTHING_DECIDED;
  }

  /** What is known of the clocks of those who write. */
  get clocks(): Clocks {
    return this.#components.clocks.clocks;
  }

  /** How this peer stands now. */
  status(): NodeStatus {
    return this.#components.status.current();
  }

  /**
   * Leaves the group gracefully, within three seconds, then closes. Idempotent. With `for-good` the others are told that
   * this peer never comes back, as far as anybody is here to hear it.
   */
  leave(how: Leaving = 'for-now'): Promise<void> {
    return this.#components.shutdown.leave(how);
  }

  /**
   * Stops at once: stores what is queued, closes links and files, tells `closed`. Every message is
   * answered before: accepted if it turned out to be stored. Idempotent.
   */
  close(): Promise<void> {
    return this.#components.shutdown.close();
  }

  /**
   * Ends the storage thread where it stands, as a crash would, for a process that must end now. What was
   * accepted is safe. Resolves once that thread is gone, which a disk that hangs can put off.
   */
  abandon(): Promise<void> {
    return this.#components.shutdown.abandon();
  }
}
