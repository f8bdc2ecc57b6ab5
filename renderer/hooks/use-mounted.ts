/** Whether a component is still on screen, for what it awaits. */
import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';

/** True from the first effect until the component goes. */
export function useMounted(): Readonly<RefObject<boolean>> {
  const mounted = useRef(true);
  useEffect(() => {
    mounted.current = true;
    return () => {
      mounted.current = false;
    };
  }, []);
  return mounted;
}
