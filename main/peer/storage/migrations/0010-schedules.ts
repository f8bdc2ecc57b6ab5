/** An event's schedules are deleted with its list, as edits are (0001-layout.ts), so their authors need to find them. */
export const IS_ADDITION =
  "kind = 0 AND body >= x'20' AND body < x'29' AND substr(body, 1, 1) IN (x'20', x'22', x'23', x'27', x'28')";

export const schedulesMigration = `
DROP INDEX log_edits;
CREATE INDEX log_edits ON log (author, seq) WHERE ${IS_ADDITION};
`;
