/** Announcements: the admins' messages in a closed topic in which only they write (record/directories/topic-directory.ts). Each counts as a mention. */
import type { PersonKey, TopicId } from './model.ts';
import { personKeyOf } from './persons.ts';
import type { PeerStatus } from './status/peer.ts';

/** What makes a message an announcement. Plain data, so that it can be sent to the view worker. */
export interface AnnouncementScope {
  readonly topics: readonly TopicId[];
  readonly admins: readonly PersonKey[];
}

/** Undefined if the group has no announcement topic. */
export function announcementScopeOf(
  status: Pick<PeerStatus, 'members' | 'topics'> | null,
): AnnouncementScope | undefined {
  const topics = status?.topics?.filter(({ isForAnnouncements }) => isForAnnouncements) ?? [];
  if (status === null || topics.length === 0) return undefined;
  return {
    topics: topics.map(({ id }) => id),
    admins: status.members.filter(({ admin }) => admin).map(personKeyOf),
  };
}

/** Another member's message in such a topic, such as one that was written before it was closed, is an ordinary one. */
export function isAnnouncement(
  message: { readonly author: PersonKey; readonly topic?: TopicId; readonly mayBeForged?: true },
  scope: AnnouncementScope | undefined,
): boolean {
  const { author, mayBeForged, topic = '' } = message;
  if (scope === undefined || mayBeForged === true) return false;
  return scope.topics.includes(topic) && scope.admins.includes(author);
}
