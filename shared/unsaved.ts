/** Why a file of state could not be written. Each cause has its own remedy. */
export type UnsavedCause =
  | 'full'
  | 'forbidden'
  /** Another program has the file open. */
  | 'held'
  /** The file could not be read at the start, so it must not be replaced. */
  | 'unread'
  | 'other';
