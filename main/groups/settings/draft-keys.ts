/** The keys of drafts in the store: `GROUP/TOPIC`, or `GROUP` for the view of all topics. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { TopicId } from '../../../shared/model.ts';

export function draftKey(ref: GroupRef, topic: TopicId | undefined): string {
  return topic === undefined ? ref : `${ref}/${topic}`;
}

/** The topics of a group that have an entry; undefined stands for the view of all topics. */
export function topicsWithEntry(entries: object, group: GroupRef): (TopicId | undefined)[] {
  return Object.keys(entries)
    .map((key) => key.split('/'))
    .filter(([ref]) => ref === group)
    .map(([, topic]) => topic);
}

/** Migrates per-group entries: each moves to the topic that was shown last, unless that topic has its own entry. */
export function movedToShownTopics<Value>(
  entries: Readonly<Record<string, Value>>,
  groups: readonly { readonly ref: GroupRef; readonly topic?: TopicId | undefined }[],
): Readonly<Record<string, Value>> {
  const moved = Object.entries(entries).map(([key, value]) => {
    const wanted = draftKey(key, groups.find(({ ref }) => ref === key)?.topic);
    return [Object.hasOwn(entries, wanted) ? key : wanted, value] as const;
  });
  return Object.fromEntries(moved);
}
