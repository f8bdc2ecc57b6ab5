/** Picks the best emoji when the user types a query and presses Enter at once. Pure. */

interface NamedEmoji {
  readonly emoji: string;
  readonly label: string;
  readonly tags: readonly string[];
  /** Sort order of the emoji's category. */
  readonly category: number;
}

/**
 * The picker's list lags behind typing, so Enter could pick from stale results. Returns the highlighted emoji if its
 * name matches the query, else the first match; null if nothing matches.
 */
export function bestEmojiMatch(
  typed: string,
  chosen: string,
  all: readonly NamedEmoji[],
): string | null {
  if (typed.trim() === '') return chosen;
  const fitting = fittingEmojis(typed, all);
  return fitting.some(({ emoji }) => emoji === chosen) ? chosen : (fitting[0]?.emoji ?? null);
}

/** The emoji that the picker will list first; null if the query is empty or nothing matches. */
export function firstEmoji(typed: string, all: readonly NamedEmoji[]): string | null {
  return typed.trim() === '' ? null : (fittingEmojis(typed, all)[0]?.emoji ?? null);
}

function fittingEmojis(typed: string, all: readonly NamedEmoji[]): readonly NamedEmoji[] {
  const words = typed.trim().toLowerCase();
  const isCalled = (name: string): boolean => name.toLowerCase().includes(words);
  return all
    .filter(({ label, tags }) => isCalled(label) || tags.some(isCalled))
    .toSorted(
      (a, b) => a.category - b.category || Number(isCalled(b.label)) - Number(isCalled(a.label)),
    );
}
