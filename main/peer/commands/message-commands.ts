/**
 * The user's message commands. Each validates its input and encodes a record: text, file, list, edit, link preview,
 * reaction, deletion or hiding. An edit, a link preview or a member's deletion is written without a check of the message's author,
 * since every peer ignores one from another person. The JSON and terminal interfaces check, in order to report an error.
 */
import { runtime } from '#platform/runtime';
import { datedText } from '../../../shared/event-records.ts';
import {
  type Attachment,
  isValidReducedPicture,
  isValidThumbnail,
} from '../../../shared/files/attachment.ts';
import { isFileName } from '../../../shared/files/names.ts';
import { hasAtSign, resolveMentions } from '../../../shared/mentions.ts';
import {
  RECORD_BYTES_MAX,
  type Edit,
  type Hiding,
  type MemberDevice,
  type Mention,
  type MessageId,
  type PeerError,
  type Reaction,
  type SendOutcome,
  TEXT_BYTES_MAX,
  type TopicId,
} from '../../../shared/model.ts';
import type { CallSummary } from '../../../shared/calls/call-summary.ts';
import {
  isEmoji,
  isName,
  isOneEmoji,
  PROGRAM_NAME_BYTES_MAX,
  type Text,
} from '../../../shared/record/contents.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { type AddedLinkPreview, isLinkPreview } from '../../../shared/record/link-preview.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { listProblem, type NewList } from '../../../shared/record/list.ts';
import {
  CALL,
  CUT_RING,
  EDIT,
  hasTrait,
  HIDING,
  LINK_PREVIEW,
  REACTION,
  SCHEDULE,
  SERIES,
  TEXT,
} from '../../../shared/record/record-types.ts';
import {
  isAmendment,
  isControlRecord,
  isErased,
  RECORD_OVERHEAD_MAX,
  recordTypeOf,
} from '../../../shared/record/record.ts';
import { type Schedule, scheduleProblem } from '../../../shared/record/schedule.ts';
import type { TapId, Tapped } from '../../../shared/taps.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { badCommand, onlyAdminsCan } from '../command-errors.ts';
import { type EncodedRecord, recordOf } from '../record/encoded-record.ts';
import type { SendCompletion } from '../runtime/outbox.ts';
import type { ServiceParts } from '../services/parts.ts';
import { CLOSED_REJECTION } from './list-commands.ts';
import type { ListIndex } from './list-index.ts';
import type { AdminDeletions } from './admin-deletions.ts';
import type { CascadingDeletion } from './cascading-deletion.ts';
import { type Prepared, submit } from './prepared.ts';
import type { ReducedPictures } from './reduced-pictures.ts';
import type { TopicCommands, TopicRef } from './topic-commands.ts';
import { messageRecordOf, type NewMessage } from './message-record.ts';
import { TOPIC_ID_BYTES } from '../../../shared/record/topic.ts';
import { endOf } from '../../../shared/view/series.ts';
import { wallNow } from '../../util/clock.ts';

export interface MessageCommandsDeps extends Pick<
  ServiceParts,
  'expiries' | 'files' | 'group' | 'history' | 'options' | 'outbox' | 'status'
> {
  readonly adminDeletions: Pick<AdminDeletions, 'prepare'>;
  readonly cascadingDeletion: CascadingDeletion;
  readonly listIndex: ListIndex;
  readonly reducedPictures: Pick<ReducedPictures, 'sendIfNeeded'>;
  readonly topics: TopicCommands;
}

export interface MessagePlacement {
  /** The message that this one replies to. */
  readonly replyTo?: MessageId | undefined;
  readonly topic?: TopicRef | undefined;
  /** See `Text`. */
  readonly thread?: MessageId | undefined;
  readonly isThreadOnly?: boolean | undefined;
  readonly program?: string | undefined;
}

interface NewText extends MessagePlacement {
  readonly text: string;
  /** The text's mentions, in place of those that its `@name`s would give. Each name must occur there. */
  readonly mentions?: readonly Mention[];
}

/** For a message that is sent again. Without `expiresAt` it follows the group's timer. */
type OwnExpiry = Pick<EncodedRecord, 'expiresAt'>;

interface NewListMessage extends NewList, OwnExpiry, Pick<NewText, 'text' | 'topic'> {
  readonly schedule?: Schedule | undefined;
}

interface FileCaption extends NewText, OwnExpiry, Tapped {
  readonly withoutMentions?: boolean;
  /** A screen-sized copy of a picture. It follows the message if some member may need it. */
  readonly reducedPicture?: Uint8Array | undefined;
}

type NewEdit = Omit<Edit, 'mentions'> & Tapped;
type NewDeletion = { readonly message: MessageId } & Tapped;

const LONG_TITLE_REJECTION = badCommand(
  'text-too-long',
  'the text is too long to go with a time and a place',
);
const NOT_ERASABLE = badCommand(
  'not-erasable',
  'that record can’t be erased: every member needs it, or an earlier Lockstep has stored it for good',
);
const DELETED_REJECTION = badCommand('message-deleted', 'that message is deleted');

const ANY_TOPIC = '00'.repeat(TOPIC_ID_BYTES);

type EncodeResult = Result<EncodedRecord, PeerError>;

/** Commands resolve when their record is durable or rejected. */
export class MessageCommands {
  readonly #deps: MessageCommandsDeps;

  constructor(deps: MessageCommandsDeps) {
    this.#deps = deps;
  }

  /** `@name` mentions are resolved against the current names. */
  sendText({ tap, ...text }: NewText & Tapped): Promise<SendOutcome> {
    return this.#deps.outbox.once(
      tap,
      () => new Promise((settle) => this.#enqueue(this.#encodeText(text), { settle, tap })),
    );
  }

  /**
   * Where an answer to a message belongs: into that message's thread, or else into a new one that begins with it. `topic` is the one in which
   * the thread stands now. A message that this peer lacks, or that is a reply without a root, leaves the thread to the view (main/view/threads-index.ts).
   */
  async threadOf(
    parent: MessageId,
  ): Promise<{ readonly thread?: MessageId; readonly topic?: TopicId }> {
    const { history, topics } = this.#deps;
    const found = await history.find(parent);
    const payload = found && payloadOf(found.body);
    if (payload?.kind !== 'text') return {};
    const { replyTo, thread, writtenIn } = payload;
    const root = thread ?? (replyTo === undefined ? parent : undefined);
    const place = await topics.placeOfFinal(root ?? parent);
    const first = root === undefined || root === parent ? found : await history.find(root);
    const isDeleted = first !== null && isErased(first.body);
    const topic = place?.topic ?? (place === null || isDeleted ? writtenIn : undefined);
    return { ...(root && { thread: root }), ...(topic && { topic }) };
  }

  /** Like {@link sendText}, for a stream of texts, where a promise for each would cost throughput. */
  enqueueText(text: NewText, settle: (outcome: SendOutcome) => void): void {
    this.#enqueue(this.#encodeText(text), { settle });
  }

  /** Sends a list; the text is its question. With a schedule it is an event, the text is its title, and its lifetime counts from its end. */
  sendList(given: NewListMessage & Tapped): Promise<SendOutcome> {
    const { expiries } = this.#deps;
    const { schedule, tap, text, topic, ...rest } = given;
    const {
      expiresAt = schedule && expiries.expiryFrom(Math.max(wallNow(), endOf(schedule))),
      ...list
    } = rest;
    const followUps: SendCompletion['followUps'] = (message) => {
      if (schedule === undefined) return [];
      const change = { message, schedule, isCancelled: false, notice: null };
      return [{ ...recordOf(schedule.rule ? SERIES : SCHEDULE, change), expiresAt }];
    };
    const record = this.#encodeList({ text, topic }, list, schedule);
    const encoded = record.ok ? ok({ ...record.value, expiresAt }) : record;
    return new Promise((settle) => this.#enqueue(encoded, { followUps, settle, tap }));
  }

  #encodeList(question: NewText, list: NewList, schedule: Schedule | undefined): EncodeResult {
    const checked = this.#nonEmptyText(question.text);
    const problem = listProblem(list) ?? (schedule ? scheduleProblem(schedule) : null);
    if (!checked.ok) return checked;
    if (problem !== null) return badCommand('invalid-argument', problem);
    const dated = datedText(checked.value, schedule);
    if (dated === null) return LONG_TITLE_REJECTION;
    return this.#place({ ...dated, list }, question, 'these options');
  }

  /** Encodes a checked message with its placement. A topic that doesn't exist is opened, so this is the last step before the outbox. */
  #place(content: NewMessage, placement: MessagePlacement, sentWith: string): EncodeResult {
    const { isThreadOnly, program, replyTo, thread, topic } = placement;
    if (
      program !== undefined &&
      !(isName(program) && runtime.utf8Length(program) <= PROGRAM_NAME_BYTES_MAX)
    )
      return badCommand('invalid-argument', 'a program can’t have this name');
    const message = { ...content, isThreadOnly, program, replyTo, thread };
    // Any id is as long as the topic's.
    const record = withinSizeLimit(
      messageRecordOf({ ...message, writtenIn: topic && ANY_TOPIC }),
      sentWith,
    );
    if (!record.ok || topic === undefined) return record;
    const writtenIn = this.#deps.topics.topicForMessage(topic);
    return writtenIn.ok
      ? ok(messageRecordOf({ ...message, writtenIn: writtenIn.value }))
      : writtenIn;
  }

  #enqueue(encoded: EncodeResult, completion: SendCompletion): void {
    if (encoded.ok) this.#deps.outbox.enqueue(encoded.value, completion);
    else completion.settle(encoded);
  }

  /** Sends an imported file with an optional caption. `withoutMentions` suppresses mentions, for a forwarded file. */
  sendFile(file: Attachment, caption: FileCaption): Promise<SendOutcome> {
    return this.#deps.outbox.once(caption.tap, () => this.#sendFile(file, caption));
  }

  async #sendFile(file: Attachment, caption: FileCaption): Promise<SendOutcome> {
    const { files, outbox } = this.#deps;
    const reject = (rejection: SendOutcome): Promise<SendOutcome> =>
      files.dropUnsent(file.digest).then(() => rejection);
    const encoded = this.#encodeFile(file, caption);
    if (!encoded.ok) return reject(encoded);
    const sent = await outbox.sendEncoded(
      { ...encoded.value, expiresAt: caption.expiresAt },
      caption.tap,
    );
    if (sent.ok && caption.reducedPicture !== undefined)
      await this.#deps.reducedPictures.sendIfNeeded({
        message: sent.value,
        picture: caption.reducedPicture,
      });
    return sent;
  }

  #encodeFile(file: Attachment, caption: FileCaption): EncodeResult {
    const { withoutMentions = false, reducedPicture, text } = caption;
    const checked = this.#checkedText(text, withoutMentions);
    if (!checked.ok) return checked;
    if (!isFileName(file.name))
      return badCommand('invalid-argument', 'a file can’t have this name');
    if (!isValidThumbnail(file.thumbnail))
      return badCommand('invalid-argument', 'a thumbnail is a small WebP picture');
    if (
      reducedPicture !== undefined &&
      !(file.media === 'picture' && isValidReducedPicture(reducedPicture))
    )
      return badCommand('invalid-argument', 'a reduced picture is a small WebP copy of a picture');
    return this.#place({ ...checked.value, file }, caption, 'a file');
  }

  /** The message that a tap has written; null if there is none. */
  async messageOf(tap: TapId): Promise<MessageId | null> {
    const sent = await this.#deps.outbox.outcomeOf(tap);
    return sent?.ok === true ? sent.value : null;
  }

  /** Sends a text from another group, without mentions. */
  forwardText({
    expiresAt,
    tap,
    text,
  }: { readonly text: string } & OwnExpiry & Tapped): Promise<SendOutcome> {
    const checked = this.#nonEmptyText(text);
    if (!checked.ok) return Promise.resolve(checked);
    return this.#deps.outbox.sendEncoded({ ...recordOf(TEXT, { text }), expiresAt }, tap);
  }

  /** Edits one of the user's messages. */
  editMessage(edit: NewEdit): Promise<SendOutcome> {
    return this.prepareEdit(edit).then(submit);
  }

  async prepareEdit({ message, tap, text }: NewEdit): Promise<Prepared> {
    const { cascadingDeletion, listIndex, topics } = this.#deps;
    const checked = this.#nonEmptyText(text);
    if (!checked.ok) return checked;
    const barred = await topics.errorInTopicOf(message, 'rewording');
    if (barred !== null) return barred;
    const listState = await listIndex.listStateOf(message);
    if (await cascadingDeletion.isDeleted(message)) return DELETED_REJECTION;
    if (listState?.list.isClosed === true) return CLOSED_REJECTION;
    const dated = datedText(checked.value, listState?.list.event);
    if (dated === null) return LONG_TITLE_REJECTION;
    const record = recordOf(EDIT, { message, ...dated });
    const followUps = () => cascadingDeletion.takeOutdatedLinkPreviews(message, text);
    return ok(() => this.#sendAddition(message, record, { followUps, tap }));
  }

  /** Attaches a link preview to one of the user's messages. */
  addLinkPreview(added: AddedLinkPreview & Tapped): Promise<SendOutcome> {
    return this.prepareLinkPreview(added).then(submit);
  }

  async prepareLinkPreview({ tap, ...added }: AddedLinkPreview & Tapped): Promise<Prepared> {
    if (!isLinkPreview(added.preview))
      return badCommand('invalid-argument', 'no record can have this preview');
    const barred = await this.#deps.topics.errorInTopicOf(added.message, 'rewording');
    if (barred !== null) return barred;
    if (await this.#deps.cascadingDeletion.isDeleted(added.message)) return DELETED_REJECTION;
    return ok(() => this.#sendAddition(added.message, recordOf(LINK_PREVIEW, added), { tap }));
  }

  /** The user may have deleted the message since the addition was prepared. */
  async #sendAddition(
    message: MessageId,
    record: EncodedRecord,
    completion: Omit<SendCompletion, 'settle'>,
  ): Promise<SendOutcome> {
    if (this.#deps.cascadingDeletion.hasDeleted(message)) return DELETED_REJECTION;
    return new Promise((settle) => this.#deps.outbox.enqueue(record, { ...completion, settle }));
  }

  /** Adds or removes a reaction. */
  async react({ tap, ...reaction }: Reaction & Tapped): Promise<SendOutcome> {
    // Allow several emoji when removing a reaction, because an old log may hold such a reaction.
    const isAllowed = reaction.isOn ? isOneEmoji : isEmoji;
    if (!isAllowed(reaction.emoji))
      return badCommand('invalid-argument', 'a reaction is one emoji');
    return this.#deps.outbox.send(REACTION, reaction, tap);
  }

  isOwn({ author }: Pick<Message, 'author'>): boolean {
    return this.#deps.group.isSelfPerson(author);
  }

  get mayDeleteAny(): boolean {
    return this.#deps.group.isAdmin;
  }

  /**
   * Deletes a message with its edits, link previews and added options. Members erase the user's own on storing the deletion, and another
   * person's, which only an admin may delete, once the deletion is final.
   */
  deleteMessage(deletion: NewDeletion): Promise<SendOutcome> {
    return this.prepareDeletion(deletion).then(submit);
  }

  async prepareDeletion({ message: id, tap }: NewDeletion): Promise<Prepared> {
    const { adminDeletions, cascadingDeletion, group, history } = this.#deps;
    const message = await history.find(id);
    const isOwn = message !== null && this.isOwn(message);
    if (isOwn && isControlRecord(message.body)) return NOT_ERASABLE;
    if (message === null || isOwn || !group.roster.wasEverAdmin(group.self))
      return cascadingDeletion.prepare(id, tap);
    if (!group.isAdmin) return onlyAdminsCan('delete what somebody else has said');
    const isPart =
      isAmendment(message.body) && !hasTrait(recordTypeOf(message.body), 'deleted-by-admins');
    if (isControlRecord(message.body) || isPart)
      return badCommand('wrong-kind', 'an admin can delete only a whole message');
    return adminDeletions.prepare(message, tap);
  }

  /** Writes the line that the conversation keeps of a call. */
  summariseCall({ call, outcome, reason, seconds }: CallSummary): Promise<SendOutcome> {
    const { outbox } = this.#deps;
    return reason === undefined
      ? outbox.send(CALL, { call, outcome, seconds })
      : outbox.send(CUT_RING, { call, reason });
  }

  /** Hides a message for all members, or shows it again; for admins. Its bytes stay on disk until it is deleted. */
  async hideMessage({ isHidden, message, tap }: Hiding & Tapped): Promise<SendOutcome> {
    const { group, outbox } = this.#deps;
    if (!group.isAdmin) return onlyAdminsCan('hide what somebody has said');
    return outbox.send(HIDING, { isHidden, message }, tap);
  }

  #encodeText(text: NewText): EncodeResult {
    const { mentions } = text;
    const checked = this.#nonEmptyText(text.text, mentions !== undefined);
    if (!checked.ok) return checked;
    const content = mentions?.length ? { ...checked.value, mentions } : checked.value;
    return this.#place(content, text, 'its mentions');
  }

  /** Unlike a caption, a text must not be empty. */
  #nonEmptyText(
    text: string,
    withoutMentions = false,
  ): Result<Pick<Text, 'mentions' | 'text'>, PeerError> {
    if (text !== '') return this.#checkedText(text, withoutMentions);
    return badCommand('invalid-argument', 'there is no text in it');
  }

  /** Resolves the mentions, and checks the length. */
  #checkedText(
    text: string,
    withoutMentions = false,
  ): Result<Pick<Text, 'mentions' | 'text'>, PeerError> {
    const isPlain = withoutMentions || !hasAtSign(text) || text.length > TEXT_BYTES_MAX;
    const resolved = isPlain ? null : resolveMentions(text, this.#labelledMembers());
    const checked = resolved?.mentions.length ? resolved : { text };
    const length = runtime.utf8Length(checked.text);
    if (length <= TEXT_BYTES_MAX) return ok(checked);
    const message = `The text has ${length} bytes; at most ${TEXT_BYTES_MAX} can be sent.`;
    return err({ code: 'TOO_LONG', message, fatal: false });
  }

  #labelledMembers(): readonly MemberDevice[] {
    const { options, status } = this.#deps;
    const current = status.current();
    return (options.labelled?.(current) ?? current).members;
  }
}

/** Rejects a record that exceeds the size limit. `sentWith` names what accompanies the text, for the error message. */
function withinSizeLimit(record: EncodedRecord, sentWith: string): EncodeResult {
  if (record.content.length + RECORD_OVERHEAD_MAX <= RECORD_BYTES_MAX) return ok(record);
  const message = `the text is too long to go with ${sentWith}`;
  return badCommand('text-too-long', message);
}
