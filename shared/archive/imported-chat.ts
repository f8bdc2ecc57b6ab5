/** The result of reading an export, before the user has confirmed it. */
import type { Archive } from './archive.ts';
import type { TimestampReading } from './date-readings.ts';
import type { SlackWorkspace } from './slack-workspace.ts';

export type ReadExport =
  /** One chat for each way to read the timestamps. If there are several, the user must choose. */
  | { readonly kind: 'readings'; readonly readings: readonly ImportedChat[] }
  | { readonly kind: 'account'; readonly chats: readonly ListedChat[] }
  | { readonly kind: 'workspace'; readonly workspace: SlackWorkspace };

/** A chat in the export of a Telegram account. */
export interface ListedChat {
  /** The chat's path in the file, such as `chats.list.3`. */
  readonly id: string;
  readonly title: string;
  readonly messages: number;
}

export interface ImportedChat {
  readonly archive: Archive;
  /** How the timestamps were read; null if the format leaves no choice. */
  readonly reading: Pick<TimestampReading, 'order' | 'guess'> | null;
  /** Import warnings for the user, as line numbers in the export. */
  readonly doubts: {
    /** Lines that are not in the archive. */
    readonly skipped: readonly number[];
    /** Lines that begin like a message, but whose timestamp doesn't fit the export. They are appended to the message above. */
    readonly keptAsText: readonly number[];
    /** Messages that are older than one above; they may have been pasted into it. */
    readonly outOfOrder: readonly number[];
    /** Lines where the parser had to guess where the author's name ends, or whether there is one. */
    readonly unclearName: readonly number[];
    /** Messages of which the export has only a part. */
    readonly partial: readonly number[];
  };
}
