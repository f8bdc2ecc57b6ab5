/** Finds the records that bring files (shared/record/record.ts): at its start a peer needs to know all of them. */
export const filesMigration = `
CREATE INDEX log_files ON log (seq) WHERE kind = 0 AND substr(body, 1, 1) = x'03';
`;
