/** Whether this desktop has a tray. Without one, the app ends when its window is closed. */
import { useEffect, useState } from 'react';
import { useActions } from '../store/store-context.tsx';

/** Null until the desktop has answered. */
export function useTray(): boolean | null {
  const actions = useActions();
  const [hasTray, setHasTray] = useState<boolean | null>(null);
  useEffect(() => void actions.hasTray({}).then(setHasTray), [actions]);
  return hasTray;
}
