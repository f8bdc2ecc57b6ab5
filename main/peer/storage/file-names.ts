/** Names of the log's files in a data folder. */

export const DATABASE_FILE = 'lockstep.db';

/** Exists only in data layouts 10 and 11. */
export const JOURNAL_FILE = 'lockstep.journal';
