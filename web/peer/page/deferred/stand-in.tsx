/** Stands in for a component of group-screens.ts, and renders it once that chunk has loaded. */
import type { ComponentType } from 'react';
import { useStore } from 'zustand';
import { groupTitle } from '../../../../renderer/store/selectors.ts';
import { useChat } from '../../../../renderer/store/store-context.tsx';
import { PageLoading } from '../screens.tsx';
import { type GroupScreens, screensStore } from './load-screens.ts';

/** These fill the window, so a spinner takes their place. */
const WINDOWS: ReadonlySet<keyof GroupScreens> = new Set([
  'ChatWindow',
  'EarlyChat',
  'JoiningWindow',
]);

function LoadingWindow() {
  return <PageLoading name={useChat(groupTitle)} />;
}

export function standInFor(name: keyof GroupScreens): ComponentType<object> {
  return function StandIn(props: object) {
    const Loaded = useStore(screensStore)?.[name] as ComponentType<object> | undefined;
    if (Loaded !== undefined) return <Loaded {...props} />;
    return WINDOWS.has(name) ? <LoadingWindow /> : null;
  };
}
