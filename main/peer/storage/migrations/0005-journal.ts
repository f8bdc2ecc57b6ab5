/** The key of the records in the journal that are not in the database yet (journal.ts); null if there can be none. */
export const journalMigration = `
ALTER TABLE state ADD COLUMN journal_key INTEGER;
`;
