/**
 * Notes: payloads that one device encrypts (seals) for some other devices, and that the whole group stores and forwards as NOTE
 * records. So they reach devices that are never online at the same time. The encryption code is loaded lazily, with the first note.
 */
import type { PeerKey, SendOutcome, Seq } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { NOTE } from '../../../shared/record/record-types.ts';
import { decodeRecord, recordTypeOf } from '../../../shared/record/record.ts';
import { lazy } from '../../../shared/util/lazy.ts';
import { badCommand } from '../command-errors.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { NoteSealer } from '../sealing/note-sealer.ts';
import {
  type Note,
  NOTE_BYTES_MAX,
  NOTE_CHANNELS,
  NOTE_RECIPIENTS_MAX,
  type NoteChannel,
} from '../note.ts';
import { recordOf } from '../record/encoded-record.ts';

export interface NoteRecipients {
  /** Devices of this group. The author can open the note only if it is among them. */
  readonly to: readonly PeerKey[];
  /** Further X25519 public keys, hex. */
  readonly boxes?: readonly string[];
}

export interface NoteQuery {
  /** Final notes before this entry are skipped. */
  readonly from?: Seq;
  /** Notes with an earlier timestamp are skipped unopened. */
  readonly since?: number;
  /** Opens notes with this X25519 private key, in place of the device's. */
  readonly secret?: Uint8Array;
}

export type NotesDeps = Pick<
  ServiceParts,
  | 'detachedMessages'
  | 'guard'
  | 'history'
  | 'identity'
  | 'lifecycle'
  | 'logger'
  | 'outbox'
  | 'runner'
>;

type Opener<Opened = Note> = (message: Message, seq: Seq | null) => Promise<Opened | null>;

export class Notes implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: NotesDeps;
  readonly #subscribers = new Set<(message: Message, seq: Seq | null) => void>();
  readonly #sealer: () => Promise<NoteSealer>;

  constructor(deps: NotesDeps) {
    this.#deps = deps;
    this.#sealer = lazy(async () =>
      (await import('../sealing/note-sealer.ts')).NoteSealer.of(deps.identity),
    );
  }

  /** Resolves once the note is durable here. */
  async write(
    channel: NoteChannel,
    content: Uint8Array,
    { to, boxes = [] }: NoteRecipients,
  ): Promise<SendOutcome> {
    if (content.length > NOTE_BYTES_MAX) {
      return badCommand('too-large', `a note has at most ${NOTE_BYTES_MAX} bytes`);
    }
    if (to.length + boxes.length > NOTE_RECIPIENTS_MAX) {
      return badCommand('limit-reached', `a note has at most ${NOTE_RECIPIENTS_MAX} recipients`);
    }
    const sealer = await this.#sealer();
    const sealed = sealer.seal({ channel: NOTE_CHANNELS[channel], content }, to, boxes);
    return new Promise((settle) => {
      const request = { settle, omitsEvent: true } as const;
      this.#deps.outbox.enqueue(recordOf(NOTE, sealed), request);
    });
  }

  /** True once the peer is closing. From then on {@link read} may miss notes. */
  get isClosed(): boolean {
    return this.#deps.lifecycle.isClosing;
  }

  /** The stored notes that this device can open: the final ones in log order, then the pending ones. */
  async read(channel: NoteChannel, query: NoteQuery = {}): Promise<Note[]> {
    const notes: Note[] = [];
    for await (const note of this.#readStored(this.#opener(channel, query), query))
      notes.push(note);
    return notes;
  }

  /**
   * Reports the stored notes, and then each new one, until the returned function is called. A note may be reported while
   * it is pending, and again when it is final.
   */
  subscribe(
    channel: NoteChannel,
    listener: (note: Note) => void,
    query: NoteQuery = {},
  ): () => void {
    const open = this.#opener(channel, query);
    let next = query.from ?? 1;
    const report = (note: Note | null): void => {
      if (note === null || !this.#subscribers.has(onMessage)) return;
      // Skip duplicates: the read of the stored notes may have returned an entry that was committed but not yet applied.
      if (note.seq !== null && note.seq < next) return;
      if (note.seq !== null) next = note.seq + 1;
      try {
        listener(note);
      } catch (error) {
        this.#deps.logger.warn('note-not-handled', { channel, why: String(error) });
      }
    };
    const onMessage = (message: Message, seq: Seq | null): void => {
      queue = queue.then(async () => report(await open(message, seq)));
      this.#deps.guard(() => queue);
    };
    this.#subscribers.add(onMessage);
    let queue = (async (): Promise<void> => {
      for await (const note of this.#readStored(open, query)) report(note);
    })();
    this.#deps.guard(() => queue);
    return () => void this.#subscribers.delete(onMessage);
  }

  /** Passes a new note to the subscribers. Replayed notes are ignored, because {@link read} and {@link subscribe} read the store. */
  apply(message: Message, { entry, isReplay }: MessageArrival): void {
    if (isReplay || recordTypeOf(message.body) !== NOTE) return;
    for (const subscriber of this.#subscribers) subscriber(message, entry?.seq ?? null);
  }

  async *#readStored<Opened>(
    open: Opener<Opened>,
    { from = 1 }: NoteQuery,
  ): AsyncGenerator<Opened> {
    const { detachedMessages, history } = this.#deps;
    const log = history.snapshot();
    if (log === null) return;
    const pending = new Map(
      [...log.uncommitted, ...detachedMessages.all()].map((message) => [message.id, message]),
    );
    for await (const entries of history.all('notes', log.commit, from)) {
      for (const entry of entries) {
        const note = await open(entry, entry.seq);
        if (note !== null) yield note;
      }
    }
    for (const message of pending.values()) {
      const note = recordTypeOf(message.body) === NOTE ? await open(message, null) : null;
      if (note !== null) yield note;
    }
  }

  #opener(channel: NoteChannel, { secret, since = 0 }: NoteQuery): Opener {
    const sealer =
      secret === undefined
        ? this.#sealer
        : lazy(async () => new (await import('../sealing/note-sealer.ts')).NoteSealer(secret));
    return async (message, seq) => {
      const { author, body, id, sentAt } = message;
      const record = sentAt < since ? null : decodeRecord(body);
      const opened = record && (await sealer()).open(author, record.content);
      if (opened?.channel !== NOTE_CHANNELS[channel]) return null;
      if (!this.#deps.history.hasValidSignature(message)) return null;
      return { id, author, sentAt, seq, content: opened.content };
    };
  }
}
