/** A file in a topic or a thread has a record type of its own. */
export const IS_FILE =
  "kind = 0 AND body >= x'03' AND body < x'0b' AND substr(body, 1, 1) IN (x'03', x'07', x'0a')";

export const placedFilesMigration = `
DROP INDEX log_files;
CREATE INDEX log_files ON log (seq) WHERE ${IS_FILE};
`;
