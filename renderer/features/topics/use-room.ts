/** Measures how many topics the sidebar can list, while all groups stay in sight. */
import { useLayoutEffect, useState } from 'react';
import { useChat } from '../../store/store-context.tsx';

/** *Everything*, *All topics*, *New topic*, and the list's padding. */
const OTHER_LINES = 4;

export function useRoom(list: HTMLElement | null): number {
  const [room, setRoom] = useState(0);
  const groupCount = useChat(({ app }) => app.groups.length);
  useLayoutEffect(() => {
    const scroller = list?.closest('.groups-scroller');
    if (!list || !scroller || groupCount === 0) return undefined;
    const measure = (): void => {
      const lineHeight = list.querySelector('button')?.offsetHeight ?? 0;
      const used = [...scroller.children].reduce((sum, child) => sum + child.clientHeight, 0);
      const free = scroller.clientHeight - used + list.offsetHeight;
      if (lineHeight > 0) setRoom(Math.floor(free / lineHeight) - OTHER_LINES);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(scroller);
    return () => observer.disconnect();
  }, [groupCount, list]);
  return room;
}
