/** Resolves the value of `--topic`. */
import type { TopicId, TopicView } from '../../../shared/model.ts';
import { findTopicByName } from '../../../shared/record/directories/topic-directory.ts';

/** The topic with this id or name, or else the name for a new one. `#builds` means `builds`, unless a topic has that very name. */
export function topicMeantBy(
  typed: string,
  topics: readonly TopicView[],
): { readonly id?: TopicId; readonly name: string } {
  const bare = typed.replace(/^\s*#(?=\S)/, '');
  const found =
    topics.find(({ id }) => id === typed) ??
    findTopicByName(topics, typed) ??
    findTopicByName(topics, bare);
  return found ?? { name: bare };
}
