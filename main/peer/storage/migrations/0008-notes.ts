/** Sealed notes (main/peer/notes/) are read without a scan of the log. */
export const IS_NOTE = "kind = 0 AND body >= x'26' AND body < x'27'";

export const notesMigration = `
CREATE INDEX log_notes ON log (seq) WHERE ${IS_NOTE};
`;
