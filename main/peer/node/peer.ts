/**
 * The node: one peer of one group, as the app and the headless program run it. It decides nothing of the protocol. Its
 * parts, which parts.ts puts together:
 *
 * - start.ts founds a group or finds that of the folder, and lifecycle.ts ends the peer.
 * - core-runner.ts gives the pure core what happens, and carries out what the core decides; commit-dispatcher.ts tells the user of it.
 * - group-state.ts has the group and its door, and network.ts the links to its members. admission.ts lets newcomers in, and
 *   invite-credentials.ts is how this peer comes in itself.
 * - incoming.ts checks the messages of others.
 * - message-commands.ts is what the user says, membership-commands.ts what the user does about members and invites, and history.ts what
 *   everybody has said. list-commands.ts and topic-commands.ts are what the user does with lists and topics.
 * - members.ts knows the members; refusals.ts and diagnostics.ts find out why others are not reached.
 */
import type { Finding } from '../../../shared/diagnostics/findings.ts';
import type { NodeError, NodeEvent, NodeStatus, PeerId, Seq } from '../../../shared/model.ts';
import type { Presence } from '../../../shared/protocol/presence.ts';
import { ok, type Result } from '../../../shared/result.ts';
import type { Decisions } from '../../../shared/record/roster.ts';
import { NOTHING_DECIDED } from '../../../shared/view/fold.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';
import type { StoreOpener } from '../storage/log-store.ts';
import { openSqliteLogStore } from '../storage/sqlite-log-store.ts';
import type { MembershipCommands } from './commands/membership-commands.ts';
import type { FileSharing } from '../files/file-sharing.ts';
import { metadataFor, presentId } from './folder-metadata.ts';
import { forkGroup } from './membership/fork.ts';
import type { History } from './history.ts';
import type { Leaving } from './runtime/lifecycle.ts';
import type { ListCommands } from './commands/list-commands.ts';
import type { TopicCommands } from './commands/topic-commands.ts';
import { Parts } from './parts.ts';
import { checkOptions, type PeerOptions } from './peer-options.ts';
import { type PeerTraceListener, Tracer } from './runtime/tracer.ts';
import type { MessageCommands } from './commands/message-commands.ts';
import { staleWarning } from './stale-folder.ts';
import { begin } from './start.ts';

export type { Leaving } from './runtime/lifecycle.ts';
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
  let parts: Parts | null = null;
  const { tailEntries, tailBytes } = checked.value.config;
  const openStore = (): ReturnType<StoreOpener> =>
    (options.openStore ?? openSqliteLogStore)({
      folder: options.data,
      tail: { entries: tailEntries, bytes: tailBytes },
      handlers: {
        persisted: (upTo) => parts?.core.persisted(upTo),
        failed: (error) => parts?.life.storeFailed(error),
      },
    });
  let store = await openStore();
  if (!store.ok) return store;
  if (options.goOn !== undefined) {
    const gone = await forkGroup(store.value, options.goOn);
    if (!gone.ok) onEvent({ kind: 'error', error: notGone(gone.error) });
    await store.value.close();
    store = await openStore();
    if (!store.ok) return store;
  }
  const id = await presentId(options.id, store.value);
  const facts = metadataFor({ ...options, id }, checked.value.seeds, store.value.stored);
  if (!facts.ok) {
    await store.value.close();
    return facts;
  }
  const { stale } = facts.value;
  if (stale) onEvent({ kind: 'error', error: staleWarning(options.data, stale) });
  // Before the start: the store may fail during it.
  parts = new Parts({ options, checked: checked.value, facts: facts.value, onEvent }, store.value);
  const begun = await parts.life.begun(await begin(parts));
  return begun.ok ? ok(new Peer(parts)) : begun;
}

function notGone(why: string): NodeError {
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
  readonly #parts: Parts;

  /** For {@link openPeer}. */
  constructor(parts: Parts) {
    this.#parts = parts;
    this.messages = parts.speech;
    this.lists = parts.lists;
    this.topics = parts.topics;
    this.membership = parts.belonging;
    this.history = parts.history;
    this.files = parts.files;
  }

  /** Tells those who are linked now, or one of them, what this peer's user does. Nobody keeps it. */
  sendPresence(presence: Presence, to?: PeerId): void {
    this.#parts.show(presence, to);
  }

  /** Finds out why this peer and others do not reach each other. It takes a few seconds. */
  diagnose(): Promise<readonly Finding[]> {
    return this.#parts.ways.test();
  }

  /** From now on tells what the core is given and what it decides; null when nobody looks any more. */
  watch(witness: PeerTraceListener | null): void {
    const { core, news, ownLinks } = this.#parts;
    const namesOf = news.withNames.bind(news);
    core.watch(witness && new Tracer({ self: () => ownLinks.member, namesOf, witness }));
  }

  /** Messages of this process that are not accepted yet; a program should wait when they are many. */
  get unaccepted(): number {
    return this.#parts.own.unaccepted;
  }

  /** What the rules of the group have decided about the final messages from this number on. */
  decidedFrom(seq: Seq): Decisions {
    return this.#parts.door()?.roster.decisionsFrom(seq) ?? NOTHING_DECIDED;
  }

  /** What is known of the clocks of those who write. */
  get clocks(): Clocks {
    return this.#parts.ownLinks.clocks;
  }

  /** How this peer stands now. */
  status(): NodeStatus {
    return this.#parts.status();
  }

  /**
   * Leaves the group gracefully, within three seconds, then closes. Idempotent. With `for-good` the others are told that
   * this peer never comes back, as far as anybody is here to hear it.
   */
  leave(how: Leaving = 'for-now'): Promise<void> {
    return this.#parts.life.leave(how);
  }

  /**
   * Stops at once: stores what is queued, closes links and files, tells `closed`. Every message is
   * answered before: accepted if it turned out to be stored. Idempotent.
   */
  close(): Promise<void> {
    return this.#parts.life.close();
  }

  /**
   * Ends the storage thread where it stands, as a crash would, for a process that must end now. What was
   * accepted is safe. Resolves once that thread is gone, which a disk that hangs can put off.
   */
  abandon(): Promise<void> {
    return this.#parts.life.abandon();
  }
}
