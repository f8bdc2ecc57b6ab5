/**
 * The tables with copies of texts that may later be deleted or disappear: unsent ones, and the first texts of a chat that is not yet accepted.
 * A browser stores their rows where it can erase them, and a `Table` keeps nothing of a damaged one.
 */
export const TEXT_TABLES: ReadonlySet<string> = new Set([
  'direct',
  'drafts',
  'draftTargets',
  'early',
]);
