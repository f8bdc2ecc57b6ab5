/** A draft's attachments, as the main process persists them across restarts. */
import { THUMBNAIL_BYTES_MAX } from '../files/attachment.ts';
import { FILE_BYTES_MAX } from '../files/chunks.ts';
import {
  draftScope,
  integer,
  shortString,
  listOf,
  message,
  positiveInteger,
  tap,
  text,
  placement,
} from './schemas.ts';
import * as v from 'valibot';

/**
 * Total bytes of draft attachments that are persisted; voice recordings may exceed it. Of other files only the name is
 * kept.
 */
export const DRAFT_BYTES_MAX = 512 * 1024 ** 2;

/** The message that a file is being sent as. It is stored with the file, so that the next start finishes an interrupted send. */
const sending = v.object({
  /** When the user pressed Send, milliseconds since 1970. The files of one batch share it. */
  at: positiveInteger,
  /** Each file has its own, so that a resumed send is not repeated. */
  tap,
  /** The file had been probed when the user pressed Send, so any warning about location metadata was already visible. */
  wasProbed: v.boolean(),
  /** Only one file of a batch carries `text` and `replyTo`. */
  text,
  replyTo: v.nullable(message),
  ...placement,
  /** How many files share the size limit for reduced pictures; 0 in a group without a mailbox, which needs none. */
  batchSize: integer(0, Number.MAX_SAFE_INTEGER),
});

export type PendingSend = v.InferOutput<typeof sending>;

/** The metadata stored with the content. */
export const draftFile = {
  /** Chosen by the renderer. Later files have higher keys. */
  key: positiveInteger,
  ...draftScope,
  name: shortString,
  type: shortString,
  size: integer(0, FILE_BYTES_MAX),
  isUnchanged: v.boolean(),
  sending: v.optional(sending),
  /** The bytes of a recording's waveform picture; null for other files. */
  wave: v.nullable(listOf(integer(0, 255), THUMBNAIL_BYTES_MAX)),
};

export type DraftFile = v.InferOutput<v.ObjectSchema<typeof draftFile, undefined>>;

export interface StoredDraftFile extends DraftFile {
  readonly group: string;
  /** False if only its name is left: it was too large, or the copy was cut short. */
  readonly isWhole: boolean;
}
