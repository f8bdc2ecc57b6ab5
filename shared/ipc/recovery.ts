/** The IPC data types for the recovery file (docs/devices.md). */
import { latin1Of } from '../util/base64.ts';

/** Size limit of a recovery file: several times the size of one with {@link RECOVERY_GROUPS_MAX} groups, even in UTF-16. */
export const RECOVERY_FILE_BYTES_MAX = 4 * 1024 * 1024;
export const RECOVERY_GROUPS_MAX = 500;
export const RECOVERY_FILE_NAME = 'Lockstep recovery.txt';

/** The first bytes of a backup file (main/backup/backup-format.ts). */
export const BACKUP_MAGIC = 'lockstep backup\n';

/** A file that the user has chosen to restore from. A backup may be large, so the host keeps it for `restoreBackup`. */
export type RestoreFile =
  | { readonly kind: 'backup'; readonly name: string }
  | { readonly kind: 'recovery'; readonly name: string; readonly bytes: Uint8Array };

/** `start` has the file's first {@link RECOVERY_FILE_BYTES_MAX} bytes. `readRecoveryFile` tells whether any other file is a recovery file. */
export function restoreFileOf(name: string, start: Uint8Array): RestoreFile {
  const isBackup = latin1Of(start.subarray(0, BACKUP_MAGIC.length)) === BACKUP_MAGIC;
  return isBackup ? { kind: 'backup', name } : { kind: 'recovery', name, bytes: start };
}

/** The length of the output of WebAuthn's PRF extension. */
export const PRF_BYTES = 32;

export interface PasskeyView {
  /**
   * It is `saving` until the club server has returned the current file. Then WebAuthn's flag “backup eligible” decides: it is `on` with
   * the flag, `bound` without it, and `unchecked` if an earlier version has made the passkey and not stored the flag. With the flag it
   * is `unsynced` if the flag “backed up” was off when the passkey was last used.
   */
  readonly state: 'off' | 'saving' | 'on' | 'bound' | 'unchecked' | 'unsynced';
  /** The names of the groups that the stored file doesn't open. */
  readonly misses?: readonly string[];
  /** The user's name in the server's group. */
  readonly userName: string;
}

export interface RecoveryView {
  /** Only on a club server's page, for a member of its group. */
  readonly passkey?: PasskeyView;
  /**
   * The recovery file that this device has made or was restored from, with the names of the groups that it `opens`.
   * Null if there is none, or if it no longer opens any.
   */
  readonly file: { readonly madeAt: number; readonly opens: readonly string[] } | null;
  /** The names of the groups that a new recovery file would restore. */
  readonly coverable: readonly string[];
  /** The names of the others: no other reachable device could admit the restored one and send it the history. */
  readonly uncovered: readonly string[];
  /** Some group has a valid recovery invite from another file, made on another of the user's devices, possibly by a thief. */
  readonly hasOtherFiles: boolean;
  /** This device has made a file that works, but the user has not confirmed that it is saved. */
  readonly hasUnconfirmedFile: boolean;
  readonly isOfferDismissed: boolean;
  /** The refs of the groups in which the user has dismissed the question to the only admin. */
  readonly staysSoleAdmin: readonly string[];
  /** The groups that have refused a restore, until the user dismisses that. */
  readonly refused: readonly string[];
}

/** A new file. It is valid already. */
export interface NewRecoveryFile {
  readonly text: string;
  readonly words: readonly string[];
  readonly opens: readonly string[];
}

/** The summary of a decrypted recovery file. */
export interface RecoveryPreview {
  /** Milliseconds since 1970. */
  readonly madeAt: number;
  readonly opens: readonly string[];
  /** Restoring contacts the DHT or mailbox relays. */
  readonly usesInternet: boolean;
}

export interface SavedBackup {
  /** In a browser, the name of the download. */
  readonly path: string;
  /** The titles of the damaged groups, which it lacks. */
  readonly leftOut: readonly string[];
}

export interface BackupStatus {
  /** When this device last made a backup, milliseconds since 1970. */
  readonly madeAt: number | null;
  /** Null unless weekly backups are on. `problem` is that of the last attempt, worded for the user. */
  readonly weekly: { readonly folder: string; readonly problem: string | null } | null;
}
