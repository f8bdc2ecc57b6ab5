/** Makes messages of what the user of a peer says: texts, lists, edits, previews of links, reactions, deletions, hidings and names. */
import { FEATURE, membersWithout } from '../../../../shared/features.ts';
import type {
  Hiding,
  MessageId,
  NodeError,
  Reaction,
  SendOutcome,
} from '../../../../shared/model.ts';
import { BODY_BYTES_MAX, TEXT_BYTES_MAX } from '../../../../shared/model.ts';
import { isFileName } from '../../../../shared/files/names.ts';
import { mentionsIn } from '../../../../shared/names.ts';
import type { Message } from '../../../../shared/protocol/types.ts';
import { type Attachment, isPreview } from '../../../../shared/record/attachment.ts';
import {
  encodeEdit,
  encodeFile,
  encodeHiding,
  encodeLinkPreview,
  encodeList,
  encodeReaction,
  encodeText,
  isEmoji,
  isOneEmoji,
  type Text,
} from '../../../../shared/record/contents.ts';
import {
  type AddedPreview,
  hasAddress,
  isLinkPreview,
} from '../../../../shared/record/link-preview.ts';
import { type NewList, wrongList } from '../../../../shared/record/list.ts';
import {
  deletedBy,
  DELETION,
  deletionOf,
  EDIT,
  FILE,
  GROUP_NAME,
  HIDING,
  isAddition,
  LINK_PREVIEW,
  LIST,
  MEMBER_NAME,
  REACTION,
  RECORD_OVERHEAD_MAX,
  REFERRING_TEXT,
  TEXT,
} from '../../../../shared/record/record.ts';
import { payloadOf } from '../../../../shared/record/payload.ts';
import { err, ok, type Result } from '../../../../shared/result.ts';
import type { RecordRequest } from '../../record/record-writer.ts';
import { IS_CLOSED } from './list-commands.ts';
import { badCommand, refused } from './outbox.ts';
import type { TopicRef } from './topic-commands.ts';
import type { Parts } from '../parts.ts';
import { wrongName } from '../peer-options.ts';

type Needs = Pick<
  Parts,
  | 'facts'
  | 'files'
  | 'isAdmin'
  | 'isErased'
  | 'isSelf'
  | 'isSigned'
  | 'lists'
  | 'own'
  | 'status'
  | 'tell'
  | 'topics'
>;

/** Where a new message stands. */
export interface MessageContext {
  /** The message that it answers. */
  readonly re?: MessageId | undefined;
  readonly topic?: TopicRef | undefined;
}

/** What is said with a file. */
interface FileWords extends MessageContext {
  readonly text: string;
  readonly callsNobody?: boolean;
}

type Content = Result<Pick<RecordRequest, 'type' | 'content'>, NodeError>;

interface Named {
  readonly name: string;
}

export class MessageCommands {
  readonly #peer: Needs;
  /**
   * The user's edits, added options and previews by the message that they are about: they are deleted with it. A preview
   * has its address here, because it also goes when that leaves the text.
   */
  readonly #additions = new Map<MessageId, Map<MessageId, string | null>>();
  /** Messages that this user has deleted since the start, or before it with a deletion that is not final. */
  readonly #deleted = new Set<MessageId>();

  constructor(peer: Needs) {
    this.#peer = peer;
  }

  /**
   * Sends a message: answered by `accepted` with `ref`, or by an `error` with `ref`. Names behind an `@` mention those who bear them now.
   */
  send(text: string, ref: unknown, { re, topic }: MessageContext = {}): void {
    const said = this.#filed(this.#saying(text, re), topic);
    if (said.ok) this.#peer.own.say(said.value, { ref, settle: null });
    else this.#peer.tell({ kind: 'error', error: said.error, ref });
  }

  /** The same; resolves once the disk has the message, or with the reason why it was refused. */
  sendMessage(text: string, { re, topic }: MessageContext = {}): Promise<SendOutcome> {
    return this.#say(this.#filed(this.#saying(text, re), topic));
  }

  /** Sends a list; the text is its question. Resolves like {@link sendMessage}. */
  sendList(
    { text, topic, ...list }: NewList & Pick<MessageContext, 'topic'> & { readonly text: string },
    ref?: unknown,
  ): Promise<SendOutcome> {
    return this.#say(this.#filed(this.#withList(text, list), topic), ref);
  }

  #withList(text: string, list: NewList): Content {
    const [said, wrong] = [this.#textAlone(text), wrongList(list)];
    if (!said.ok) return said;
    if (wrong !== null) return refused(wrong);
    return fitting(LIST, encodeList(said.value, list), 'these options');
  }

  /** Says the record that puts a message into its topic, unless the message is refused. */
  #filed(said: Content, topic: MessageContext['topic']): Content {
    const filed = said.ok ? this.#peer.topics.file(topic) : said;
    return filed.ok ? said : filed;
  }

  #say(said: Content, ref?: unknown): Promise<SendOutcome> {
    return said.ok
      ? this.#peer.own.act(said.value.type, said.value.content, ref)
      : Promise.resolve(said);
  }

  /**
   * Sends a file that this peer has taken in, perhaps with a text. The names in one that comes from another group call nobody
   * here. Resolves like {@link sendMessage}.
   */
  async sendFile(file: Attachment, words: FileWords, ref?: unknown): Promise<SendOutcome> {
    const said = this.#filed(this.#withFile(file, words), words.topic);
    if (!said.ok) await this.#peer.files.dropUnsent(file.digest);
    return this.#say(said, ref);
  }

  #withFile(file: Attachment, { callsNobody = false, re, text }: FileWords): Content {
    const said = this.#textIn(text, callsNobody);
    if (!said.ok) return said;
    if (!isFileName(file.name)) return refused('a file can’t have this name');
    if (!isPreview(file.preview)) return refused('a preview is a small WebP picture');
    const content = encodeFile({ ...said.value, file, ...(re !== undefined && { re }) });
    return fitting(FILE, content, 'a file');
  }

  /** Sends a text from another group: names behind an `@` call nobody here. Resolves like {@link sendMessage}. */
  forwardText({ text }: { readonly text: string }): Promise<SendOutcome> {
    const said = this.#textAlone(text);
    return said.ok ? this.#peer.own.act(TEXT, Buffer.from(text)) : Promise.resolve(said);
  }

  /**
   * Gives one of this user's messages another text, for everybody. Resolves like {@link deleteMessage}. A deleted one gets
   * none: nothing would ever take that text off the disks.
   */
  async editMessage(
    { message, text }: { readonly message: MessageId; readonly text: string },
    ref?: unknown,
  ): Promise<SendOutcome> {
    const said = this.#textAlone(text);
    if (!said.ok) return said;
    const [isErased, outline] = await Promise.all([
      this.#peer.isErased(message),
      this.#peer.lists.outlineOf(message),
    ]);
    if (isErased || this.#deleted.has(message)) return badCommand('that message is deleted');
    if (outline?.list.isClosed === true) return badCommand(IS_CLOSED);
    // A preview that was asked for a moment ago has an id only when it is written.
    this.#peer.own.flush();
    const edited = this.#peer.own.act(EDIT, encodeEdit({ message, ...said.value }), ref);
    this.#deletePreviews(message, text);
    return edited;
  }

  /**
   * Shows what a link in one of this user's messages leads to. Resolves like {@link deleteMessage}. While nothing becomes
   * final, members with older apps would get a strange line: then the message goes without its preview.
   */
  async addLinkPreview(added: AddedPreview, ref?: unknown): Promise<SendOutcome> {
    if (!isLinkPreview(added.preview)) return badCommand('no record can have this preview');
    const { established, members } = this.#peer.status();
    if (!established && membersWithout(FEATURE.linkPreviews, members).length > 0) {
      return badCommand('not everybody can read previews until messages are final again');
    }
    const { message } = added;
    const isErased = await this.#peer.isErased(message);
    if (isErased || this.#deleted.has(message)) return badCommand('that message is deleted');
    return this.#peer.own.act(LINK_PREVIEW, encodeLinkPreview(added), ref);
  }

  /** Puts an emoji below a message, or takes it back. Resolves like {@link deleteMessage}. */
  react(reaction: Reaction, ref?: unknown): Promise<SendOutcome> {
    // What an app of the first release has put there can be taken back.
    const isAllowed = reaction.isOn ? isOneEmoji : isEmoji;
    if (!isAllowed(reaction.emoji)) return badCommand('a reaction is one emoji');
    return this.#peer.own.act(REACTION, encodeReaction(reaction), ref);
  }

  /**
   * Deletes one of this user's messages with all of its edits, previews and added options: once that is final, they are gone from every
   * member's disk.
   * Resolves like {@link sendMessage}; the `accepted` event has the `ref`.
   */
  deleteMessage(
    { message: id }: { readonly message: MessageId },
    ref?: unknown,
  ): Promise<SendOutcome> {
    const { own } = this.#peer;
    // An edit that was asked for a moment ago has an id only when it is written.
    own.flush();
    this.#deleted.add(id);
    const deleted = own.act(DELETION, deletionOf(id), ref);
    for (const addition of this.#takeAdditions(id)) void own.act(DELETION, deletionOf(addition));
    return deleted;
  }

  /**
   * Hides a message for everybody, or shows it again; only admins can. Its bytes stay on all disks until its author deletes
   * it. Resolves like {@link deleteMessage}.
   */
  hideMessage({ isHidden, message }: Hiding, ref?: unknown): Promise<SendOutcome> {
    const { isAdmin, own } = this.#peer;
    if (!isAdmin()) return badCommand('only admins can hide what somebody has said');
    return own.act(HIDING, encodeHiding({ isHidden, message }), ref);
  }

  /** Whether this user has deleted a message whose record may not be erased yet. */
  hasDeleted(message: MessageId): boolean {
    return this.#deleted.has(message);
  }

  /** Deletes the previews of a message whose addresses are not in its new text. */
  #deletePreviews(message: MessageId, text: string): void {
    for (const [id, address] of this.#additions.get(message) ?? []) {
      if (address === null || this.#deleted.has(id) || hasAddress(text, address)) continue;
      void this.#peer.own.act(DELETION, deletionOf(id));
    }
  }

  /** The additions to a message that are not deleted yet. The caller deletes them. */
  #takeAdditions(message: MessageId): readonly MessageId[] {
    const ids = [...(this.#additions.get(message)?.keys() ?? [])];
    const left = ids.filter((id) => !this.#deleted.has(id));
    for (const id of left) this.#deleted.add(id);
    this.#additions.delete(message);
    return left;
  }

  /** Gives the group a name, for everybody. Resolves like {@link deleteMessage}. */
  nameGroup({ name }: Named, ref?: unknown): Promise<SendOutcome> {
    const wrong = wrongName(name);
    if (wrong !== null) return badCommand(wrong);
    return this.#peer.own.act(GROUP_NAME, Buffer.from(name), ref);
  }

  /** Gives this peer's user another name, for everybody and for later starts. Resolves like {@link deleteMessage}. */
  nameSelf({ name }: Named, ref?: unknown): Promise<SendOutcome> {
    const wrong = wrongName(name);
    if (wrong !== null) return badCommand(wrong);
    // First: if this process ends in between, the next one says the name.
    void this.#peer.facts.keep({ name });
    return this.#peer.own.act(MEMBER_NAME, Buffer.from(name), ref);
  }

  /** Takes a message of this user, and notes what it deletes or adds to. Returns the id of that; null for other messages. */
  note({ body, id }: Pick<Message, 'id' | 'body'>): MessageId | null {
    const deleted = deletedBy(body);
    if (deleted !== null) this.#deleted.add(deleted);
    const said = isAddition(body) ? payloadOf(body) : null;
    if (said === null || !('message' in said)) return deleted;
    const additions = this.#additions.get(said.message) ?? new Map<MessageId, string | null>();
    additions.set(id, said.kind === 'link-preview' ? said.preview.address : null);
    this.#additions.set(said.message, additions);
    return said.message;
  }

  /**
   * Takes any message from the log or the group. A restored data folder learns this way of edits that its user made with
   * the newer one, perhaps only after deleting their message. Then they are deleted now.
   */
  hear(message: Message): void {
    const { author, body } = message;
    if (!this.#peer.isSelf(author)) return;
    const isOwnAddition = isAddition(body) && this.#peer.isSigned(message);
    const target = isOwnAddition ? this.note(message) : deletedBy(body);
    if (target !== null && this.#additions.has(target)) void this.#deleteLeftovers(target);
  }

  /** Asks the log, which erases a message only for a deletion that its author has signed. */
  async #deleteLeftovers(message: MessageId): Promise<void> {
    const { isErased, own } = this.#peer;
    if (!(await isErased(message))) return;
    for (const id of this.#takeAdditions(message)) void own.sayUnasked(DELETION, deletionOf(id));
  }

  /** Type and content of a message. One that refers to nothing is a plain text, which takes less. */
  #saying(text: string, re?: MessageId): Content {
    const said = this.#textAlone(text);
    if (!said.ok) return said;
    if (re === undefined && said.value.mentions === undefined) {
      return ok({ type: TEXT, content: Buffer.from(text) });
    }
    const content = encodeText({ ...said.value, ...(re !== undefined && { re }) });
    return ok({ type: REFERRING_TEXT, content });
  }

  /** The text of a message that has nothing else: it can't be empty. */
  #textAlone(text: string): Result<Omit<Text, 're'>, NodeError> {
    if (text !== '') return this.#textIn(text);
    return refused('there is no text in it');
  }

  /** A text with those whom it mentions, or why it can't be sent. */
  #textIn(text: string, callsNobody = false): Result<Omit<Text, 're'>, NodeError> {
    const length = Buffer.byteLength(text);
    if (length > TEXT_BYTES_MAX) {
      const message = `The text has ${length} bytes; at most ${TEXT_BYTES_MAX} can be sent.`;
      return err({ code: 'TOO_LONG', message, fatal: false });
    }
    const mentions =
      text.includes('@') && !callsNobody ? mentionsIn(text, this.#peer.status().members) : [];
    return ok(mentions.length === 0 ? { text } : { text, mentions });
  }
}

/** A record of a text and what goes with it, if both have room in one. */
function fitting(type: number, content: Uint8Array, beside: string): Content {
  const isTooLong = content.length + RECORD_OVERHEAD_MAX > BODY_BYTES_MAX;
  return isTooLong ? refused(`the text is too long to go with ${beside}`) : ok({ type, content });
}
