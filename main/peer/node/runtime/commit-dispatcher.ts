/** What a peer tells its user: how it stands, and what has come of each turn of its core. */
import { assertNever } from '../../../../shared/assert.ts';
import type { NodeStatus, ReplicaStatus } from '../../../../shared/model.ts';
import type { CoreEvent, Ready } from '../../../../shared/protocol/ready.ts';
import { hexOf } from '../../bytes.ts';
import type { Parts } from '../parts.ts';
import { fatal } from './refusals.ts';
import { waitingOf } from '../../../../shared/record/payload.ts';
import { joiningStatus, unconnected } from './status.ts';

type Needs = Pick<
  Parts,
  | 'core'
  | 'facts'
  | 'fail'
  | 'files'
  | 'identity'
  | 'isBound'
  | 'hasEffect'
  | 'life'
  | 'lists'
  | 'options'
  | 'own'
  | 'ownGroup'
  | 'ownLinks'
  | 'people'
  | 'speech'
  | 'tell'
>;

export class CommitDispatcher {
  readonly #peer: Needs;
  /** The status may have changed since it was told last. */
  #isStatusOld = false;

  constructor(peer: Needs) {
    this.#peer = peer;
  }

  /** The status that was told last is not true any more. */
  changed(): void {
    this.#isStatusOld = true;
  }

  /** How this peer stands now. */
  status(): NodeStatus {
    const { core, facts, identity, life } = this.#peer;
    const status = core.replica?.status();
    if (status !== undefined) return this.withNames(life.isRemoved ? unconnected(status) : status);
    return joiningStatus({ id: facts.now.selfId, key: identity.publicKey });
  }

  /** Adds what the core does not know. */
  withNames(status: ReplicaStatus): NodeStatus {
    const { ownGroup, ownLinks, people } = this.#peer;
    return {
      ...status,
      groupId: hexOf(ownGroup.group?.id ?? new Uint8Array(0)),
      members: status.members.map((member) => people.describe(member, status.peers)),
      groupName: people.groupName,
      ...(people.topics.length > 0 && { topics: people.topics }),
      anywhere: ownLinks.anywhere,
      farLinks: ownLinks.links?.farLinks() ?? [],
    };
  }

  /** Tells what has come of one turn of the core. */
  tellTurn({ delivered, events, status: told }: Ready): void {
    const { core, files, life, lists, options, ownGroup, ownLinks, people, speech, tell } =
      this.#peer;
    ownLinks.lookAtClock();
    // An author hears that a message is accepted before it hears that it is final.
    for (const event of events) this.#take(event);
    for (const entry of delivered) {
      ownGroup.noteFinal(entry);
      if (people.noteFinal(entry)) this.#isStatusOld = true;
      if (entry.kind !== 'message') continue;
      files.note(entry);
      lists.noteFinal(entry);
      speech.hear(entry);
    }
    if (this.#isStatusOld) people.closeDoor();
    people.endPretenders();
    if (told !== null) people.noteQuorum(told);
    people.expectVoters();
    if (told?.established === true && told.progress === null) people.tellFeatures();
    people.considerOffer();
    if (delivered.length > 0 && !life.isOver) options.onFinal?.(delivered);
    const status = told ?? (this.#isStatusOld ? core.replica?.status() : undefined);
    this.#isStatusOld = false;
    if (status !== undefined) tell({ kind: 'status', status: this.withNames(status) });
  }

  #take(event: CoreEvent): void {
    const { fail, files, hasEffect, isBound, life, lists, own, people, speech, tell } = this.#peer;
    switch (event.kind) {
      case 'accepted':
        own.accepted(event.message);
        people.hear(event.message);
        files.note(event.message);
        lists.noteWaiting(event.message);
        return;
      case 'provisional': {
        people.hear(event.message);
        files.note(event.message);
        lists.noteWaiting(event.message);
        speech.hear(event.message);
        const message = waitingOf(event.message, event.n, hasEffect);
        tell({ kind: 'provisional', message });
        return;
      }
      case 'progress':
        tell({ kind: 'progress', at: event.at, target: event.target });
        return;
      case 'listed':
        return;
      case 'join-refused':
        if (!isBound()) fail(fatal(event.code, 'the leader refused to list this peer'));
        return;
      case 'diverged': {
        const who = event.stopped ? 'This peer has stopped' : `Peer ${event.peer} is left out`;
        const message = `The histories here and at peer ${event.peer} differ at ${event.seq}. ${who}.`;
        tell({ kind: 'error', error: { code: 'DIVERGED', message, fatal: false } });
        return;
      }
      case 'left':
        life.left();
        return;
      default:
        assertNever(event, 'event');
    }
  }
}
