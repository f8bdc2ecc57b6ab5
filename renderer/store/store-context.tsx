/** React bindings for the store: contexts, and hooks for state, drafts and actions. */
import { createContext, type ReactNode, use } from 'react';
import { useStore } from 'zustand';
import { must } from '../../shared/util/assert.ts';
import type { ChatState } from './chat-state.ts';
import type { ChatActions } from './chat-actions.ts';
import type { ChatStore } from './chat-store.ts';
import { type Draft, draftAt } from './composer/drafts.ts';
import type { Place } from './composer/place.ts';

const ChatContext = createContext<ChatStore | null>(null);

export function ChatProvider(props: { readonly chat: ChatStore; readonly children: ReactNode }) {
  return <ChatContext value={props.chat}>{props.children}</ChatContext>;
}

/** Selects part of the state; re-renders when its identity changes. */
export function useChat<T>(select: (state: ChatState) => T): T {
  return useStore(useChatStore().store, select);
}

/** Selects part of a place's draft; re-renders when its identity changes. */
export function useDraft<T>(place: Place, select: (draft: Draft) => T): T {
  return useStore(useChatStore().drafts, (drafts) => select(draftAt(drafts, place)));
}

/** The place of the conversation or thread around a component. */
export const PlaceContext = createContext<Place | null>(null);

export function usePlace(): Place {
  return must(use(PlaceContext), 'the component is inside a PlaceContext provider');
}

/** The store's actions, stable for its lifetime. */
export function useActions(): ChatActions {
  return useChatStore().actions;
}

function useChatStore(): ChatStore {
  return must(use(ChatContext), 'the component is inside a ChatContext provider');
}
