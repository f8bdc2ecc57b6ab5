/** What the page has waited for too long. Each wait goes on, and the page meanwhile says so and offers a reload. */
import { createStore } from 'zustand/vanilla';

/** A first load on a slow line takes longer, and then the notice is true too. */
const START_MS = 10_000;

/** Behind a newcomer's form, most of the first load is still to come. It takes this long at 300 kbit/s. */
export const BEHIND_FORM_MS = 30_000;

export const overdueStore = createStore(() => ({
  isStartLate: false,
  /** The URLs of lazy chunks. */
  missingParts: [] as readonly string[],
}));

/** A start that is rejected stays overdue. The returned function begins the wait anew, for so long. */
export function watchStart(start: Promise<unknown>): (waitMs: number) => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const end = (): void => {
    clearTimeout(timer);
    overdueStore.setState({ isStartLate: false });
  };
  const waitFor = (waitMs: number): void => {
    end();
    timer = setTimeout(() => overdueStore.setState({ isStartLate: true }), waitMs);
  };
  waitFor(START_MS);
  start.then(end, () => undefined);
  return waitFor;
}

export function trackPart(url: string, isMissing: boolean): void {
  const { missingParts } = overdueStore.getState();
  if (missingParts.includes(url) === isMissing) return;
  const others = missingParts.filter((other) => other !== url);
  overdueStore.setState({ missingParts: isMissing ? [...others, url] : others });
}
