/** Picks the best emoji when the user types a query and presses Enter at once. Pure. */

/** An emoji with all its names. The first tag is its shortcode. */
export interface NamedEmoji {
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
  query: string,
  chosen: string,
  all: readonly NamedEmoji[],
): string | null {
  if (query.trim() === '') return chosen;
  const fitting = fittingEmojis(query, all);
  return fitting.some(({ emoji }) => emoji === chosen) ? chosen : (fitting[0]?.emoji ?? null);
}

/** The emoji that the picker will list first; null if the query is empty or nothing matches. */
export function firstEmoji(query: string, all: readonly NamedEmoji[]): string | null {
  return query.trim() === '' ? null : (fittingEmojis(query, all)[0]?.emoji ?? null);
}

function fittingEmojis(query: string, all: readonly NamedEmoji[]): readonly NamedEmoji[] {
  const words = query.trim().toLowerCase();
  const isCalled = (name: string): boolean => name.toLowerCase().includes(words);
  return all
    .filter(({ label, tags }) => isCalled(label) || tags.some(isCalled))
    .toSorted(
      (a, b) => a.category - b.category || Number(isCalled(b.label)) - Number(isCalled(a.label)),
    );
}
