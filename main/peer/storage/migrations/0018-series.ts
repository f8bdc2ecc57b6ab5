/** A SERIES record is deleted with its list, as a schedule is (0010-schedules.ts). */
export const IS_ADDITION =
  "kind = 0 AND body >= x'20' AND body < x'2b' AND substr(body, 1, 1) IN (x'20', x'22', x'23', x'27', x'28', x'2a')";

export const seriesMigration = `
DROP INDEX log_edits;
CREATE INDEX log_edits ON log (author, seq) WHERE ${IS_ADDITION};
`;
