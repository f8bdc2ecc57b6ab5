/**
 * The indexes for types of records compare whole bodies. SQLite tests each new entry for each index, and a comparison
 * costs less than a call of `substr`. A query has to use the same words as its index.
 */
export const IS_ACT = "kind = 0 AND body >= x'40' AND body < x'80'";
export const IS_FILE = "kind = 0 AND body >= x'03' AND body < x'04'";
export const IS_ADDITION =
  "kind = 0 AND body >= x'20' AND body < x'24' AND substr(body, 1, 1) <> x'21'";

export const indexesMigration = `
DROP INDEX log_acts;
CREATE INDEX log_acts ON log (seq) WHERE ${IS_ACT};
DROP INDEX log_files;
CREATE INDEX log_files ON log (seq) WHERE ${IS_FILE};
DROP INDEX log_edits;
CREATE INDEX log_edits ON log (author, seq) WHERE ${IS_ADDITION};
`;
