/** Whether the desktop has a system tray. Without one, closing the window quits the app. */
import { useEffect, useState } from 'react';
import { useActions } from '../store/store-context.tsx';

/** Null while loading. */
export function useTray(): boolean | null {
  const actions = useActions();
  const [hasTray, setHasTray] = useState<boolean | null>(null);
  useEffect(() => void actions.hasTray({}).then(setHasTray), [actions]);
  return hasTray;
}
