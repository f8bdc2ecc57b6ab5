/** The keys under which the read marks of threads are kept and sent. Pure. */
import type { MessageId, TopicId } from './model.ts';

const THREAD_PREFIX = 'ffff';

/** The key of a mark that holds for every thread. Only the user's own devices get it. */
export const ALL_THREADS = THREAD_PREFIX.padEnd(16, '0');

/** A thread's mark is kept among those of the topics, under a key that ends like the id of its root. */
export function threadMarkKey(root: MessageId): TopicId {
  return THREAD_PREFIX + root.slice(-12);
}

export function isThreadMarkKey(key: TopicId): boolean {
  return key.startsWith(THREAD_PREFIX);
}
