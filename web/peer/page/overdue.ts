/** What the page has waited for too long. Each wait goes on, and the page meanwhile says so and offers a reload. */
import { create } from 'zustand';

/** A first load on a slow line takes longer, and then the notice is true too. */
const START_MS = 10_000;

export const useOverdue = create(() => ({
  isStartLate: false,
  /** The URLs of lazy chunks. */
  missingParts: [] as readonly string[],
}));

/** A start that is rejected stays overdue. */
export function watchStart(start: Promise<unknown>): void {
  const timer = setTimeout(() => useOverdue.setState({ isStartLate: true }), START_MS);
  const end = (): void => {
    clearTimeout(timer);
    useOverdue.setState({ isStartLate: false });
  };
  start.then(end, () => undefined);
}

export function trackPart(url: string, isMissing: boolean): void {
  const { missingParts } = useOverdue.getState();
  if (missingParts.includes(url) === isMissing) return;
  const others = missingParts.filter((other) => other !== url);
  useOverdue.setState({ missingParts: isMissing ? [...others, url] : others });
}
