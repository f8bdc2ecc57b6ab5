/** React context for the playground session, and a selector hook for its state. */
import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { must } from '../../shared/assert.ts';
import type { Session, View } from './run/session.ts';

export const SessionContext = createContext<Session | null>(null);

export function useSession(): Session {
  return must(useContext(SessionContext), 'a session around the component');
}

export function useView<T>(select: (view: View) => T): T {
  return useStore(useSession().store, select);
}
