/** The keys of drafts in the store: `GROUP/TOPIC`, `GROUP//THREAD`, or `GROUP` for the view of all topics. */
import type { DraftScope, GroupRef } from '../../../shared/ipc/contract.ts';
import type { TopicId } from '../../../shared/model.ts';

/** A thread has one draft, from whichever topic it is opened. */
export function draftKey(ref: GroupRef, { thread, topic }: DraftScope = {}): string {
  if (thread !== undefined) return `${ref}//${thread}`;
  return topic === undefined ? ref : `${ref}/${topic}`;
}

/** The scopes of a group that have an entry. */
export function scopesWithEntry(entries: object, group: GroupRef): DraftScope[] {
  return Object.keys(entries)
    .map((key) => key.split('/'))
    .filter(([ref]) => ref === group)
    .map(([, topic, thread]) => (thread === undefined ? { topic } : { thread }));
}

/** Migrates per-group entries: each moves to the topic that was shown last, unless that topic has its own entry. */
export function movedToShownTopics<Value>(
  entries: Readonly<Record<string, Value>>,
  groups: readonly { readonly ref: GroupRef; readonly topic?: TopicId | undefined }[],
): Readonly<Record<string, Value>> {
  const moved = Object.entries(entries).map(([key, value]) => {
    const wanted = draftKey(key, { topic: groups.find(({ ref }) => ref === key)?.topic });
    return [Object.hasOwn(entries, wanted) ? key : wanted, value] as const;
  });
  return Object.fromEntries(moved);
}
