/** Delivers one channel's notes from all of the user's groups to a handler: each at least once, also across restarts and forks. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { MessageId, PeerKey, Seq } from '../../../shared/model.ts';
import { personKeyOf, personOf } from '../../../shared/persons.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { PROGRESS_DELAY_MS, type UserStore } from '../../groups/store/user-store.ts';
import { decodeNote, encodeNote } from './note-format.ts';
import { type ActiveMembership, activeMembershipOf } from './active-membership.ts';
import type * as v from 'valibot';
import { type Note, NOTE_RECIPIENTS_MAX, type NoteChannel } from '../../peer/note.ts';

/** Maximum number of deferred notes per group. Further notes are not redelivered. */
const DEFERRED_MAX = 64;

/** The final notes before `from` have been applied. A fork renumbers entries, so `from` is valid only while the group's id is `fork`. */
export interface NoteCursor {
  readonly from: Seq;
  /** If absent, the id before any fork. */
  readonly fork?: string | undefined;
}

export interface ParsedNote<Content> extends Omit<Note, 'content'> {
  readonly content: Content;
}

export interface NoteBusDeps<Content> {
  readonly channel: NoteChannel;
  readonly schema: v.GenericSchema<unknown, Content>;
  readonly cursorOf: (carrier: ActiveMembership) => NoteCursor;
  /** Called once the stored notes are handled. The commit of the cursor takes their effects along. */
  readonly onRead: (
    carrier: ActiveMembership,
    cursor: { readonly from: Seq; readonly fork: string },
  ) => void;
  /** Handles a note; must be idempotent. `later` defers the note, which is then redelivered at each {@link NoteBus.listen}. */
  readonly handle: (carrier: ActiveMembership, note: ParsedNote<Content>) => 'done' | 'later';
  /** Called after each live note is delivered, but not for the notes that were already stored when the subscription began. */
  readonly onLiveNote?: () => void;
  /** The bus calls `handle` and `onRead` in {@link UserStore.later}: a crash only makes it deliver the notes again. */
  readonly store: Pick<UserStore, 'later' | 'logger'>;
}

interface NoteSubscription {
  readonly peer: Peer;
  readonly deferred: Map<MessageId, Note>;
  /** Absent until the stored notes have been read to their end. */
  stop?: () => void;
}

export class NoteBus<Content> {
  readonly #deps: NoteBusDeps<Content>;
  readonly #subscriptions = new Map<GroupRef, NoteSubscription>();

  constructor(deps: NoteBusDeps<Content>) {
    this.#deps = deps;
  }

  /** Subscribes to exactly these groups. Resolves once their stored notes are handled. */
  async listen(groups: readonly ActiveMembership[]): Promise<void> {
    for (const [ref, { peer, stop }] of this.#subscriptions) {
      if (groups.some((group) => group.session.ref === ref && group.peer === peer)) continue;
      stop?.();
      this.#subscriptions.delete(ref);
    }
    for (const carrier of groups) {
      const known = this.#subscriptions.get(carrier.session.ref);
      if (known?.stop === undefined) await this.#subscribe(carrier);
      else for (const note of known.deferred.values()) this.#deliver(carrier, note);
    }
  }

  /** Resolves once every note that the group has stored by now is handled. */
  async catchUp(carrier: ActiveMembership): Promise<void> {
    const query = { from: this.#firstUnread(carrier) };
    for (const note of await carrier.peer.notes.read(this.#deps.channel, query))
      this.#deliver(carrier, note);
  }

  async #subscribe(carrier: ActiveMembership): Promise<void> {
    const { channel, onLiveNote, onRead, store } = this.#deps;
    const { session, peer } = carrier;
    const subscription: NoteSubscription = { peer, deferred: new Map() };
    this.#subscriptions.set(session.ref, subscription);
    const { commit, groupId: fork = '' } = peer.status();
    const next = Math.max(this.#firstUnread(carrier), commit + 1);
    await this.catchUp(carrier);
    if (peer.notes.isClosed || this.#subscriptions.get(session.ref) !== subscription) return;
    const deferredSeqs = [...subscription.deferred.values()].map(({ seq }) => seq ?? next);
    const from = Math.min(next, ...deferredSeqs);
    store.later(PROGRESS_DELAY_MS, () => onRead(carrier, { from, fork }));
    const handle = (note: Note): void => {
      this.#deliver(carrier, note);
      onLiveNote?.();
    };
    subscription.stop = peer.notes.subscribe(channel, handle, { from: next });
  }

  #firstUnread(carrier: ActiveMembership): Seq {
    const { fork, from } = this.#deps.cursorOf(carrier);
    return (fork ?? carrier.origin) === carrier.status.groupId ? from : 1;
  }

  #deliver({ session }: ActiveMembership, note: Note): void {
    const deferred = this.#subscriptions.get(session.ref)?.deferred;
    if (this.#handle(activeMembershipOf(session), note) === 'done') deferred?.delete(note.id);
    else if (deferred !== undefined && (deferred.size < DEFERRED_MAX || deferred.has(note.id)))
      deferred.set(note.id, note);
  }

  /** Decodes and handles a note. A note whose handler throws is logged and dropped, so that it can't block later notes. */
  #handle(carrier: ActiveMembership | null, note: Note): 'done' | 'later' {
    const { channel, handle, schema, store } = this.#deps;
    const content = decodeNote(schema, note.content);
    if (content === null) return 'done';
    if (carrier === null) return 'later';
    try {
      return store.later(PROGRESS_DELAY_MS, () => handle(carrier, { ...note, content }));
    } catch (error) {
      store.logger.warn('note-not-handled', { channel, why: String(error) });
      return 'done';
    }
  }
}

/** Resolves with the note's id once it is durable here, or with null. */
export function writeNote(
  peer: Pick<Peer, 'notes'>,
  channel: NoteChannel,
  content: object,
  devices: readonly PeerKey[],
): Promise<MessageId | null> {
  return writeNoteFor(peer, channel, content, { devices, boxes: [] });
}

/** Like {@link writeNote}, also for the recovery files whose keys are `boxes`. */
export async function writeNoteFor(
  { notes }: Pick<Peer, 'notes'>,
  channel: NoteChannel,
  content: object,
  { boxes, devices }: { readonly devices: readonly PeerKey[]; readonly boxes: readonly string[] },
): Promise<MessageId | null> {
  const to = devices.slice(0, NOTE_RECIPIENTS_MAX - boxes.length);
  const written = await notes.write(channel, encodeNote(content), { to, boxes });
  return written.ok ? written.value : null;
}

/** Whether a note of this device is in the mailbox, or with another member of the group. */
export function isNoteHandedOff({ peer }: ActiveMembership, note: MessageId | undefined): boolean {
  const mail = peer.mailbox.deliveries().find(({ message }) => message === note);
  if (mail !== undefined && mail.leftFor.length + mail.deliveredTo.length > 0) return true;
  const status = peer.status();
  return (
    status.pendingCount === 0 &&
    status.peers.some(
      ({ connected, key }) => connected && personOf(key, status.members) !== personKeyOf(status),
    )
  );
}
