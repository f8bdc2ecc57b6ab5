/** Event listeners on the window or the document. */
import { useEffect, useEffectEvent } from 'react';

type Events = WindowEventMap & DocumentEventMap;

/**
 * Listens while the component is mounted and `target` is not null. The latest `handler` is called without being added
 * again, so the listener keeps its place among the target's others.
 */
export function useListener<Type extends keyof Events>(
  target: Window | Document | null,
  type: Type,
  handler: (event: Events[Type]) => void,
  { capture = false }: EventListenerOptions = {},
): void {
  const onEvent = useEffectEvent((event: Event) => handler(event as Events[Type]));
  useEffect(() => {
    target?.addEventListener(type, onEvent, { capture });
    return () => target?.removeEventListener(type, onEvent, { capture });
  }, [capture, target, type]);
}
