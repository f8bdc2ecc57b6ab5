/** Reading and changing the settings from a component. */
import type { Settings } from '../../shared/ipc/contract.ts';
import { useActions, useChat } from '../store/store-context.tsx';

/** The app's settings, and a function that changes some of them. */
export function useSettings(): readonly [Settings, (part: Partial<Settings>) => void] {
  const { chooseSettings } = useActions();
  const settings = useChat(({ app }) => app.settings);
  return [settings, (part) => chooseSettings({ ...settings, ...part })];
}
