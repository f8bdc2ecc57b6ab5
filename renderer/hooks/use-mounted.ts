/** Lets async code check whether its component is still mounted. */
import { type RefObject, useEffect, useRef } from 'react';

/** True from the first render until unmount. */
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
