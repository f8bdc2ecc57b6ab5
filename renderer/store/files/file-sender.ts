/** Uploads draft attachments to the main process, one at a time, and sends them. After a restart it resumes what was being sent. */
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { PendingSend } from '../../../shared/ipc/draft-files.ts';
import { withoutSpoilerMarks } from '../../../shared/markup/spoilers.ts';
import type { MessageId } from '../../../shared/model.ts';
import { err, type Result } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { ChatState } from '../chat-state.ts';
import type { IpcRequests } from '../requests.ts';
import type { Drafts } from '../composer/drafts.ts';
import { newTapId } from '../open-journal.ts';
import { draftArgsOf, type Place } from '../composer/place.ts';
import type { TapJournal } from '../tap-journal.ts';
import { placementFor } from '../topics.ts';
import type { DraftAttachment } from './draft-attachments.ts';
import {
  type AttachmentMetadata,
  bodyOf,
  plainFileMetadata,
  reducedPictureOf,
} from './file-metadata.ts';
import type { SendOrder } from './send-order.ts';
import type { StateStore } from '../state-store.ts';

/** What is sent with the first of several files. */
export type Caption = Pick<PendingSend, 'replyTo' | 'text'>;

const NO_CAPTION: Caption = { text: '', replyTo: null };

/** If the app still runs this long after it began to unload, the unloading was cancelled, as by an aborted logout. */
const UNLOAD_MS = 10_000;

type OutgoingFile = DraftAttachment & { readonly sending: PendingSend };

function isOutgoing(file: DraftAttachment): file is OutgoingFile {
  return file.sending !== null;
}

export interface FileSenderDeps {
  readonly requests: IpcRequests;
  readonly store: StateStore;
  readonly order: SendOrder;
  readonly journal: Pick<TapJournal, 'sendText'>;
  readonly drafts: Pick<Drafts, 'at' | 'restore'>;
  /** Undefined once the user has removed the file. */
  readonly metadataOf: (id: number) => Promise<AttachmentMetadata> | undefined;
  readonly update: (id: number, part: Partial<DraftAttachment>) => void;
  readonly detach: (id: number) => void;
}

export function hasMailbox({ app, status }: ChatState, group: GroupRef): boolean {
  return app.selected === group && status?.mailbox?.state === 'on';
}

export class FileSender {
  readonly #deps: FileSenderDeps;
  #queue: Promise<unknown> = Promise.resolve();
  #unloadingUntil = 0;
  /** The id of the file whose `sendFile` is unanswered. */
  #submitted: number | null = null;

  constructor(deps: FileSenderDeps) {
    this.#deps = deps;
  }

  whenIdle(): Promise<unknown> {
    return this.#queue;
  }

  /** The app is about to close its groups. A send that fails for that reason is left for the next start. */
  onUnloading(): void {
    this.#unloadingUntil = performance.now() + UNLOAD_MS;
  }

  /** Whether it is too late to remove the file, since it is becoming a message. */
  isSubmitted(id: number): boolean {
    return id === this.#submitted;
  }

  /**
   * Moves a file's caption to the next file of its batch, or else sends it alone. Call it just before removing the file, so that the
   * journal stores both in one write.
   */
  passCaptionOn(removed: DraftAttachment): void {
    if (!isOutgoing(removed)) return;
    const { group, id, sending } = removed;
    const { at, isThreadOnly, replyTo, text, thread } = sending;
    if (text === '' && replyTo === null) return;
    const caption = {
      replyTo,
      text,
      ...(thread && { thread }),
      ...(isThreadOnly && { isThreadOnly }),
    };
    const next = this.#deps.store
      .getState()
      .draftAttachments.filter(isOutgoing)
      .find((file) => file.id !== id && file.group === group && file.sending.at === at);
    if (next) this.#deps.update(next.id, { sending: { ...next.sending, ...caption } });
    else if (text !== '') void this.#sendAlone(removed, caption);
  }

  /** The text takes the file's tap, since a file that is restored may be a message already. */
  async #sendAlone(file: OutgoingFile, caption: Caption): Promise<void> {
    const { drafts, journal, order, store } = this.#deps;
    const { at, tap, topic } = file.sending;
    const draft = draftArgsOf(file);
    const after = order.batchBefore(file.group, at);
    const args = { group: file.group, ...caption, tap, ...(topic && { topic }) };
    const outcome = await journal.sendText(args, draft, after);
    // `SendOrder` reports the refusal of a text that it has held.
    if (outcome.ok || after !== undefined) return;
    store.showWarning(outcome.error.message);
    drafts.restore(draft, withoutSpoilerMarks(caption.text));
  }

  /** Returns the caption's text if it was not sent, else an empty string. That text is back in its draft. */
  send(place: Place, files: readonly DraftAttachment[], caption: Caption): Promise<string> {
    const { group } = place;
    const state = this.#deps.store.getState();
    const { isAlsoSent } = this.#deps.drafts.at(place);
    const placement = placementFor(state, place, { ...caption, isAlsoSent });
    // Outside a thread only the file with the caption is a reply.
    const { thread: _, ...inConversation } = placement;
    const batchSize = hasMailbox(state, group) ? files.length : 0;
    // The time names the batch, so it must differ from those that are still under way.
    const taken = state.draftAttachments.map(({ sending }) => (sending?.at ?? 0) + 1);
    const shared = {
      ...(place.thread === undefined ? inConversation : placement),
      at: Math.max(Date.now(), ...taken),
      batchSize,
    };
    const batch = files.map((file, index) => {
      const perFile = {
        ...(index === 0 ? { ...caption, ...placement } : NO_CAPTION),
        tap: newTapId(),
        wasProbed: file.fileMetadata !== null,
      };
      return { ...file, sending: { ...shared, ...perFile } };
    });
    for (const { id, sending } of batch) this.#deps.update(id, { sending });
    this.#deps.order.begin(group, shared.at);
    return this.#enqueue(group, shared.at, () => this.#sendAll(place, batch));
  }

  /** Finishes the sends among the restored files. */
  resume(restored: readonly DraftAttachment[]): void {
    const outgoing = restored.filter(isOutgoing);
    for (const file of outgoing) {
      const batch = outgoing.filter(
        ({ group, sending }) => group === file.group && sending.at === file.sending.at,
      );
      if (batch[0] === file) void this.#resumeBatch(file, batch);
    }
  }

  /** Sends a restored batch once its group is open. If that fails, the files and the text return to the draft. */
  async #resumeBatch(first: OutgoingFile, batch: readonly OutgoingFile[]): Promise<void> {
    const { detach, requests, store } = this.#deps;
    const { group } = first;
    await store.waitFor(
      ({ app, isCached }) =>
        !isCached && app.groups.some(({ ref, phase }) => ref === group && phase === 'open'),
    );
    await this.#enqueue(group, first.sending.at, async () => {
      // The window may have closed after the first file became a message. Its caption must not return, even if its bytes are lost.
      const isSent = (await requests.findSentFile({ group, tap: first.sending.tap })) !== null;
      if (isSent) detach(first.id);
      return this.#sendAll(first, batch);
    });
  }

  #enqueue(group: GroupRef, at: number, work: () => Promise<string>): Promise<string> {
    const { order, store } = this.#deps;
    const done = this.#queue.then(work).finally(() => {
      // The texts after a batch that is left for the next start wait with it.
      const isLeft = store
        .getState()
        .draftAttachments.some((file) => file.group === group && file.sending?.at === at);
      if (!isLeft) order.end(group, at);
    });
    this.#queue = done;
    return done;
  }

  /** Skips the files that are gone. The first of the others has the caption. */
  async #sendAll(place: Place, batch: readonly OutgoingFile[]): Promise<string> {
    const { detach, drafts, requests, store, update } = this.#deps;
    const current = (id: number): OutgoingFile | undefined =>
      store
        .getState()
        .draftAttachments.filter(isOutgoing)
        .find((file) => file.id === id);
    for (const { id } of batch) {
      const file = current(id);
      if (file === undefined) continue;
      const sent = await this.#sendOne(file).catch(() => {
        update(id, { isLost: true });
        return err({ message: t.files.unreadable(sanitizeLine(file.file.name)) });
      });
      this.#submitted = null;
      if (sent === null || current(id) === undefined) continue;
      if (sent.ok) {
        detach(id);
        continue;
      }
      if (performance.now() < this.#unloadingUntil) return '';
      store.showWarning(sent.error.message);
      // First, so that the journal stores the caption's return together with the end of the send.
      const [draft, typed] = [draftArgsOf(place), withoutSpoilerMarks(file.sending.text)];
      const returning = typed !== '' && requests.returnToDraft({ ...draft, text: typed });
      for (const unsent of batch) update(unsent.id, { sending: null, uploadedBytes: 0 });
      if (typed !== '') drafts.restore(draft, typed);
      await returning;
      return file.sending.text;
    }
    return '';
  }

  /** Uploads and sends one file. Returns null if the user removed it meanwhile. */
  async #sendOne({
    file,
    group,
    id,
    isUnchanged,
    sending,
  }: OutgoingFile): Promise<Result<MessageId, { readonly message: string }> | null> {
    const { metadataOf, requests, update } = this.#deps;
    const { at: _at, batchSize, wasProbed, ...message } = sending;
    const probed = await metadataOf(id);
    if (probed === undefined) return null;
    // Hold back a file whose metadata could not be stripped, if the user sent it before the warning about that could be shown.
    if (!wasProbed && probed.metadata === 'kept')
      return err({ message: t.files.heldBack(sanitizeLine(file.name)) });
    const { metadata: _, ...fileMetadata } =
      isUnchanged && probed.media === 'picture' ? plainFileMetadata(file) : probed;
    const body = isUnchanged ? file : await bodyOf(file);
    const isReduced = fileMetadata.media === 'picture' && batchSize > 0;
    const reducedPicture = isReduced ? await reducedPictureOf(file, batchSize) : null;
    const begun = await requests.beginFileImport({ group, size: body.size });
    if (!begun.ok) return begun;
    for (let at = 0; at < body.size; at += FILE_CHUNK_BYTES) {
      const bytes = new Uint8Array(await body.slice(at, at + FILE_CHUNK_BYTES).arrayBuffer());
      const appended = await requests.appendToFileImport({ group, bytes });
      if (!appended.ok) return appended;
      if (metadataOf(id) === undefined) break;
      update(id, { uploadedBytes: at + bytes.length });
    }
    if (metadataOf(id) === undefined) return requests.discardFileImport({ group });
    this.#submitted = id;
    return requests.sendFile({
      group,
      ...fileMetadata,
      ...message,
      ...(reducedPicture && { reducedPicture }),
    });
  }
}
