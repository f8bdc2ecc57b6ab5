/** What a headless peer does for programs: it answers the requests of `lockstep send` and `lockstep hook`, and holds the hooks. */
import type { PeerError, SendOutcome } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import type {
  ControlArguments,
  ControlHandlers,
  ControlResponses,
  ProgramRequest,
} from '../../platform/control-socket.ts';
import { CommandQueue } from '../command-queue.ts';
import { sendFileAt } from '../files.ts';
import { type Hook, type PeerRole, ProgramFile, type ProgramFileDeps } from './program-file.ts';
import { topicMeantBy } from './typed-topic.ts';

const NOT_READY: PeerError = {
  code: 'NOT_READY',
  message: 'This peer has not found its group yet.',
  fatal: false,
};
const NO_MEMBER: PeerError = {
  code: 'REMOVED',
  message: 'This peer is no longer a member of its group.',
  fatal: false,
};
const NO_PAGE = 'A hook needs a peer that runs with --serve or --pages. Start it so once.';

export class ProgramHost {
  /** The one queue of this process, which the commands on standard input share. */
  readonly queue = new CommandQueue();
  readonly handlers: Pick<ControlHandlers, ProgramRequest> = {
    send: (request) => this.#send(request),
    delivered: (message) => this.#withPeer(async (peer) => ok(await peer.hasLeft(message))),
    hooks: () => ok(this.#listedHooks()),
    addhook: (request) => this.#inTurn((peer) => this.#addHook(peer, request)),
    removehook: (name) => worded(this.#file?.remove(name) ?? err(NOT_READY.message)),
  };
  readonly #deps: ProgramFileDeps;
  /** Null until the folder is locked. */
  #file: ProgramFile | null = null;
  #peer: Peer | null = null;
  #isReady = false;

  constructor(deps: ProgramFileDeps) {
    this.#deps = deps;
  }

  /** Without `role` the stored one stays. */
  onOpened(peer: Peer, role?: PeerRole): void {
    this.#peer = peer;
    this.#file ??= new ProgramFile(this.#deps);
    if (role !== undefined) this.#file.setRole(role);
  }

  onEvent(event: PeerEvent): void {
    if (event.kind === 'ready') this.#isReady = true;
    if (event.kind === 'closed') [this.#peer, this.#isReady] = [null, false];
  }

  /** The peer, if it can store a message now. `NOT_READY` may pass. */
  writingPeer(): Result<Peer, PeerError> {
    if (this.#peer === null || !this.#isReady) return err(NOT_READY);
    return selfMemberOf(this.#peer.status())?.excluded === true ? err(NO_MEMBER) : ok(this.#peer);
  }

  /** Null while the hooks are not loaded; undefined if no hook has this secret. */
  hookWithSecret(secret: string): Hook | null | undefined {
    return this.#file && this.#file.hookWithSecret(secret);
  }

  async #withPeer<Value>(
    use: (peer: Peer) => Promise<Result<Value, PeerError>>,
  ): Promise<Result<Value, PeerError>> {
    const peer = this.writingPeer();
    return peer.ok ? use(peer.value) : peer;
  }

  /** A peer that is not ready refuses at once, since the queue may be waiting for its join. */
  #inTurn<Value>(
    use: (peer: Peer) => Promise<Result<Value, PeerError>>,
  ): Promise<Result<Value, PeerError>> {
    return this.#withPeer((peer) => this.queue.run(() => use(this.#peer ?? peer)));
  }

  /** Sends a hook's text in its turn. */
  sendText(text: Parameters<Peer['messages']['sendText']>[0]): Promise<SendOutcome> {
    return this.#queueInTurn((peer) => peer.messages.sendText(text));
  }

  /** `send` queues a record synchronously. Later commands don't wait until that is durable. */
  async #queueInTurn(send: (peer: Peer) => Promise<SendOutcome>): Promise<SendOutcome> {
    const queued = await this.#inTurn(async (peer) => ok(send(peer)));
    return queued.ok ? queued.value : queued;
  }

  async #send({
    file,
    tap,
    text,
    topic,
  }: ControlArguments['send']): Promise<ControlResponses['send']> {
    const warnings: string[] = [];
    const onWarning = (warning: string): void => void warnings.push(warning);
    const messageAt = (peer: Peer) => {
      if (topic === undefined) return { tap, text };
      const { id, name } = topicMeantBy(topic, peer.status().topics ?? []);
      if (id === undefined) onWarning(`The group had no topic "${name}", so it was opened.`);
      return { tap, text, topic: id ?? { name } };
    };
    const sent = await (file === undefined
      ? this.#queueInTurn((peer) => peer.messages.sendText(messageAt(peer)))
      : this.#inTurn(async (peer) => {
          // A repeated request must not copy its file again.
          const earlier = await peer.messages.messageOf(tap);
          if (earlier !== null) return ok(earlier);
          return this.queue.whileCopying(sendFileAt(peer, file, { ...messageAt(peer), onWarning }));
        }));
    return sent.ok ? ok({ message: sent.value, warnings }) : sent;
  }

  #listedHooks(): readonly { name: string; topic: string | null }[] {
    const topics = this.#peer?.status().topics ?? [];
    return (this.#file?.stored.hooks ?? []).map(({ name, topic }) => ({
      name,
      topic: (topics.find(({ id }) => id === topic?.id) ?? topic)?.name ?? null,
    }));
  }

  async #addHook(
    peer: Peer,
    { hash, name, topic: topicName }: ControlArguments['addhook'],
  ): Promise<ControlResponses['addhook']> {
    const page = this.#file?.stored.page ?? null;
    if (this.#file === null || page === null) return worded(err(NO_PAGE));
    const obstacle = this.#file.obstacleTo({ hash, name });
    if (obstacle !== null) return worded(err(obstacle));
    let hook: Hook = { hash, name };
    if (topicName !== undefined) {
      const meant = topicMeantBy(topicName, peer.status().topics ?? []);
      const found = await peer.topics.getOrCreateTopic(meant);
      if (!found.ok) return found;
      const open = peer.topics.topicForMessage(found.value);
      if (!open.ok) return open;
      hook = { ...hook, topic: { id: found.value, name: meant.name } };
    }
    const added = this.#file.add(hook);
    return worded(added.ok ? ok(page) : added);
  }
}

function worded<Value>(result: Result<Value, string>): Result<Value, PeerError> {
  return result.ok ? result : err({ code: 'BAD_COMMAND', message: result.error, fatal: false });
}
