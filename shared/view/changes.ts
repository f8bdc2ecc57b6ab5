/**
 * Applies edits, reactions, link previews, list steps, moves, hidings and deletions to messages. Pending and final
 * changes both go through here, so they look the same. Pure.
 */
import type { MessageId, PersonKey, TopicId } from '../model.ts';
import { containsUrl } from '../record/link-preview.ts';
import type { DecodedMessage, Payload, PayloadOfKind } from '../record/payload.ts';
import { withoutDateLine } from '../record/schedule.ts';
import { type Barred, isRewording } from '../topic-rights.ts';
import { listWithSchedules } from './events.ts';
import { isMessageRow, type MessageRowContent, type ProgramMark, type Row } from './row.ts';
import { listAfter, type ListEvent, type MemberLeftEvent } from './seats.ts';

/**
 * An attempted change of a message. An author's deletion, an edit, a link preview and a reduced picture take effect only if
 * they are by its author. Admin-only changes have been authorised before they get here.
 */
export type MessageChange = { readonly author: PersonKey } & Barred & ChangePayload;

const AUTHOR_CHANGE_KINDS = ['deletion', 'edit', 'link-preview', 'reduced-picture'] as const;
const LIST_CHANGE_KINDS = ['pick', 'option', 'closing', 'schedule'] as const;
const CHANGE_KINDS = [
  ...AUTHOR_CHANGE_KINDS,
  ...LIST_CHANGE_KINDS,
  'hiding',
  'move',
  'reaction',
] as const;

type AuthorChangeKind = (typeof AUTHOR_CHANGE_KINDS)[number];
type ChangePayload = PayloadOfKind<(typeof CHANGE_KINDS)[number]>;

/** Whether a record changes an earlier message, instead of having a row of its own. */
export function isChangePayload(payload: Payload): payload is ChangePayload {
  return (CHANGE_KINDS as readonly string[]).includes(payload.kind);
}

/** The changes among these messages, in order, by the message that they change. */
export function changesIn(
  messages: readonly (Pick<DecodedMessage, 'author' | 'payload'> & Barred)[],
): ReadonlyMap<MessageId, readonly MessageChange[]> {
  const changes = new Map<MessageId, MessageChange[]>();
  for (const { author, barredTopics, payload } of messages) {
    if (!isChangePayload(payload)) continue;
    const ofMessage = changes.get(payload.message) ?? [];
    ofMessage.push({ ...payload, author, ...(barredTopics && { barredTopics }) });
    changes.set(payload.message, ofMessage);
  }
  return changes;
}

type ChangeOfKind<Kind> = Extract<MessageChange, { kind: Kind }>;

export type Deletion = ChangeOfKind<'deletion'>;

export function isListEvent(change: MessageChange | MemberLeftEvent): change is ListEvent {
  const { kind } = change;
  return kind === 'member-left' || (LIST_CHANGE_KINDS as readonly string[]).includes(kind);
}

/**
 * The topic that a change puts a message into: null for none, undefined if it leaves the message where it is. Only the author or an admin moves
 * it. A rewording that its topic does not allow takes it out.
 */
export function topicSetBy(
  change: MessageChange | MemberLeftEvent,
  { author, topic }: { readonly author: PersonKey; readonly topic?: TopicId | null },
): TopicId | null | undefined {
  if (change.kind === 'member-left') return undefined;
  const isBarredFrom = (id?: TopicId | null): boolean =>
    change.barredTopics?.includes(id ?? '') === true;
  if (change.kind === 'move') {
    const isAllowed = (change.asAdmin || change.author === author) && !isBarredFrom(change.topic);
    return isAllowed ? change.topic : undefined;
  }
  const isTakenOut = isRewording(change.kind) && change.author === author && isBarredFrom(topic);
  return isTakenOut ? null : undefined;
}

/** Distinct emoji per message; further ones are ignored. */
const EMOJI_PER_MESSAGE_MAX = 40;

/** The content of a message by this author after applying the changes in order. */
export function contentAfterChanges(
  content: MessageRowContent,
  author: PersonKey,
  changes: readonly (MessageChange | MemberLeftEvent)[],
): MessageRowContent {
  if (changes.length === 0) return content;
  const before = content.kind === 'text' ? (content.reactions ?? []) : [];
  // Mutated in place: there may be very many reactions.
  const reactions: Reactions = new Map(before.map(({ by, emoji }) => [emoji, new Set(by)]));
  let current = content;
  for (const change of changes) {
    if (isListEvent(change) || change.kind === 'move' || change.kind === 'hiding') continue;
    if (change.kind === 'reaction') applyReaction(reactions, change);
    else current = applyAuthorChange(current, author, change);
  }
  if (current.kind !== 'text') return current;
  const hiddenBy = hiderAfter(changes);
  if (hiddenBy !== null) return { kind: 'hidden', by: hiddenBy, ...programMarkOf(current) };
  if (current.list) {
    const steps = changes.filter(isListEvent);
    const list = listWithSchedules(listAfter(current.list, author, steps), author, steps);
    current = { ...current, list, text: list.event ? withoutDateLine(current.text) : current.text };
  }
  const { linkPreview, reactions: _, ...text } = current;
  const isUrlInText = linkPreview !== undefined && containsUrl(text.text, linkPreview.address);
  const others = isUrlInText ? { ...text, linkPreview } : text;
  if (reactions.size === 0) return others;
  return { ...others, reactions: Array.from(reactions, ([emoji, by]) => ({ emoji, by: [...by] })) };
}

/** The admin whose hiding is in effect after the changes: the first since the last unhiding. Null if there is none. */
export function hiderAfter(
  changes: readonly (MessageChange | MemberLeftEvent)[],
): PersonKey | null {
  let hider: PersonKey | null = null;
  for (const change of changes)
    if (change.kind === 'hiding') hider = change.isHidden ? (hider ?? change.author) : null;
  return hider;
}

/** A final row after changes. */
export function rowAfter(row: Row, changes: readonly (MessageChange | MemberLeftEvent)[]): Row {
  if (changes.length === 0 || !isMessageRow(row) || row.kind === 'erased') return row;
  const {
    arrivedAt,
    expiresAt,
    movedAt,
    repliers,
    replyCount,
    staysInThread,
    threadRoot,
    topic: _,
    ...fields
  } = row;
  const { author, id, protocolEventsBefore, rowIndex, seq, writtenAt, ...content } = fields;
  const base = { rowIndex, seq, id, author, writtenAt, protocolEventsBefore };
  return {
    ...base,
    ...topicAfter(row, changes),
    ...(arrivedAt !== undefined && { arrivedAt }),
    ...(expiresAt !== undefined && { expiresAt }),
    ...(movedAt !== undefined && { movedAt }),
    ...(repliers && { repliers }),
    ...(replyCount !== undefined && { replyCount }),
    ...(threadRoot !== undefined && { threadRoot }),
    ...(staysInThread && { staysInThread }),
    ...contentAfterChanges(content, author, changes),
  };
}

/** The topic of a message after changes, as a field of its row. */
export function topicAfter(
  { author, topic }: Pick<Row, 'author' | 'topic'>,
  changes: readonly (MessageChange | MemberLeftEvent)[],
): { readonly topic?: TopicId } {
  let current = topic ?? null;
  for (const change of changes) {
    const set = topicSetBy(change, { author, topic: current });
    if (set !== undefined) current = set;
  }
  return current === null ? {} : { topic: current };
}

function applyAuthorChange(
  content: MessageRowContent,
  author: PersonKey,
  change: ChangeOfKind<AuthorChangeKind>,
): MessageRowContent {
  if (change.kind === 'deletion' && change.asAdmin === true)
    return content.kind === 'erased'
      ? content
      : { kind: 'erased', by: change.author, ...programMarkOf(content) };
  if (change.author !== author) return content;
  if (change.kind === 'deletion') return { kind: 'erased', ...programMarkOf(content) };
  if (content.kind !== 'text') return content;
  if (change.kind === 'link-preview') return { ...content, linkPreview: change.preview };
  if (change.kind === 'reduced-picture')
    return content.file?.media === 'picture'
      ? { ...content, reducedPicture: change.picture }
      : content;
  const { mentions: _, ...others } = content;
  const { mentions, text } = change;
  return { ...others, text, isEdited: true, ...(mentions !== undefined && { mentions }) };
}

function programMarkOf(content: MessageRowContent): ProgramMark {
  const isByProgram =
    content.kind === 'text' ? content.program !== undefined : 'isByProgram' in content;
  return isByProgram ? { isByProgram } : {};
}

/** The people who reacted with each emoji, in order. */
type Reactions = Map<string, Set<PersonKey>>;

/** Each person counts once for each emoji. */
function applyReaction(
  reactions: Reactions,
  { author, emoji, isOn }: ChangeOfKind<'reaction'>,
): void {
  const by = reactions.get(emoji);
  if (isOn) {
    if (by !== undefined) by.add(author);
    else if (reactions.size < EMOJI_PER_MESSAGE_MAX) reactions.set(emoji, new Set([author]));
  } else if (by?.delete(author) === true && by.size === 0) reactions.delete(emoji);
}
