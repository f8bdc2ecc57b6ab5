/** Joins the non-empty texts, one per line. */
export function joinLines(...texts: readonly string[]): string {
  return texts.filter((text) => text !== '').join('\n');
}
