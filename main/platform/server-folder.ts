/** The names of a club server's files, which backups need too. */

/** In the data folder. It contains the others. */
export const SERVER_FOLDER = 'server';
export const RELAY_DATABASE_FILE = 'relay.db';
/** Each blob is a file, named by its SHA-256. */
export const SERVED_BLOBS_FOLDER = 'blobs';
/** Uploads that are not acknowledged yet. */
export const INCOMING_FOLDER = 'incoming';
