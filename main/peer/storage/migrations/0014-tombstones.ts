/** Each start compares the tombstones with the admins' deletions in the log. */
export const IS_TOMBSTONE = "kind = 0 AND body >= x'80'";

export const tombstonesMigration = `
CREATE INDEX log_tombstones ON log (seq) WHERE ${IS_TOMBSTONE};
`;
