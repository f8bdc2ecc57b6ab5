/** What the page has waited for too long. Each wait goes on, and the page meanwhile says so and offers a reload. */
import { createStore } from 'zustand/vanilla';

/** A first load on a slow line takes longer, and then the notice is true too. */
const START_MS = 10_000;

export const overdueStore = createStore(() => ({
  isStartLate: false,
  /** The URLs of lazy chunks. */
  missingParts: [] as readonly string[],
}));

/** A start that is rejected stays overdue. */
export function watchStart(start: Promise<unknown>): void {
  const timer = setTimeout(() => overdueStore.setState({ isStartLate: true }), START_MS);
  const end = (): void => {
    clearTimeout(timer);
    overdueStore.setState({ isStartLate: false });
  };
  start.then(end, () => undefined);
}

export function trackPart(url: string, isMissing: boolean): void {
  const { missingParts } = overdueStore.getState();
  if (missingParts.includes(url) === isMissing) return;
  const others = missingParts.filter((other) => other !== url);
  overdueStore.setState({ missingParts: isMissing ? [...others, url] : others });
}
