/** Each start replays descriptions and admins' schedules, which can be erased, in one sequence with the control records. */
export const IS_REPLAYED = "kind = 0 AND body >= x'3e' AND body < x'80'";

export const replayedRecordsMigration = `
DROP INDEX log_acts;
CREATE INDEX log_acts ON log (seq) WHERE ${IS_REPLAYED};
`;
