/**
 * The file system that a platform provides, imported as `#platform/files`.
 *
 * Files and folders are created accessible to their owner only. A failure throws an `Error` whose `code` is the POSIX name,
 * if there is one; the peer acts on `ENOENT` and `EIO`. Renames and removals are retried briefly where the system refuses
 * them while another program has the file open.
 */

/**
 * `read` and `update` need an existing file. `create` fails if the path exists. `append` creates the file if it is missing.
 */
export type OpenMode = 'read' | 'update' | 'create' | 'append';

export interface OpenFile {
  /** Reads up to `into.length` bytes from offset `at`, and returns their count. */
  readonly read: (into: Uint8Array, at: number) => Promise<number>;
  /** For the modes `update` and `create`. A gap before offset `at` reads as zeros. */
  readonly write: (bytes: Uint8Array, at: number) => Promise<void>;
  /** For the mode `append`. */
  readonly append: (bytes: Uint8Array) => Promise<void>;
  readonly size: () => Promise<number>;
  /** fsync. */
  readonly sync: () => Promise<void>;
  /** Idempotent. */
  readonly close: () => Promise<void>;
}

export interface FileStat {
  readonly size: number;
  /** Milliseconds since 1970. */
  readonly modifiedAt: number;
  /** Opaque; changes whenever the file is written to or replaced. */
  readonly version: string;
}

export interface FolderEntry {
  readonly name: string;
  readonly isFolder: boolean;
}

/**
 * Small text documents with synchronous access. A platform without synchronous files may store them
 * elsewhere, so the other methods of {@link Files} need not see them.
 */
export interface JsonDocuments {
  /** Creates the folder for documents, and its parents, if they are missing. */
  readonly makeFolder: (folder: string) => void;
  /** Null if the file does not exist. Accepts the encodings in which the platform's editors save JSON. */
  readonly read: (path: string) => string | null;
  /** Atomic: a crash or power cut leaves the old text or the new one. If it throws, the old one stays. */
  readonly write: (path: string, text: string) => void;
  readonly rename: (from: string, to: string) => void;
  /** A missing document is no error. */
  readonly remove: (path: string) => void;
  /** Removes the partial text that an interrupted `write` to `path` may have left. */
  readonly removeLeftover: (path: string) => void;
  /** Resolves once all writes so far last, or with false if they have failed. Only in a browser do they last later than `write` returns. */
  readonly whenDurable: () => Promise<boolean>;
}

/** Read-only, quarantined copies of blobs for other programs to open. */
export interface TemporaryCopies {
  /** Copies the first `size` bytes of a file under `name`, unless that copy exists. Returns the path of the copy. */
  readonly create: (
    digest: string,
    from: { path: string; size: number },
    name: string,
  ) => Promise<string>;
  /** Best effort, like `removeAll`: neither rejects. */
  readonly remove: (digest: string) => Promise<void>;
  readonly removeAll: () => Promise<void>;
}

export interface Files {
  /** Joins path segments, and resolves `..`. */
  readonly join: (...segments: string[]) => string;
  /** The folder for data that all of this user's peers share. It may not exist yet. */
  readonly userFolder: () => string;

  /** A closed database of `#platform/sql` and its WAL can be read and renamed like any file. */
  readonly open: (path: string, mode: OpenMode) => Promise<OpenFile>;
  readonly read: (path: string) => Promise<Uint8Array>;
  /** UTF-8; invalid bytes become U+FFFD. */
  readonly readText: (path: string) => Promise<string>;
  /** Creates or overwrites a file in place: neither atomic nor synced. */
  readonly write: (path: string, bytes: Uint8Array) => Promise<void>;
  /** Writes UTF-8 to a temporary file in the same folder, syncs it, and renames it to `path`. */
  readonly writeAtomically: (path: string, text: string) => Promise<void>;
  readonly stat: (path: string) => Promise<FileStat>;
  /** Sets `modifiedAt`. Rejects where that is not supported. */
  readonly touch: (path: string, at: number) => Promise<void>;
  /** Renames a file or a folder. Replaces a file at `to`. */
  readonly rename: (from: string, to: string) => Promise<void>;
  /** A missing file is no error; a folder is. */
  readonly remove: (path: string) => Promise<void>;

  readonly list: (folder: string) => Promise<readonly FolderEntry[]>;
  /** With `parents` it behaves like `mkdir -p`. Without, it rejects if the folder exists or its parent does not. */
  readonly makeFolder: (folder: string, options: { readonly parents: boolean }) => Promise<void>;
  /** Creates a folder and its parents if they are missing, and revokes other users' access to an existing one. */
  readonly makeSecretFolder: (folder: string) => Promise<void>;
  /** Recursive. A missing folder is no error. */
  readonly removeFolder: (folder: string) => Promise<void>;
  /** Space available to this user on the disk of an existing folder. */
  readonly freeBytes: (folder: string) => Promise<number>;
  /** Space that attachments must leave free, so that the log can still be written. */
  readonly reserveBytes: number;

  readonly documents: JsonDocuments;
  /** The copies in `folder`. Null on a platform where other programs cannot open the peer's files. */
  readonly temporaryCopies: (folder: string) => TemporaryCopies | null;
}

export declare const files: Files;
