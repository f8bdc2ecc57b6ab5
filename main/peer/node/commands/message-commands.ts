/** Makes messages of what the user of a peer says: texts, lists, edits, previews of links, reactions, deletions, hidings and names. */
import { runtime } from '#platform/runtime';
import { FEATURE, membersWithout } from '../../../../shared/features.ts';
import { isFileName } from '../../../../shared/files/names.ts';
import {
  BODY_BYTES_MAX,
  type Hiding,
  type MessageId,
  type NodeError,
  type Reaction,
  type SendOutcome,
  TEXT_BYTES_MAX,
} from '../../../../shared/model.ts';
import { mentionsIn } from '../../../../shared/names.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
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
import { type AddedPreview, isLinkPreview } from '../../../../shared/record/link-preview.ts';
import { type NewList, wrongList } from '../../../../shared/record/list.ts';
import {
  EDIT,
  FILE,
  GROUP_NAME,
  HIDING,
  LINK_PREVIEW,
  LIST,
  MEMBER_NAME,
  REACTION,
  RECORD_OVERHEAD_MAX,
  REFERRING_TEXT,
  TEXT,
} from '../../../../shared/record/record.ts';
import { err, ok, type Result } from '../../../../shared/result.ts';
import type { FileSharing } from '../../files/file-sharing.ts';
import type { RecordRequest } from '../../record/record-writer.ts';
import type { MetadataStore } from '../folder-metadata.ts';
import type { History } from '../history.ts';
import type { GroupState } from '../membership/group-state.ts';
import { wrongName } from '../peer-options.ts';
import type { Lifecycle } from '../runtime/lifecycle.ts';
import type { StatusReporter } from '../runtime/status-reporter.ts';
import { IS_CLOSED, type ListCommands } from './list-commands.ts';
import { badCommand, type Outbox, refused } from './outbox.ts';
import type { OwnAdditions } from './own-additions.ts';
import type { TopicCommands, TopicRef } from './topic-commands.ts';

export interface MessageCommandsDeps {
  readonly additions: OwnAdditions;
  readonly files: Pick<FileSharing, 'dropUnsent'>;
  readonly group: GroupState;
  readonly history: History;
  readonly lifecycle: Pick<Lifecycle, 'emit'>;
  readonly lists: ListCommands;
  readonly metadata: MetadataStore;
  readonly outbox: Outbox;
  readonly status: StatusReporter;
  readonly topics: TopicCommands;
}

/** Where a new message stands. */
export interface MessageContext {
  /** The message that it answers. */
  readonly re?: MessageId | undefined;
  readonly topic?: TopicRef | undefined;
}

/** What is record with a file. */
interface FileCaption extends MessageContext {
  readonly text: string;
  readonly callsNobody?: boolean;
}

type Content = Result<Pick<RecordRequest, 'type' | 'content'>, NodeError>;

interface Named {
  readonly name: string;
}

export class MessageCommands {
  readonly #deps: MessageCommandsDeps;

  constructor(deps: MessageCommandsDeps) {
    this.#deps = deps;
  }

  /**
   * Sends a message: answered by `accepted` with `ref`, or by an `error` with `ref`. Names behind an `@` mention those who bear them now.
   */
  send(text: string, ref: unknown, { re, topic }: MessageContext = {}): void {
    const record = this.#inTopic(this.#encodeText(text, re), topic);
    if (record.ok) this.#deps.outbox.say(record.value, { ref, settle: null });
    else this.#deps.lifecycle.emit({ kind: 'error', error: record.error, ref });
  }

  /** The same; resolves once the disk has the message, or with the reason why it was refused. */
  sendMessage(text: string, { re, topic }: MessageContext = {}): Promise<SendOutcome> {
    return this.#send(this.#inTopic(this.#encodeText(text, re), topic));
  }

  /** Sends a list; the text is its question. Resolves like {@link sendMessage}. */
  sendList(
    { text, topic, ...list }: NewList & Pick<MessageContext, 'topic'> & { readonly text: string },
    ref?: unknown,
  ): Promise<SendOutcome> {
    return this.#send(this.#inTopic(this.#withList(text, list), topic), ref);
  }

  #withList(text: string, list: NewList): Content {
    const [record, wrong] = [this.#textAlone(text), wrongList(list)];
    if (!record.ok) return record;
    if (wrong !== null) return refused(wrong);
    return fitting(LIST, encodeList(record.value, list), 'these options');
  }

  /** Says the record that puts a message into its topic, unless the message is refused. */
  #inTopic(record: Content, topic: MessageContext['topic']): Content {
    const filed = record.ok ? this.#deps.topics.file(topic) : record;
    return filed.ok ? record : filed;
  }

  #send(record: Content, ref?: unknown): Promise<SendOutcome> {
    return record.ok
      ? this.#deps.outbox.act(record.value.type, record.value.content, ref)
      : Promise.resolve(record);
  }

  /**
   * Sends a file that this peer has taken in, perhaps with a text. The names in one that comes from another group call nobody
   * here. Resolves like {@link sendMessage}.
   */
  async sendFile(file: Attachment, caption: FileCaption, ref?: unknown): Promise<SendOutcome> {
    const record = this.#inTopic(this.#withFile(file, caption), caption.topic);
    if (!record.ok) await this.#deps.files.dropUnsent(file.digest);
    return this.#send(record, ref);
  }

  #withFile(file: Attachment, { callsNobody = false, re, text }: FileCaption): Content {
    const record = this.#textIn(text, callsNobody);
    if (!record.ok) return record;
    if (!isFileName(file.name)) return refused('a file can’t have this name');
    if (!isPreview(file.preview)) return refused('a preview is a small WebP picture');
    const content = encodeFile({ ...record.value, file, ...(re !== undefined && { re }) });
    return fitting(FILE, content, 'a file');
  }

  /** Sends a text from another group: names behind an `@` call nobody here. Resolves like {@link sendMessage}. */
  forwardText({ text }: { readonly text: string }): Promise<SendOutcome> {
    const record = this.#textAlone(text);
    return record.ok ? this.#deps.outbox.act(TEXT, encodeUtf8(text)) : Promise.resolve(record);
  }

  /**
   * Gives one of this user's messages another text, for everybody. Resolves like {@link deleteMessage}. A deleted one gets
   * none: nothing would ever take that text off the disks.
   */
  async editMessage(
    { message, text }: { readonly message: MessageId; readonly text: string },
    ref?: unknown,
  ): Promise<SendOutcome> {
    const record = this.#textAlone(text);
    if (!record.ok) return record;
    const [isErased, outline] = await Promise.all([
      this.#deps.history.isErased(message),
      this.#deps.lists.outlineOf(message),
    ]);
    if (isErased || this.#deps.additions.hasDeleted(message))
      return badCommand('that message is deleted');
    if (outline?.list.isClosed === true) return badCommand(IS_CLOSED);
    // A preview that was asked for a moment ago has an id only when it is written.
    this.#deps.outbox.flush();
    const edited = this.#deps.outbox.act(EDIT, encodeEdit({ message, ...record.value }), ref);
    this.#deps.additions.deleteOutdatedPreviews(message, text);
    return edited;
  }

  /**
   * Shows what a link in one of this user's messages leads to. Resolves like {@link deleteMessage}. While nothing becomes
   * final, members with older apps would get a strange line: then the message goes without its preview.
   */
  async addLinkPreview(added: AddedPreview, ref?: unknown): Promise<SendOutcome> {
    if (!isLinkPreview(added.preview)) return badCommand('no record can have this preview');
    const { established, members } = this.#deps.status.current();
    if (!established && membersWithout(FEATURE.linkPreviews, members).length > 0) {
      return badCommand('not everybody can read previews until messages are final again');
    }
    const { message } = added;
    const isErased = await this.#deps.history.isErased(message);
    if (isErased || this.#deps.additions.hasDeleted(message))
      return badCommand('that message is deleted');
    return this.#deps.outbox.act(LINK_PREVIEW, encodeLinkPreview(added), ref);
  }

  /** Puts an emoji below a message, or takes it back. Resolves like {@link deleteMessage}. */
  react(reaction: Reaction, ref?: unknown): Promise<SendOutcome> {
    // What an app of the first release has put there can be taken back.
    const isAllowed = reaction.isOn ? isOneEmoji : isEmoji;
    if (!isAllowed(reaction.emoji)) return badCommand('a reaction is one emoji');
    return this.#deps.outbox.act(REACTION, encodeReaction(reaction), ref);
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
    return this.#deps.additions.deleteWithAdditions(id, ref);
  }

  /**
   * Hides a message for everybody, or shows it again; only admins can. Its bytes stay on all disks until its author deletes
   * it. Resolves like {@link deleteMessage}.
   */
  hideMessage({ isHidden, message }: Hiding, ref?: unknown): Promise<SendOutcome> {
    const { group, outbox } = this.#deps;
    if (!group.isAdmin) return badCommand('only admins can hide what somebody has record');
    return outbox.act(HIDING, encodeHiding({ isHidden, message }), ref);
  }

  /** Gives the group a name, for everybody. Resolves like {@link deleteMessage}. */
  nameGroup({ name }: Named, ref?: unknown): Promise<SendOutcome> {
    const wrong = wrongName(name);
    if (wrong !== null) return badCommand(wrong);
    return this.#deps.outbox.act(GROUP_NAME, encodeUtf8(name), ref);
  }

  /** Gives this peer's user another name, for everybody and for later starts. Resolves like {@link deleteMessage}. */
  nameSelf({ name }: Named, ref?: unknown): Promise<SendOutcome> {
    const wrong = wrongName(name);
    if (wrong !== null) return badCommand(wrong);
    // First: if this process ends in between, the next one says the name.
    void this.#deps.metadata.keep({ name });
    return this.#deps.outbox.act(MEMBER_NAME, encodeUtf8(name), ref);
  }

  /** Type and content of a message. One that refers to nothing is a plain text, which takes less. */
  #encodeText(text: string, re?: MessageId): Content {
    const record = this.#textAlone(text);
    if (!record.ok) return record;
    if (re === undefined && record.value.mentions === undefined) {
      return ok({ type: TEXT, content: encodeUtf8(text) });
    }
    const content = encodeText({ ...record.value, ...(re !== undefined && { re }) });
    return ok({ type: REFERRING_TEXT, content });
  }

  /** The text of a message that has nothing else: it can't be empty. */
  #textAlone(text: string): Result<Omit<Text, 're'>, NodeError> {
    if (text !== '') return this.#textIn(text);
    return refused('there is no text in it');
  }

  /** A text with those whom it mentions, or why it can't be sent. */
  #textIn(text: string, callsNobody = false): Result<Omit<Text, 're'>, NodeError> {
    const length = runtime.utf8Length(text);
    if (length > TEXT_BYTES_MAX) {
      const message = `The text has ${length} bytes; at most ${TEXT_BYTES_MAX} can be sent.`;
      return err({ code: 'TOO_LONG', message, fatal: false });
    }
    const mentions =
      text.includes('@') && !callsNobody
        ? mentionsIn(text, this.#deps.status.current().members)
        : [];
    return ok(mentions.length === 0 ? { text } : { text, mentions });
  }
}

/** A record of a text and what goes with it, if both have room in one. */
function fitting(type: number, content: Uint8Array, beside: string): Content {
  const isTooLong = content.length + RECORD_OVERHEAD_MAX > BODY_BYTES_MAX;
  return isTooLong ? refused(`the text is too long to go with ${beside}`) : ok({ type, content });
}
