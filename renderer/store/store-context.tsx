/** React bindings for the store: a context, a hook for state and a hook for actions. */
import { createContext, type ReactNode, use } from 'react';
import { useStore } from 'zustand';
import { must } from '../../shared/util/assert.ts';
import type { ChatState } from './chat-state.ts';
import type { ChatActions } from './chat-actions.ts';
import type { ChatStore } from './chat-store.ts';

const ChatContext = createContext<ChatStore | null>(null);

export function ChatProvider(props: { readonly chat: ChatStore; readonly children: ReactNode }) {
  return <ChatContext value={props.chat}>{props.children}</ChatContext>;
}

/** Selects part of the state; re-renders when its identity changes. */
export function useChat<T>(select: (state: ChatState) => T): T {
  return useStore(useChatStore().store, select);
}

/** The store's actions, stable for its lifetime. */
export function useActions(): ChatActions {
  return useChatStore().actions;
}

function useChatStore(): ChatStore {
  return must(use(ChatContext), 'the component is inside a ChatContext provider');
}
