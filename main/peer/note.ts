/** Notes, which are records encrypted for chosen devices, in the form that the peer passes to its host: see notes/notes.ts. */
import type { MessageId, PeerKey, Seq } from '../../shared/model.ts';

export const NOTE_BYTES_MAX = 16 * 1024;
export const NOTE_RECIPIENTS_MAX = 64;

/** A channel names the service that reads a note. Its number is sealed with the content, and never changes its meaning. */
export const NOTE_CHANNELS = { devices: 1, direct: 2, recovery: 3, people: 4, calls: 5 } as const;
export type NoteChannel = keyof typeof NOTE_CHANNELS;

export interface Note {
  readonly id: MessageId;
  /** The device that has signed and sealed it. It may have been removed since. */
  readonly author: PeerKey;
  readonly sentAt: number;
  /** Null while the note is pending. */
  readonly seq: Seq | null;
  readonly content: Uint8Array;
}
