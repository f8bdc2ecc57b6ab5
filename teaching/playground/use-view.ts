/** React context for the playground session, and a hook for its state. */
import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { must } from '../../shared/util/assert.ts';
import type { PlaygroundSession, PlaygroundState } from './run/session.ts';

export const PlaygroundContext = createContext<PlaygroundSession | null>(null);

export function usePlaygroundSession(): PlaygroundSession {
  return must(useContext(PlaygroundContext), 'a session around the component');
}

export function usePlaygroundState(): PlaygroundState {
  return useStore(usePlaygroundSession().store);
}
