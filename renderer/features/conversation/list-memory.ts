/** What a window remembers of the message lists that it has shown. Not in the store, since nothing renders when it changes. */
import type { ChatActions } from '../../store/chat-actions.ts';
import { useActions } from '../../store/store-context.tsx';
import type { LeftAt } from './list-controller.ts';

interface ListMemory {
  /** By place. */
  readonly positions: Map<string, LeftAt>;
  /** The ids of the expanded texts. A position may lie inside one. */
  readonly unfolded: Set<string>;
}

const memories = new WeakMap<ChatActions, ListMemory>();

export function useListMemory(): ListMemory {
  const actions = useActions();
  const memory = memories.get(actions) ?? { positions: new Map(), unfolded: new Set() };
  memories.set(actions, memory);
  return memory;
}
