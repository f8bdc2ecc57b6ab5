/**
 * Finds the emoji that somebody means who types and presses Enter at once. Pure.
 */

/** An emoji with what it is called. */
interface NamedEmoji {
  readonly emoji: string;
  readonly label: string;
  readonly tags: readonly string[];
  /** Groups stand in the order of these numbers. */
  readonly category: number;
}

/**
 * The list of emoji is renewed a moment after the typing, and until then Enter would take the first one of the old
 * list. So this returns the chosen emoji if its name fits what was typed, else the first one whose name fits; null if
 * none does.
 */
export function meantEmoji(
  typed: string,
  chosen: string,
  all: readonly NamedEmoji[],
): string | null {
  if (typed.trim() === '') return chosen;
  const fitting = fittingEmojis(typed, all);
  return fitting.some(({ emoji }) => emoji === chosen) ? chosen : (fitting[0]?.emoji ?? null);
}

/** The emoji that the list will show first for this search; null if nothing is typed, or no name fits. */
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
