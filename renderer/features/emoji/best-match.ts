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
  highlighted: string,
  emojis: readonly NamedEmoji[],
): string | null {
  if (query.trim() === '') return highlighted;
  const matching = matchingEmojis(query, emojis);
  return matching.some(({ emoji }) => emoji === highlighted)
    ? highlighted
    : (matching[0]?.emoji ?? null);
}

/** The emoji that the picker will list first; null if the query is empty or nothing matches. */
export function firstEmoji(query: string, emojis: readonly NamedEmoji[]): string | null {
  return query.trim() === '' ? null : (matchingEmojis(query, emojis)[0]?.emoji ?? null);
}

function matchingEmojis(query: string, emojis: readonly NamedEmoji[]): readonly NamedEmoji[] {
  const needle = query.trim().toLowerCase();
  const matches = (name: string): boolean => name.toLowerCase().includes(needle);
  return emojis
    .filter(({ label, tags }) => matches(label) || tags.some(matches))
    .toSorted(
      (a, b) => a.category - b.category || Number(matches(b.label)) - Number(matches(a.label)),
    );
}
