/**
 * Derives a group's notifications from its unread messages. An important message has a notification of its own, so that chatter
 * never replaces it; all others share one. The notifier applies the rule to what is unread, and a push to the messages that it carries.
 */
import { type AnnouncementScope, isAnnouncement } from './announcements.ts';
import { t } from './i18n/texts.ts';
import { plainOwnText } from './markup/plain-text.ts';
import { beginningOf } from './markup/spoilers.ts';
import { isMentioned } from './mentions.ts';
import type { Mention, MessageId, PersonKey, TopicId } from './model.ts';
import { type Levels, notifies } from './mute.ts';
import { withDateLineBelowTitle } from './record/schedule.ts';
import { bidiIsolate, sanitizeLine } from './util/sanitize-line.ts';
import { hasOwnWord, type OwnWord } from './view/own-words.ts';

/** The most important messages of one group that have a notification of their own. Older ones are counted with the chatter. */
export const IMPORTANT_MAX = 5;
/** Longest part of a message that is shown, UTF-16 units. */
const PREVIEW_LENGTH = 200;

interface Reader {
  readonly selfPerson: PersonKey;
  readonly words?: readonly OwnWord[] | undefined;
  readonly announcements?: AnnouncementScope | undefined;
}

/** Whether a message mentions the user, or has one of their words. That counts in any thread. */
export function callsOn(
  message: Parameters<typeof isMentioned>[0] & { readonly text: string },
  { selfPerson, words }: Reader,
): boolean {
  return isMentioned(message, selfPerson) || hasOwnWord(message.text, words);
}

/**
 * Whether a message {@link callsOn} the user, replies to one of their messages, or is an announcement. An answer that stays in its thread is
 * important to those who {@link followersAddedBy | follow} the thread instead, and is no news to anybody else.
 */
export function isImportant(
  message: Parameters<typeof callsOn>[0] & Parameters<typeof isAnnouncement>[0],
  reader: Reader,
  parentAuthor: PersonKey | undefined,
): boolean {
  const { announcements, selfPerson } = reader;
  return (
    callsOn(message, reader) ||
    isAnnouncement(message, announcements) ||
    (parentAuthor === selfPerson && message.mayBeForged !== true)
  );
}

/** The persons who follow a thread because of this root or answer: its author, and those whom it mentions by name. */
export function followersAddedBy(message: {
  readonly author: PersonKey;
  readonly mentions?: readonly Mention[] | undefined;
}): readonly PersonKey[] {
  return [message.author, ...(message.mentions ?? []).flatMap(({ who }) => who ?? [])];
}

/** An unread message as it reads now. */
export interface NotifiableMessage {
  readonly id: MessageId;
  /** The author's name. */
  readonly author: string;
  readonly text: string;
  /** See {@link isImportant}. */
  readonly isMention: boolean;
  readonly topic?: TopicId | undefined;
  readonly expiresAt?: number;
}

export interface UnreadMessages<Message = NotifiableMessage> {
  /** The important ones and the newest others, oldest first. */
  readonly messages: readonly Message[];
  /** The number of further ones. */
  readonly unlisted: number;
}

export interface MessageNotification {
  /** See {@link tagOf}. */
  readonly tag: string;
  readonly body: string;
  /** The listed messages that it stands for, oldest first. */
  readonly messages: readonly MessageId[];
  /** Their number, with the unlisted ones. */
  readonly count: number;
}

/** A notification replaces the one with the same tag. Without a subject, this is the tag of the group's chatter. */
export function tagOf(group: string, subject?: string): string {
  return subject === undefined ? group : `${group} ${subject}`;
}

export function isTagOfGroup(tag: string, group: string): boolean {
  return tag.split(' ')[0] === group;
}

/** The notifications that a group should be showing. Without `previews` they name neither author nor text. */
export function notificationsFor(
  group: string,
  { messages, unlisted }: UnreadMessages,
  { previews, ...levels }: Levels & { readonly previews: boolean },
): readonly MessageNotification[] {
  const notificationOf = (tag: string, all: readonly NotifiableMessage[], further = 0) => {
    const newest = all.at(-1);
    if (newest === undefined) return [];
    const count = all.length + further;
    const lines = [
      ...(count > 1 || !previews ? [t.notifications.some(count)] : []),
      ...(previews ? [`${sanitizeLine(newest.author)}: ${previewOf(newest.text)}`] : []),
    ];
    return [{ tag, body: lines.join('\n'), messages: all.map(({ id }) => id), count }];
  };
  const wanted = messages.filter((message) => notifies(levels, message));
  const important = wanted.filter(({ isMention }) => isMention).slice(-IMPORTANT_MAX);
  const chatter = wanted.filter((message) => !important.includes(message));
  return [
    ...notificationOf(tagOf(group), chatter, notifies(levels, { isMention: false }) ? unlisted : 0),
    ...important.flatMap((message) => notificationOf(tagOf(group, message.id), [message])),
  ];
}

/** The beginning of a text, without its markup. */
export function previewOf(text: string): string {
  const beginning = beginningOf(withDateLineBelowTitle(text), PREVIEW_LENGTH);
  return bidiIsolate(plainOwnText(beginning).trim());
}
